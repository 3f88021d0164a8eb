/** `lyceum doctor`: checks a node without changing anything, even while it's running, and says what to do. */
import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { archiveFinding, verifyDataFolder } from "#engines/store/sqlite/verify.ts";
import { findOpening } from "#kernel/access/restored-copy.ts";
import { countOpenJobs } from "#kernel/jobs/job-admin.ts";
import { pendingMigrations } from "#kernel/run/during-update.ts";
import { plainPort } from "../acme/plain-http.ts";
import { notedAt } from "../backup/last-backup.ts";
import { clusterFindings } from "../cluster/folder-findings.ts";
import { askRunningNode, isNodeRunning } from "../control-socket.ts";
import { encryptionFindings } from "../encryption/findings.ts";
import type { Finding } from "../finding.ts";
import { openStoreToRead } from "../heavy-reads/read-store.ts";
import { exits } from "../lifecycle/run-node.ts";
import { unreadableFiles } from "../lifecycle/service-user.ts";
import { readMasterKey, schoolKeysAt } from "../master-key.ts";
import { placeOf } from "../move/places.ts";
import { embedderFinding } from "../open-embedder.ts";
import { type Config, ConfigError, describeConfig, type Provenance } from "../settings/config.ts";
import { contentHostFindings } from "../settings/content-host.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { slices } from "../slices.ts";
import { type DatabaseState, databaseState } from "./database-state.ts";
import { fileFindings } from "./file-findings.ts";
import { certificateFindings, clockFinding, folderFindings, portFinding } from "./machine-findings.ts";
import { chatModelFindings } from "./model-findings.ts";
import { addressFindings, providerFindings } from "./sign-in-findings.ts";

const databaseMsMax = 10_000;

/** Prints the findings. The exit status tells whether anything is wrong. */
export async function doctor(
  config: Config,
  provenance: Provenance,
  say: (text: string) => void,
): Promise<number> {
  const findings = await examine(config);
  const marks = { ok: "ok   ", warn: "WARN ", error: "ERROR" };
  for (const { level, message } of findings) say(`${marks[level]} ${message}\n`);
  say(`\nCurrent settings:\n${describeConfig(config, provenance)}\n`);
  return findings.some(({ level }) => level === "error") ? 1 : exits.ok;
}

export async function examine(config: Config): Promise<Finding[]> {
  const paths = dataPathsOf(config);
  // A node on PostgreSQL has no control socket, so there is no way to tell.
  const runs = config.databaseUrl === null ? await isNodeRunning(paths.data) : null;
  const state = await stateOf(config);
  const isSchool = state.kind === "school";
  return [
    nodeFinding(),
    clockFinding(),
    ...(await folderFindings(paths.data)),
    ...(await databaseFindings(config, state)),
    ...(config.databaseUrl !== null && config.busUrl !== null
      ? [await (await import("../fleet/findings.ts")).busFinding(config)]
      : []),
    ...(config.logArchive !== null && config.databaseUrl === null && existsSync(paths.store)
      ? [archiveFinding(paths.store, config.logArchive)]
      : []),
    ...(isSchool ? [...(await closedFindings(config)), ...(await upkeepFindings(config))] : []),
    ...(isSchool ? await fileFindings(config, () => readSchool(config)) : []),
    ...("problem" in state ? [] : [await keyFinding(config, paths.masterKey, isSchool)]),
    ...(isSchool ? await encryptionFindings(config, () => readSchool(config)) : []),
    ...addressFindings(config),
    ...(isSchool ? await providerFindings(() => readSchool(config)) : []),
    ...unreadableFiles(config).map((message) => ({ level: "error" as const, message })),
    ...(await certificateFindings(config)),
    ...(await clusterFindings(paths.cluster, Date.now())),
    ...(await contentHostFindings(config)),
    await embedderFinding(config),
    ...(await chatModelFindings(config)),
    await portFinding("HTTP", config.host, config.httpPort, runs),
    ...(config.domain === null ? [] : [await portFinding("redirect to HTTPS", config.host, plainPort, runs)]),
    await portFinding("gRPC", config.host, config.grpcPort, runs),
    ...(existsSync(paths.clusterNote)
      ? [await portFinding("peers", config.peerHost, config.peerPort, runs)]
      : []),
    ...(runs ? await checkupFindings(paths.data) : []),
  ];
}

type State = DatabaseState | { readonly kind: "unreachable"; readonly problem: string };

async function stateOf(config: Config): Promise<State> {
  const engine = config.databaseUrl === null ? "sqlite" : "postgres";
  if (engine === "sqlite" && !existsSync(dataPathsOf(config).store)) return { kind: "empty" };
  try {
    const store = await readSchool(config);
    const state = await databaseState({ ...store, engine }).finally(() => store.close());
    // A node of a cluster has no tables until the leader has sent them.
    return engine === "sqlite" && state.kind === "empty" ? { kind: "school" } : state;
  } catch (error) {
    // For SQLite, carry on: the checks of the data folder give a more precise reason.
    if (engine === "sqlite") return { kind: "school" };
    const advice = `Check the address, and that this machine can reach ${placeOf(config)}.`;
    return { kind: "unreachable", problem: `${(error as Error).message} ${advice}` };
  }
}

async function databaseFindings(config: Config, state: State): Promise<readonly Finding[]> {
  if ("problem" in state) return [{ level: "error", message: state.problem }];
  if (state.kind === "school")
    return config.databaseUrl === null
      ? verifyDataFolder(dataPathsOf(config).store)
      : (await import("../fleet/findings.ts")).fleetFindings(config, () => readSchool(config));
  const advice =
    config.databaseUrl === null
      ? "Choose its folder with --data, or create a new school there with lyceum serve."
      : "The database answers, but it's empty. Create a new school there with lyceum serve, or bring yours with lyceum move or lyceum restore.";
  return [{ level: "error", message: `There is no school in ${placeOf(config)}. ${advice}` }];
}

/** A restored school that is still closed looks broken to everyone but admins. */
async function closedFindings(config: Config): Promise<readonly Finding[]> {
  const restoredAt = await closedSince(config);
  if (restoredAt === null) return [];
  return [
    {
      level: "warn",
      message: `This school was restored on ${new Date(restoredAt).toISOString()} and is still closed: only admins can sign in, and no email is sent. An admin can open it in the web app, or with: lyceum system open-school`,
    },
  ];
}

async function closedSince(config: Config): Promise<number | null> {
  try {
    const store = await readSchool(config);
    try {
      // Before its first start, a restored school may not have the table for this.
      const opening = await findOpening(store).catch(() => null);
      return opening === null ? (store.origin?.restoredAt ?? null) : null;
    } finally {
      await store.close();
    }
  } catch {
    // Another finding is about stores that can't be read.
    return null;
  }
}

/** What waits for an admin, who may have no monitoring and never open the Jobs page. */
async function upkeepFindings(config: Config): Promise<readonly Finding[]> {
  const messages: string[] = [];
  try {
    await using cleanUp = new AsyncDisposableStack();
    const reader = cleanUp.adopt(await readSchool(config), (each) => each.close());
    const store = { ...reader, engine: config.databaseUrl === null ? "sqlite" : "postgres" } as const;
    if ((await pendingMigrations(store, slices)) > 0)
      messages.push(
        "The database hasn't been updated to this version. To finish the update, start this version on every node.",
      );
    const { parked } = (await store.read(countOpenJobs)).value;
    if (parked > 0)
      messages.push(
        `${parked === 1 ? "1 job has" : `${parked} jobs have`} failed. See why under School > Jobs, or with: lyceum system list-jobs --state parked`,
      );
    const paths = dataPathsOf(config);
    const failedAt = (await notedAt(store, paths, "lastBackupFailure", Date.now())) ?? 0;
    if (failedAt > ((await notedAt(store, paths, "lastBackup", Date.now())) ?? 0))
      messages.push(
        `The last backup failed on ${new Date(failedAt).toISOString()}. To see why, run lyceum backup again.`,
      );
  } catch {
    // Another finding is about stores that can't be read.
  }
  return messages.map((message) => ({ level: "warn", message }));
}

function readSchool(config: Config) {
  return openStoreToRead(
    config.databaseUrl === null
      ? { engine: "sqlite", folder: dataPathsOf(config).store }
      : { engine: "postgres", url: config.databaseUrl, statementMsMax: databaseMsMax },
  );
}

/** The findings of the running node, which writes and reads through every node of its cluster. */
async function checkupFindings(dataFolder: string): Promise<readonly Finding[]> {
  try {
    const said = await askRunningNode(dataFolder, "checkup");
    return (said?.answer ?? []) as unknown as readonly Finding[];
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return [{ level: "error", message: `Can't reach the running node: ${message}` }];
  }
}

function nodeFinding(): Finding {
  return { level: "ok", message: `Node ${process.versions.node} on ${process.platform} ${process.arch}.` };
}

async function keyFinding(config: Config, path: string, isSchool: boolean): Promise<Finding> {
  const facts = await stat(path).catch(() => null);
  if (facts === null)
    return isSchool
      ? {
          level: "error",
          message: `The master key is missing, and the school can't start without it. Put it back at ${path}.`,
        }
      : { level: "ok", message: `The master key will be created at ${path}. Keep a copy somewhere else.` };
  // Kubernetes mounts a secret as root's file, which the pod reads through its group.
  const isSharedByRoot = facts.uid === 0 && facts.gid !== 0 && facts.gid === process.getgid?.();
  if (process.platform !== "win32" && (facts.mode & (isSharedByRoot ? 0o007 : 0o077)) !== 0)
    return {
      level: "error",
      message: `Other accounts on this machine can read the master key. To fix this, run: chmod 600 ${path}`,
    };
  const problem = await keyProblem(config, path, isSchool);
  return problem === null
    ? {
        level: "ok",
        message: `The master key is ${path}. Backups don't include it, so keep a copy somewhere else.`,
      }
    : { level: "error", message: problem };
}

/** Why the school wouldn't start with the key at `path`, or null. */
async function keyProblem(config: Config, path: string, isSchool: boolean): Promise<string | null> {
  try {
    await readMasterKey(path);
    if (!isSchool) return null;
    const store = await readSchool(config);
    try {
      await schoolKeysAt(path, store);
      return null;
    } finally {
      await store.close();
    }
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    const message = error instanceof Error ? error.message : String(error);
    // A database without a school accepts any key.
    return /kernel_keys|master_keys/.test(message) ? null : `Couldn't check the master key: ${message}`;
  }
}
