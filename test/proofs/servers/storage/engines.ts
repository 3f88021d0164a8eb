/** PostgreSQL and SeaweedFS for one proof, and a proxy that makes SeaweedFS misbehave. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { findPrograms } from "#app/fleet/local/programs.ts";
import { eventually } from "#app/testing/two-processes.ts";
import { freePorts } from "#base/free-ports.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";

export const credentials = { AWS_ACCESS_KEY_ID: "first", AWS_SECRET_ACCESS_KEY: "first-secret" };
export const renewedCredentials = { AWS_ACCESS_KEY_ID: "second", AWS_SECRET_ACCESS_KEY: "second-secret" };

export type Engines = Awaited<ReturnType<typeof startEngines>>;

/** Everything is stopped and deleted when `cleanUp` is disposed. */
export async function startEngines(cleanUp: AsyncDisposableStack) {
  const { weed } = findPrograms(["weed"]);
  const folder = await mkdtemp(join(tmpdir(), "lyceum-storage-"));
  cleanUp.defer(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  const postgres = cleanUp.adopt(await serverForTests(), (server) => server.stop());
  const proxy = await openFaultyProxy(await startSeaweed(weed, folder, cleanUp), cleanUp);
  return {
    folder,
    proxy,
    /** Returns the address of a new, empty database. */
    async newDatabase(name: string): Promise<string> {
      const client = new pg.Client(postgres.url);
      await client.connect();
      await client.query(`create database ${name}`).finally(() => client.end());
      return Object.assign(new URL(postgres.url), { pathname: name }).href;
    },
    bucketUrl: (name: string) => `s3://${name}?endpoint=${proxy.url}`,
  };
}

/** Returns the port of its S3 API. */
async function startSeaweed(weed: string, folder: string, cleanUp: AsyncDisposableStack): Promise<number> {
  const data = join(folder, "seaweedfs");
  await mkdir(data);
  const identities = [credentials, renewedCredentials].map((each) => ({
    name: each.AWS_ACCESS_KEY_ID,
    credentials: [{ accessKey: each.AWS_ACCESS_KEY_ID, secretKey: each.AWS_SECRET_ACCESS_KEY }],
    actions: ["Admin", "Read", "Write", "List"],
  }));
  await writeFile(join(data, "s3.json"), JSON.stringify({ identities }));
  const names = ["s3", "master", "volume", "filer"].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);
  const ports = await freePorts(names.length);
  const flags = [
    ...["-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"],
    ...[
      "-s3",
      "-s3.config=s3.json",
      "-s3.port.iceberg=0",
      "-master.volumeSizeLimitMB=256",
      "-volume.max=100",
    ],
    ...names.map((name, index) => `-${name}=${ports[index]}`),
  ];
  const child = spawn(weed, ["server", ...flags], { cwd: data, stdio: "ignore" });
  const ended = once(child, "exit");
  cleanUp.defer(async () => void (child.kill("SIGKILL") && (await ended)));
  const [port = 0] = ports;
  await eventually(() => fetch(`http://127.0.0.1:${port}`).catch(() => null));
  return port;
}

/** Nothing answers, or requests that match get one of S3's errors. */
export type Fault = "gone" | { readonly status: number; readonly code: string; readonly matches: RegExp };

async function openFaultyProxy(port: number, cleanUp: AsyncDisposableStack) {
  const state = { fault: null as Fault | null, url: "" };
  const server = createServer((incoming, response) => {
    const { fault } = state;
    const { method, url: path, headers } = incoming;
    if (fault === "gone") return void incoming.socket.destroy();
    if (fault?.matches.test(`${method} ${headers.authorization}`))
      return void response.writeHead(fault.status).end(`<Error><Code>${fault.code}</Code></Error>`);
    const forwarded = request({ host: "127.0.0.1", port, method, path, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    forwarded.on("error", () => response.destroy());
    response.on("close", () => forwarded.destroy());
    incoming.pipe(forwarded);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  cleanUp.defer(() => server.close().closeAllConnections());
  state.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return state;
}
