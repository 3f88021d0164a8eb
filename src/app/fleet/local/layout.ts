/** The ports, secrets and folders of a fleet on this machine. They are chosen at its first start, and then kept. */
import { execFileSync, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { chown, mkdir, mkdtemp, readFile } from "node:fs/promises";
import { join } from "node:path";
import { freePorts } from "#base/free-ports.ts";
import { saveSecret } from "#engines/peer/trust/credentials-folder.ts";

/** SeaweedFS is four servers, each with a port for HTTP and one for gRPC. */
export const seaweedPortNames = ["s3", "master", "volume", "filer"].flatMap((part) => [
  `${part}.port`,
  `${part}.port.grpc`,
]);

export interface Layout {
  readonly folder: string;
  readonly ports: {
    readonly balancer: number;
    readonly postgres: number;
    readonly nats: number;
    /** In the order of `seaweedPortNames`. */
    readonly seaweed: readonly number[];
  };
  /** The password of every engine. Other users of this machine can reach their ports. */
  readonly secret: string;
  readonly postgresFolder: string;
}

/** The account for PostgreSQL, which refuses to run as root. Null if this one will do. */
export function postgresAccount(): { readonly uid: number; readonly gid: number } | null {
  if (process.getuid?.() !== 0) return null;
  const [uid = 0, gid = 0] = ["-u", "-g"].map((flag) => Number(execFileSync("id", [flag, "nobody"])));
  return { uid, gid };
}

export async function layoutIn(folder: string): Promise<Layout> {
  const file = join(folder, "fleet.json");
  if (existsSync(file)) return { ...(JSON.parse(await readFile(file, "utf8")) as Layout), folder };
  // PostgreSQL's account must be able to pass through it.
  await mkdir(folder, { recursive: true, mode: 0o711 });
  const [balancer = 0, postgres = 0, nats = 0, ...seaweed] = await freePorts(3 + seaweedPortNames.length);
  const chosen = {
    ports: { balancer, postgres, nats, seaweed },
    secret: `s${randomBytes(16).toString("hex")}`,
    postgresFolder: await makePostgresFolder(folder),
  };
  await saveSecret(file, `${JSON.stringify(chosen, null, 2)}\n`);
  return { ...chosen, folder };
}

/** Inside `parent`, unless PostgreSQL's account can't get there, as in root's home folder. */
async function makePostgresFolder(parent: string): Promise<string> {
  const account = postgresAccount();
  const isReachable = account === null || spawnSync("test", ["-x", parent], account).status === 0;
  const folder = isReachable ? join(parent, "postgres") : await mkdtemp("/var/tmp/lyceum-fleet-postgres-");
  await mkdir(folder, { recursive: true, mode: 0o700 });
  if (account !== null) await chown(folder, account.uid, account.gid);
  return folder;
}
