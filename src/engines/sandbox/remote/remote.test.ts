import assert from "node:assert/strict";
import { hash, randomBytes } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { Unavailable } from "../../errors.ts";
import type { Runner } from "../port.ts";
import { remoteRunner } from "./client.ts";
import { startRunnerServer } from "./server.ts";

const token = "t".repeat(32);
const { signal } = new AbortController();
const limits = { seconds: 5, mebibytes: 128 };

test("a runner on another machine gets each autograder once, and only works for its school while that waits", async (t) => {
  const sources: Uint8Array[] = [];
  const runs = new EventEmitter();
  const runner: Runner = {
    status: async () => ({ engine: "podman", problem: "", hasGvisor: true, unenforced: ["disk"] }),
    build: () => Promise.reject(new Unavailable("podman isn't installed.")),
    async runAutograder({ autograder, files, metadata }) {
      sources.push(autograder.source);
      return { build: { isBuilt: true, log: metadata }, execution: null, results: String(files) };
    },
    async runProgram(_order, cancelled) {
      await once(cancelled, "abort");
      runs.emit("cancelled");
      throw cancelled.reason;
    },
  };
  const server = await startRunnerServer(runner, {
    host: "127.0.0.1",
    port: 0,
    token,
    tls: null,
    onBug: assert.ifError,
  });
  t.after(server.close);
  const url = `http://127.0.0.1:${server.port}`;
  const remote = remoteRunner({ url, token });
  assert.deepEqual(await remote.status(signal), await runner.status(signal));

  const source = randomBytes(100_000);
  const autograder = { digest: hash("sha256", source), source };
  const order = { ...limits, autograder, files: Buffer.from("é\n"), metadata: "ü" };
  const forged = { ...order, autograder: { ...autograder, source: randomBytes(9) } };
  await assert.rejects(remote.runAutograder(forged, signal), /HTTP 400/);
  const outcome = { build: { isBuilt: true, log: "ü" }, execution: null, results: "é\n" };
  assert.deepEqual(await remote.runAutograder(order, signal), outcome);
  // It would be refused again if its source were sent.
  assert.deepEqual(await remote.runAutograder(forged, signal), outcome);
  assert.deepEqual(sources, [source, source]);
  await assert.rejects(remote.build(autograder, signal), { name: "Unavailable", message: /isn't installed/ });

  assert.match((await remoteRunner({ url, token: "other" }).status(signal)).problem, /same runner-token/);
  // Neither waits for the body.
  for (const [given, status] of [
    ["other", 401],
    [token, 400],
  ]) {
    const socket = connect(server.port, "127.0.0.1");
    const headers = `host: a\r\nauthorization: Bearer ${given}\r\ncontent-length: 900000002\r\nlyceum-parts: 2,900000000,0`;
    socket.write(`POST /runProgram HTTP/1.1\r\n${headers}\r\n\r\n`);
    assert.match(String(await once(socket, "data")), new RegExp(`^HTTP/1.1 ${status}`));
    socket.destroy();
  }

  const cancelled = once(runs, "cancelled");
  const program = {
    ...limits,
    files: order.files,
    language: "c" as const,
    compilerArguments: [],
    inputPath: null,
    start: "",
    inputs: [],
  };
  await assert.rejects(remoteRunner({ url, token, silentMsMax: 200 }).runProgram(program, signal), {
    name: "Unavailable",
    message: /ETIMEDOUT/,
  });
  await cancelled;

  await server.close();
  assert.match((await remote.status(signal)).problem, /doesn't answer \(ECONNREFUSED\)/);
});
