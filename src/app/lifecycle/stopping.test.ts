/** Stops a server the way people and systemd do, through every kind of process in between. */
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { bareEnvironment } from "../testing/environment.ts";

const lyceum = join(import.meta.dirname, "../../../bin/lyceum.js");
const direct = [process.execPath, lyceum];
/** Without `execve`, as on Windows, the server runs in the command's own process. */
const withoutExecve = [process.execPath, "--import=data:text/javascript,delete process.execve", lyceum];
const throughNpm = ["npm", "exec", "--no", "--", "node", lyceum];
const limit = { timeout: 120_000 };

interface Served {
  readonly starter: ChildProcess;
  readonly server: number;
  readonly port: number;
  /** Resolves once it has logged a line with this text. */
  logged(text: string): Promise<string>;
  /** The server's log, once it and all processes in between have ended. */
  readonly log: Promise<string>;
}

async function serve(data: string, [program = "", ...words]: readonly string[]): Promise<Served> {
  const ports = ["--http-port", "0", "--grpc-port", "0"];
  const starter = spawn(program, [...words, "serve", "--data", data, "--web-root", data, ...ports], {
    env: { ...bareEnvironment, HOME: process.env.HOME },
    stdio: ["ignore", "pipe", "ignore"],
  });
  const lines: string[] = [];
  const reader = createInterface(starter.stdout);
  const log = once(reader, "close").then(() => lines.join("\n"));
  reader.on("line", (line) => lines.push(line));
  const logged = async (text: string): Promise<string> => {
    for (;;) {
      const found = lines.find((line) => line.includes(text));
      if (found !== undefined) return found;
      await once(reader, "line");
    }
  };
  const line = JSON.parse(await logged('"listening"'));
  return { starter, server: line.pid, port: Number(new URL(line.http.url).port), logged, log };
}

/** A request that lasts until it's released, so that the server has to wait. */
async function slowRequest(port: number): Promise<() => void> {
  const socket = connect(port, "127.0.0.1");
  await once(socket, "connect");
  socket.on("error", () => {});
  socket.write(
    "POST /api/v1/identity/sign-in HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json\r\ncontent-length: 2\r\n\r\n{",
  );
  await setTimeout(200);
  return () => void socket.end("}");
}

/** One for all tests, because the first start takes longest. */
let folder: string;
before(async () => {
  folder = await mkdtemp(join(tmpdir(), "lyceum-stopping-"));
});
after(() => rm(folder, { recursive: true, force: true }));

test("a signal that arrives twice still lets requests end", limit, async () => {
  const { starter, server, port, logged, log } = await serve(folder, withoutExecve);
  const letGo = await slowRequest(port);
  process.kill(server, "SIGTERM");
  await logged('"stopping"');
  starter.kill("SIGTERM");
  await setTimeout(500);
  letGo();
  const said = await log;
  assert.match(said, /"stopped"/);
  assert.doesNotMatch(said, /stopped immediately/);
  assert.equal(starter.exitCode ?? (await once(starter, "exit"))[0], 0);
});

test("a second signal from an impatient person stops the server at once", limit, async () => {
  const { starter, server, port, logged, log } = await serve(folder, direct);
  assert.equal(server, starter.pid, "no other process stays");
  await slowRequest(port);
  starter.kill("SIGTERM");
  await logged('"stopping"');
  await setTimeout(2_500);
  starter.kill("SIGTERM");
  assert.match(await log, /stopped immediately/);
});

for (const signal of ["SIGTERM", "SIGKILL"] as const)
  test(`${signal} to npm stops the server`, limit, async () => {
    const { starter, log } = await serve(folder, throughNpm);
    starter.kill(signal);
    assert.match(await log, /"stopped"/);
  });
