/** A server that answers like Hugging Face: a redirect with the checksum, then the bytes, with ranges. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createReadStream } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";

const commit = "c".repeat(40);

/** What goes wrong with one request for bytes. `cut` and `stall` happen after half of them. */
export type Fault = "cut" | "stall" | "corrupt" | "longer" | "no range" | 503;

export interface HubMirror {
  readonly url: string;
  /** Each is used up by one request. */
  readonly faults: Fault[];
  /** The first byte of each request. */
  readonly offsets: number[];
  /** Offers bytes, or the file at a path, as `<owner>/<repository>/<file>`. */
  add(name: string, content: Buffer | string): Promise<void>;
  close(): Promise<void>;
}

interface Offered {
  readonly content: Buffer | string;
  readonly sha256: string;
  readonly bytes: number;
}

export async function startHubMirror(): Promise<HubMirror> {
  const files = new Map<string, Offered>();
  const http = createServer(({ url: path = "", headers }, response) => {
    const stored = [...files.values()].find(({ sha256 }) => path === `/storage/${sha256}`);
    if (stored !== undefined) {
      const offset = Number(/^bytes=(\d+)-$/.exec(headers.range ?? "")?.[1] ?? 0);
      mirror.offsets.push(offset);
      return void send(response, stored, offset, mirror.faults.shift()).catch(() => response.destroy());
    }
    const file = files.get(path.slice(1).replace(new RegExp(`/resolve/(main|${commit})/`), "/"));
    if (file === undefined) return void response.writeHead(404, { "x-error-code": "EntryNotFound" }).end();
    response.writeHead(302, {
      location: `${mirror.url}/storage/${file.sha256}`,
      "x-linked-etag": `"${file.sha256}"`,
      "x-linked-size": file.bytes,
      "x-repo-commit": commit,
    });
    response.end();
  });
  await once(http.listen(0, "127.0.0.1"), "listening");
  const mirror: HubMirror = {
    url: `http://127.0.0.1:${(http.address() as AddressInfo).port}`,
    faults: [],
    offsets: [],
    async add(name, content) {
      const hash = createHash("sha256");
      let bytes = 0;
      for await (const chunk of read(content, 0)) {
        hash.update(chunk);
        bytes += chunk.length;
      }
      files.set(name, { content, sha256: hash.digest("hex"), bytes });
    },
    close: () => new Promise((resolve) => http.close(() => resolve()).closeAllConnections()),
  };
  return mirror;
}

function read(content: Buffer | string, start: number, end = Number.MAX_SAFE_INTEGER): Readable {
  return typeof content === "string"
    ? createReadStream(content, { start, end: end - 1 })
    : Readable.from([content.subarray(start, end)]);
}

async function send(response: ServerResponse, { content, bytes }: Offered, offset: number, fault?: Fault) {
  if (fault === 503) return void response.writeHead(fault).end();
  const start = fault === "no range" ? 0 : offset;
  const length = bytes - start + (fault === "longer" ? 1 : 0);
  const range = start === 0 ? {} : { "content-range": `bytes ${start}-${bytes - 1}/${bytes}` };
  response.writeHead(start === 0 ? 200 : 206, { "content-length": length, ...range });
  if (fault === "corrupt" || fault === "longer") return void response.end(Buffer.alloc(length, "GGUF"));
  if (fault !== "cut" && fault !== "stall") return pipeline(read(content, start), response);
  await pipeline(read(content, start, start + Math.floor(length / 2)), response, { end: false });
  if (fault === "cut") response.socket?.end();
}
