/**
 * Serves packages that bring their own scripts, such as SCORM. Their frames must reach into each other, so they need a
 * real origin, and it must not be the school's. They get a host of their own, where no one can sign in. It serves nothing
 * but packages and their player, and no other host serves those.
 */
import { once } from "node:events";
import { pipeline, Readable } from "node:stream";
import { json } from "node:stream/consumers";
import { createInflateRaw } from "node:zlib";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { LRUCache } from "lru-cache";
import mime from "mime";
import type { Clock } from "#base/clock.ts";
import type { Blobs } from "#engines/blobs/port.ts";
import { createLimiter } from "#engines/limiter.ts";
import { anonymous, callerKey } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import {
  openPackageToken,
  type PackagedFile,
  type PackageIndex,
  packagesPath,
} from "#kernel/files/served-package.ts";
import { type ByteRange, rangeOf } from "./byte-range.ts";

/** Browsers send every name under `localhost` to their own machine (RFC 6761), so a laptop needs no setting. */
const localHostname = "packages.localhost";
const loopback = /^(localhost|127\.0\.0\.1|\[::1\])$/;
const indexedFilesMax = 100_000;

/** Packages can embed videos and fonts from other sites, but can't call any, post forms to them, or move the page. */
const policy = [
  "default-src 'self' 'unsafe-inline' 'unsafe-eval' data: blob: https:",
  "connect-src 'self' data: blob:",
  "form-action 'self'",
  // A service worker would outlive the package, and be there for the next person on this computer.
  "worker-src blob:",
  "sandbox allow-scripts allow-same-origin allow-forms allow-modals allow-popups allow-downloads",
].join("; ");

/** What pages must allow in `frame-src`. */
export const contentFrameSource = (contentUrl: string | null): string =>
  contentUrl ?? `http://${localHostname}:*`;

function isOnContentHost({ host, hostname }: FastifyRequest, contentUrl: string | null): boolean {
  return contentUrl === null ? hostname === localHostname : host === new URL(contentUrl).host;
}

/** Add it before all routes. */
export function keepHostsApart(app: FastifyInstance, contentUrl: string | null): void {
  app.addHook("onRequest", (request, _reply, done) => {
    const route = request.routeOptions.url ?? "";
    const isForPackages = route.startsWith(`${packagesPath}/`);
    const isAllowed = isOnContentHost(request, contentUrl)
      ? isForPackages || route === "/assets/*"
      : !isForPackages;
    done(isAllowed ? undefined : new Refusal("not_found", "This address doesn't exist on this host."));
  });
}

export function addPackages(
  app: FastifyInstance,
  dependencies: {
    readonly blobs: Pick<Blobs, "open">;
    readonly tokens: TokenSealer;
    readonly clock: Clock;
    readonly contentUrl: string | null;
  },
): void {
  const { blobs, tokens, clock, contentUrl } = dependencies;
  const indexes = new LRUCache<string, ReadonlyMap<string, PackagedFile>>({
    maxSize: indexedFilesMax,
    sizeCalculation: (index) => index.size + 1,
    async fetchMethod(sha256) {
      const files = (await json(await blobs.open(sha256))) as PackageIndex;
      // Packages are made on systems that ignore case.
      return new Map(files.map((file) => [file.path.normalize().toLowerCase(), file]));
    },
  });

  // A compressed file is unpacked from its start, so asking for its last byte costs us much and the client nothing.
  const seeks = createLimiter({
    atOnceMax: 2,
    waitingMax: 256,
    busy: "Too many people are loading lessons right now. Try again in a moment.",
  });

  // For the web app. The origin is null if there is no such host.
  app.get("/content-host", ({ hostname, port, protocol }) => {
    const isLocal = loopback.test(hostname) && protocol === "http";
    return { origin: contentUrl ?? (isLocal ? `http://${localHostname}:${port ?? 80}` : null) };
  });

  // An empty page for a script of the web app, which puts the package into a frame.
  app.get<{ Params: { script: string } }>(
    `${packagesPath}/player/:script(^[\\w-]+\\.js$)`,
    (request, reply) =>
      sandboxed(reply)
        .type("text/html; charset=utf-8")
        .send(
          `<!doctype html><html lang="en"><title>Lyceum</title><body><script src="/assets/${request.params.script}"></script>`,
        ),
  );

  app.get<{ Params: { token: string; "*": string } }>(
    `${packagesPath}/:token/*`,
    { compress: false },
    async (request, reply) => {
      const served = await openPackageToken(tokens, request.params.token, clock.now());
      if (served === null)
        throw new Refusal("not_found", "This address has expired. Open the package again.");
      const file = (await indexes.fetch(served.indexSha256))?.get(
        request.params["*"].normalize().toLowerCase(),
      );
      if (file === undefined) throw new Refusal("not_found", "The package doesn't have this file.");
      const asked = rangeOf(request.headers.range, file.bytes);
      const range = asked === null || asked === "unsatisfiable" ? { start: 0, end: file.bytes - 1 } : asked;
      const open = () => openPart(blobs, served.archiveSha256, file, range);
      const body =
        file.isDeflated && range.start > 0
          ? await seeks.take(callerKey(anonymous, request.ip), async () => withFirstBytes(await open()))
          : await open();
      if (range === asked)
        reply.code(206).header("content-range", `bytes ${range.start}-${range.end}/${file.bytes}`);
      return sandboxed(reply)
        .header("content-type", mime.getType(file.path) ?? "application/octet-stream")
        .header("content-length", String(range.end - range.start + 1))
        .header("accept-ranges", "bytes")
        .header("cache-control", "private, max-age=43200, immutable")
        .send(body);
    },
  );
}

const sandboxed = (reply: FastifyReply) => reply.header("content-security-policy", policy);

async function openPart(
  blobs: Pick<Blobs, "open">,
  sha256: string,
  file: PackagedFile,
  range: ByteRange,
): Promise<Readable> {
  if (file.packedBytes === 0 || file.bytes === 0) return Readable.from([]);
  if (!file.isDeflated)
    return blobs.open(sha256, { start: file.start + range.start, end: file.start + range.end });
  const packed = await blobs.open(sha256, { start: file.start, end: file.start + file.packedBytes - 1 });
  // An error destroys the last stream, so its reader hears of it.
  const unpacked = pipeline(packed, createInflateRaw(), () => {});
  // If the caller has left before the first read, `bytesIn` never starts, and so can't close the file.
  return Readable.from(bytesIn(unpacked, range), { objectMode: false }).on("close", () => packed.destroy());
}

/** The same stream, once it has something to read or has ended. */
async function withFirstBytes(stream: Readable): Promise<Readable> {
  await once(stream, "readable");
  return stream;
}

/** Stops at the end of the range, even if the file unpacks to more than it claims. */
async function* bytesIn(chunks: AsyncIterable<Buffer>, { start, end }: ByteRange): AsyncGenerator<Buffer> {
  let offset = 0;
  for await (const chunk of chunks) {
    if (offset + chunk.length > start) yield chunk.subarray(Math.max(0, start - offset), end + 1 - offset);
    offset += chunk.length;
    if (offset > end) return;
  }
}
