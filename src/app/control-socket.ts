/**
 * How the command line talks to a running node: through a socket in the data folder that only the node's own user can
 * open. That user could read the data folder anyway, and nothing is on the network.
 */
import { chmodSync, rmSync } from "node:fs";
import { createServer, type IncomingMessage, request, type Server } from "node:http";
import { join } from "node:path";
import { Readable } from "node:stream";
import { json } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import type { JsonValue } from "#base/json.ts";
import type { Log } from "#kernel/declare/log.ts";

/** The longest socket path that all systems accept. */
const socketPathBytesMax = 100;

export interface ControlSocket {
  close(): Promise<void>;
}

/** What a running node can be asked for, in addition to a backup. */
export type Question = "checkup" | "leave" | "move";
export type Answerers = { readonly [Name in Question]: (input: JsonValue) => Promise<JsonValue> };

/** The node refused. The message says why. */
export class NodeRefused extends Error {
  override readonly name = "NodeRefused";
}

/** Opens the socket in the data folder. If the system doesn't support that, logs it and returns null. */
export async function openControlSocket(dependencies: {
  readonly dataFolder: string;
  readonly backUp: () => AsyncIterable<Uint8Array>;
  readonly answerers: Answerers;
  readonly log: Log;
}): Promise<ControlSocket | null> {
  const path = socketPath(dependencies.dataFolder);
  if (path === null) {
    dependencies.log("warn", "no control socket on this system: stop the node before you back it up", {
      dataFolder: dependencies.dataFolder,
    });
    return null;
  }
  // This process has locked the data folder, so an existing socket must be left over from a crash.
  rmSync(path, { force: true });
  const server = createServer((incoming, response) => {
    const { method, url = "/" } = incoming;
    const question = method === "POST" ? questionIn(url) : null;
    if (question !== null) {
      json(incoming)
        .then((input) => dependencies.answerers[question](input as JsonValue))
        .then(
          (answer) => response.end(JSON.stringify({ answer })),
          (error: unknown) => {
            const message = error instanceof Error ? error.message : String(error);
            response.writeHead(409).end(JSON.stringify({ refused: message }));
          },
        );
      return;
    }
    if (method !== "GET" || url !== "/backup") {
      response.writeHead(404).end();
      return;
    }
    response.writeHead(200, { "content-type": "application/x-tar" });
    pipeline(Readable.from(dependencies.backUp(), { objectMode: false }), response).catch((error: Error) => {
      dependencies.log("error", "a backup was interrupted", { err: error.message });
      response.destroy();
    });
  });
  await listenPrivately(server, path);
  return {
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

/** The backup of the node that uses `dataFolder`, or null if none is running. */
export async function backupOfRunningNode(dataFolder: string): Promise<AsyncIterable<Uint8Array> | null> {
  const response = await ask(dataFolder, "GET", "/backup");
  if (response !== null && response.statusCode !== 200)
    throw new Error(`The node responded with status ${response.statusCode}.`);
  return response;
}

/** Whether a node uses `dataFolder` and responds. */
export async function isNodeRunning(dataFolder: string): Promise<boolean> {
  const response = await ask(dataFolder, "GET", "/").catch(() => null);
  response?.resume();
  return response !== null;
}

/** The running node's answer to `question`, or null if none is running. Throws `NodeRefused`. */
export async function askRunningNode(
  dataFolder: string,
  question: Question,
  input: JsonValue = null,
): Promise<{ readonly answer: JsonValue } | null> {
  const response = await ask(dataFolder, "POST", `/${question}`, JSON.stringify(input));
  if (response === null) return null;
  const said = (await json(response)) as { readonly answer: JsonValue } | { readonly refused: string };
  if ("refused" in said) throw new NodeRefused(said.refused);
  return said;
}

function questionIn(url: string): Question | null {
  const questions: readonly Question[] = ["checkup", "leave", "move"];
  return questions.find((each) => url === `/${each}`) ?? null;
}

function ask(dataFolder: string, method: string, path: string, body = ""): Promise<IncomingMessage | null> {
  const socket = socketPath(dataFolder);
  if (socket === null) return Promise.resolve(null);
  return new Promise((resolve, reject) => {
    const asking = request({ socketPath: socket, method, path, agent: false }, resolve);
    asking.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT" || error.code === "ECONNREFUSED") resolve(null);
      else reject(error);
    });
    asking.end(body);
  });
}

function socketPath(dataFolder: string): string | null {
  const path = join(dataFolder, "control.sock");
  return process.platform === "win32" || Buffer.byteLength(path) > socketPathBytesMax ? null : path;
}

/** Listens on `path`, without letting anyone else open it even for a moment. */
function listenPrivately(server: Server, path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    const before = process.umask(0o177);
    try {
      server.listen(path, () => {
        chmodSync(path, 0o600);
        server.off("error", reject);
        resolve();
      });
    } finally {
      process.umask(before);
    }
  });
}
