/** PostgreSQL, SeaweedFS and NATS for a fleet on this machine, and the settings with which nodes use them. */
import { execFile } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { type ChildServer, isListening, startChildServer } from "../../cluster/local/child-server.ts";
import { type Layout, postgresAccount, seaweedPortNames } from "./layout.ts";

const run = promisify(execFile);
const user = "lyceum";

/** The environment of every node. */
export function engineSettings({ ports, secret }: Layout): NodeJS.ProcessEnv {
  return {
    LYCEUM_DATABASE_URL: `postgres://${user}:${secret}@127.0.0.1:${ports.postgres}/postgres`,
    LYCEUM_BUS_URL: `nats://${secret}@127.0.0.1:${ports.nats}`,
    LYCEUM_BLOBS_URL: `s3://lyceum?endpoint=http://127.0.0.1:${ports.seaweed[0]}`,
    AWS_ACCESS_KEY_ID: user,
    AWS_SECRET_ACCESS_KEY: secret,
    // The shell may have credentials for a real account.
    AWS_PROFILE: undefined,
    AWS_SESSION_TOKEN: undefined,
  };
}

/** Creates its data at the first start. */
export async function startPostgres(program: string, layout: Layout): Promise<ChildServer> {
  const { postgresFolder: cwd, ports, secret } = layout;
  const beside = (name: string) => join(dirname(realpathSync(program)), name);
  const spawnOptions = { cwd, env: { ...process.env, LC_ALL: "C" }, ...postgresAccount() };
  if (!existsSync(join(cwd, "data"))) {
    // Only PostgreSQL's account can look into this folder.
    await writeFile(join(cwd, "password"), secret, { mode: 0o644 });
    const flags = ["--auth=scram-sha-256", "--pwfile=password", "--encoding=UTF8", "--locale=C"];
    await run(beside("initdb"), ["--pgdata=data", `--username=${user}`, ...flags], spawnOptions);
    await rm(join(cwd, "password"));
  }
  const settings = ["listen_addresses=127.0.0.1", "unix_socket_directories=", "max_connections=300"];
  return startChildServer({
    name: "postgres",
    command: [program, "-D", "data", "-p", `${ports.postgres}`, ...settings.flatMap((each) => ["-c", each])],
    logFile: join(layout.folder, "postgres.log"),
    spawnOptions,
    // SIGTERM would wait until every client has left.
    stopSignal: "SIGINT",
    isReady: () =>
      run(beside("pg_isready"), ["-h", "127.0.0.1", "-p", `${ports.postgres}`, "-U", user]).then(
        () => true,
        () => false,
      ),
  });
}

export async function startSeaweed(program: string, { folder, ports, secret }: Layout): Promise<ChildServer> {
  const cwd = join(folder, "seaweedfs");
  await mkdir(cwd, { recursive: true, mode: 0o700 });
  const identity = { name: user, credentials: [{ accessKey: user, secretKey: secret }], actions: ["Admin"] };
  await writeFile(join(cwd, "s3.json"), JSON.stringify({ identities: [identity] }));
  const flags = [
    ...["-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"],
    ...["-master.volumeSizeLimitMB=256", "-volume.max=100", "-volume.preStopSeconds=0"],
    ...["-s3", "-s3.config=s3.json", "-s3.port.iceberg=0"],
    ...seaweedPortNames.map((name, index) => `-${name}=${ports.seaweed[index]}`),
  ];
  return startChildServer({
    name: "seaweedfs",
    command: [program, "server", ...flags],
    logFile: `${cwd}.log`,
    spawnOptions: { cwd },
    // After SIGTERM, SeaweedFS's servers keep waiting for each other. Writes that it has confirmed survive SIGKILL.
    stopSignal: "SIGKILL",
    isReady: () => isListening(ports.seaweed[0] ?? 0),
  });
}

export async function startNats(program: string, { folder, ports, secret }: Layout): Promise<ChildServer> {
  const file = join(folder, "nats.conf");
  await writeFile(file, `listen: 127.0.0.1:${ports.nats}\nauthorization { token: "${secret}" }\n`, {
    mode: 0o600,
  });
  return startChildServer({
    name: "nats",
    command: [program, "--config", file],
    logFile: join(folder, "nats.log"),
    isReady: () => isListening(ports.nats),
  });
}
