/** The bus on real NATS and Valkey servers: its contract, and what happens when the server is gone, frozen or strict. */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type ChildServerOptions, isListening, startChildServer } from "#app/cluster/local/child-server.ts";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { openSharedBus } from "#app/open-bus.ts";
import { present } from "#base/assert.ts";
import { systemClock as clock } from "#base/clock.ts";
import { freePorts } from "#base/free-ports.ts";
import { systemRandom as random } from "#base/random.ts";
import { everyNode, type SharedBus } from "#engines/bus/port.ts";
import { checkBusContract, inbox } from "#engines/bus/testing/contract.ts";
import type { ProofOptions } from "../run.ts";

export const hasSample = false;

interface Server {
  readonly name: string;
  readonly port: number;
  readonly url: (password: string) => string;
  readonly command: (password: string) => ChildServerOptions["command"];
}

export async function prove({ print }: ProofOptions): Promise<void> {
  const programs = findPrograms(["nats-server", "valkey-server"]);
  const [port = 0] = await freePorts(1);
  const servers: Server[] = [
    {
      name: "NATS",
      port,
      url: (password) => `nats://school:${encodeURIComponent(password)}@127.0.0.1:${port}`,
      command: (password) => [
        programs["nats-server"],
        "-a",
        "127.0.0.1",
        "-p",
        `${port}`,
        "--user",
        "school",
        "--pass",
        password,
      ],
    },
    {
      name: "Valkey",
      port,
      url: (password) => `redis://:${encodeURIComponent(password)}@127.0.0.1:${port}`,
      command: (password) => [
        programs["valkey-server"],
        "--bind",
        "127.0.0.1",
        "--port",
        `${port}`,
        "--save",
        "",
        "--requirepass",
        password,
      ],
    },
  ];
  for (const server of servers) await proveOn(server, (line) => print(`${server.name}: ${line}`));
}

async function proveOn({ name, port, url, command }: Server, print: ProofOptions["print"]): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-bus-"));
  cleanUp.defer(() => rm(folder, { recursive: true }));
  const password = "p@ss/word";
  const schoolKey = random.bytes(32);
  const logged: string[] = [];

  async function start(accepted = password) {
    const logFile = join(folder, "log");
    const server = startChildServer({
      name,
      command: command(accepted),
      logFile,
      isReady: () => isListening(port),
    });
    cleanUp.defer(async () => void (await server.stop()));
    await server.ready();
    return server;
  }
  async function open(masterKey = schoolKey, busUrl = url(password)): Promise<SharedBus> {
    const config = { databaseUrl: "postgres://unused", busUrl };
    const log = (_level: string, message: string) => void logged.push(message);
    const bus = present(await openSharedBus({ config, masterKey, clock, random, log }), "a bus");
    cleanUp.defer(() => bus.close());
    return bus;
  }

  const buses = [await open(), await open(), await open()] as const;
  const [a, b] = buses;
  const works = () => buses.every((bus) => bus.status().problem === null);
  const fails = () => buses.every((bus) => bus.status().problem !== null);
  let server = await start();
  print(`nodes that started before the server found it after ${await timeUntil(works)}`);

  const otherSchool = await open(random.bytes(32));
  let overheard = 0;
  otherSchool.listen(everyNode("news"), () => overheard++);
  await checkBusContract(buses);
  const atB = inbox(b, `${b.node}/x`);
  otherSchool.send(`${otherSchool.node}/x`, `${b.node}/x`, "from another school");
  await sleep(200);
  a.send(`${a.node}/x`, `${b.node}/x`, "from our own");
  assert.deepEqual([await atB.next(), overheard], [["from our own", `${a.node}/x`], 0]);
  await otherSchool.close();
  print("keeps the contract, and another school on the same server neither hears nor reaches this one");

  await assert.rejects(open(schoolKey, url("wrong")), (error: Error) => {
    print(`a wrong password stops the start: "${error.message}"`);
    return error.name === "ConfigError";
  });

  process.kill(server.pid, "SIGKILL");
  const noticed = await timeUntil(fails);
  await sleep(3_000);
  const linesBefore = logged.length;
  await sleep(4_500);
  assert.equal(logged.length, linesBefore, "a long outage doesn't fill the log");
  server = await start();
  print(`killed: noticed after ${noticed}, back ${await timeUntil(works)} after its restart`);
  await checkBusContract(buses);

  process.kill(server.pid, "SIGSTOP");
  const memoryBefore = process.memoryUsage.rss();
  const frozen = timeUntil(fails);
  const megabyte = "x".repeat(2 ** 20);
  for (let sent = 0; sent < 1_000; sent++) {
    a.send(`${a.node}/x`, `${b.node}/flood`, megabyte);
    await sleep(1);
  }
  const grownMb = Math.round((process.memoryUsage.rss() - memoryBefore) / 2 ** 20);
  assert.ok(grownMb < 400, `memory grew by ${grownMb} MB`);
  const noticedFrozen = await frozen;
  process.kill(server.pid, "SIGCONT");
  print(
    `frozen while 1,000 MB were sent: memory grew by ${grownMb} MB, noticed after ${noticedFrozen}, back after ${await timeUntil(works)}`,
  );
  await checkBusContract(buses);

  await server.stop();
  server = await start("changed");
  await timeUntil(() => /authorization|WRONGPASS/i.test(a.status().problem ?? ""));
  const { problem } = a.status();
  await server.stop();
  await start();
  print(`password changed: "${problem}", back ${await timeUntil(works)} after it was changed back`);
  await checkBusContract(buses);
}

async function timeUntil(isTrue: () => boolean): Promise<string> {
  const startedAt = performance.now();
  while (!isTrue()) {
    assert.ok(performance.now() - startedAt < 20_000, `waited too long for ${isTrue}`);
    await sleep(10);
  }
  return `${((performance.now() - startedAt) / 1_000).toFixed(1)} s`;
}
