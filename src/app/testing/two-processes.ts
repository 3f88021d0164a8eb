/** `lyceum serve` with TLS and two processes, and clients that are connected to a chosen one. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import type { IncomingMessage, OutgoingHttpHeaders } from "node:http";
import { Agent, request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { bareEnvironment } from "./environment.ts";
import { selfSigned } from "./self-signed.ts";
import { adminEmail, password } from "./test-node.ts";

/** Repeats until the answer is truthy. */
export async function eventually<T>(ask: () => T | Promise<T>): Promise<NonNullable<T>> {
  for (const endAt = performance.now() + 90_000; performance.now() < endAt; await sleep(50)) {
    const answer = await ask();
    if (answer) return answer;
  }
  assert.fail(`this never happened: ${ask}`);
}

/** Runs `work` while a process is paused, so that the other one accepts its connections. */
export async function without<T>(pid: number, work: () => Promise<T>): Promise<T> {
  process.kill(pid, "SIGSTOP");
  return work().finally(() => process.kill(pid, "SIGCONT"));
}

/** Starts the node. Without `token`, it also sets up the school. */
export async function serveTwo(
  t: { after(cleanUp: () => Promise<void>): void },
  settings: Record<string, string> = {},
  token = "",
  environment: NodeJS.ProcessEnv = {},
) {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-processes-"));
  const files = { "tls-cert": join(folder, "cert.pem"), "tls-key": join(folder, "key.pem") };
  const tls = { ca: "", servername: "school.example" };
  /** New connections only trust the new certificate. */
  async function renewCertificate(): Promise<void> {
    const { cert, key } = await selfSigned(Date.now(), 90);
    await writeFile(files["tls-cert"], cert);
    await writeFile(files["tls-key"], key);
    tls.ca = cert;
  }
  await renewCertificate();
  const flags = {
    data: join(folder, "data"),
    "web-root": folder,
    "http-port": "0",
    "grpc-port": "0",
    processes: "2",
    ...files,
    ...settings,
  };
  const words = Object.entries(flags).flatMap(([name, value]) => [`--${name}`, value]);
  const child = spawn(process.execPath, [join(import.meta.dirname, "../main.ts"), "serve", ...words], {
    env: { ...bareEnvironment, ...environment },
  });
  // Helpers share the output, so this waits for them too.
  const ended = once(child, "close");
  t.after(async () => {
    child.kill("SIGKILL");
    await ended;
    await rm(folder, { recursive: true, force: true });
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk) => {
      output += chunk;
    });
  const lineWith = (part: string, nth = 0) =>
    eventually(() => {
      assert.ok(child.exitCode === null && !/"how":1/.test(output), output);
      return output.split("\n").filter((line) => line.includes(part))[nth];
    });
  const { http, grpc, pid } = JSON.parse(await lineWith('"listening"')) as {
    http: { url: string };
    grpc: { port: number };
    pid: number;
  };
  const helperPid = async (nth = 0): Promise<number> => JSON.parse(await lineWith("is ready", nth)).pid;

  /** A client with one connection. */
  async function connect() {
    const agent = new Agent({ ...tls, keepAlive: true, maxSockets: 1 });
    const begin = (method: string, path: string, headers: OutgoingHttpHeaders = {}) => {
      const session = token === "" ? {} : { authorization: `Bearer ${token}` };
      const sending = request(new URL(path, `${http.url}/api/v1/`), {
        agent,
        method,
        headers: { accept: "application/json", "content-type": "application/json", ...session, ...headers },
      });
      return { sending, response: once(sending, "response").then(([each]) => each as IncomingMessage) };
    };
    const send = async (method: string, path: string, more: OutgoingHttpHeaders = {}, body = "") => {
      const { sending, response } = begin(method, path, more);
      sending.end(body);
      const { statusCode: status, headers } = await response;
      const said = await text(await response);
      return { status, headers, text: said, json: said.startsWith("{") ? JSON.parse(said) : {} };
    };
    await send("GET", "/healthz");
    return {
      begin,
      send,
      get: (path: string, headers = {}) => send("GET", path, headers),
      post: (path: string, input: object, headers = {}) => send("POST", path, headers, JSON.stringify(input)),
    };
  }

  // With more helpers, the main process keeps no connection.
  const isPair = flags.processes === "2";
  const lastPid = await helperPid(Number(flags.processes) - 2);
  const main = await (isPair ? without(lastPid, connect) : connect());
  const helper = await without(pid, connect);
  if (token === "") {
    const setUpToken = (await lineWith("/set-up#")).split("#")[1];
    const school = { setUpToken, schoolName: "A school", name: "Rowan", email: adminEmail, password };
    token = (await helper.post("identity/set-up-school", school)).json.token;
  }
  return {
    pid,
    helperPid,
    main,
    helper,
    connect,
    renewCertificate,
    lineWith,
    ended,
    tls,
    grpcPort: grpc.port,
  };
}
