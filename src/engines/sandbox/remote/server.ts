/** Offers a runner to a school on other machines. It only answers callers that have its token. */

import { hash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo } from "node:net";
import { LRUCache } from "lru-cache";
import { z } from "zod";
import { hasToken } from "../../bearer-token.ts";
import { asCaller, background } from "../../caller.ts";
import { Unavailable } from "../../errors.ts";
import { Autograder, AutograderOrder, ProgramOrder, type Runner } from "../port.ts";
import {
  callerHeader,
  heartbeatMs,
  partBytesMax,
  partsHeader,
  readAtMost,
  sourceMissing,
} from "./protocol.ts";

type Tls = { readonly cert: string; readonly key: string };

export interface RunnerServerOptions {
  readonly host: string;
  readonly port: number;
  readonly token: string;
  readonly tls: Tls | null;
  /** Gets the errors that aren't `Unavailable`. */
  readonly onBug: (error: unknown) => void;
}

export interface RunnerServer {
  readonly port: number;
  setCertificate(tls: Tls): void;
  /** Cancels the runs, and waits until their containers are removed. The school repeats them. */
  close(): Promise<void>;
}

const lengthOf = (bytesMax: number) => z.coerce.number<string>().int().min(0).max(bytesMax);
const Lengths = z.tuple([lengthOf(partBytesMax[0]), lengthOf(partBytesMax[1]), lengthOf(partBytesMax[2])]);
const Order = z.looseObject({ digest: Autograder.shape.digest.optional() });

type Call = (signal: AbortSignal) => Promise<unknown>;

export async function startRunnerServer(runner: Runner, options: RunnerServerOptions): Promise<RunnerServer> {
  const { host, port, token, tls, onBug } = options;
  const sources = new LRUCache<string, Buffer>({
    maxSize: partBytesMax[2],
    sizeCalculation: ({ length }) => length,
  });

  /** Returns the call, or the status that refuses it. Throws if it's malformed. */
  async function readCall(request: IncomingMessage): Promise<Call | number> {
    const [orderBytes, fileBytes, sourceBytes] = Lengths.parse(
      String(request.headers[partsHeader]).split(","),
    );
    const bytes = orderBytes + fileBytes + sourceBytes;
    if (Number(request.headers["content-length"]) !== bytes) return 400;
    const body = await readAtMost(request, bytes);
    const { digest, ...order } = Order.parse(JSON.parse(body.toString("utf8", 0, orderBytes)));
    const files = body.subarray(orderBytes, orderBytes + fileBytes);
    if (sourceBytes > 0) {
      // Copy the bytes: a view would keep the whole request body in the cache, including the student's files.
      const source = Buffer.from(body.subarray(-sourceBytes));
      if (hash("sha256", source) !== digest) return 400;
      sources.set(digest, source);
    }
    if (digest !== undefined && !sources.has(digest)) return sourceMissing;
    const autograder = { digest, source: sources.get(digest ?? "") };
    switch (request.url) {
      case "/status":
        return (signal) => runner.status(signal);
      case "/runProgram":
        return runner.runProgram.bind(runner, ProgramOrder.parse({ ...order, files }));
      case "/build":
        return runner.build.bind(runner, Autograder.parse(autograder));
      case "/runAutograder":
        return runner.runAutograder.bind(runner, AutograderOrder.parse({ ...order, files, autograder }));
      default:
        return 404;
    }
  }

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const endWith = (status: number) => void response.writeHead(status, { connection: "close" }).end();
    if (request.url === "/healthz" || request.url === "/readyz") return endWith(200);
    if (!hasToken(request.headers, token)) return endWith(401);
    const closed = new AbortController();
    response.on("close", () => closed.abort());
    const call = await readCall(request).catch(() => 400);
    if (typeof call === "number") return endWith(call);
    const heartbeat = setInterval(() => response.write(" "), heartbeatMs);
    try {
      const caller = String(request.headers[callerHeader] ?? background);
      response.end(JSON.stringify({ value: await asCaller(caller, () => call(closed.signal)) }));
    } catch (error) {
      if (!(error instanceof Unavailable || closed.signal.aborted)) onBug(error);
      const problem = error instanceof Unavailable ? error.message : "The runner failed. Its log says why.";
      response.end(JSON.stringify({ problem }));
    } finally {
      clearInterval(heartbeat);
    }
  }

  const running = new Set<Promise<void>>();
  const secure = tls === null ? null : createSecureServer(tls);
  const server = secure ?? createServer();
  server.on("request", (request: IncomingMessage, response: ServerResponse) => {
    const answering: Promise<void> = answer(request, response).finally(() => running.delete(answering));
    running.add(answering);
  });
  await once(server.listen(port, host), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    setCertificate: (next) => secure?.setSecureContext(next),
    async close() {
      server.close().closeAllConnections();
      await Promise.all(running);
    },
  };
}
