/**
 * Opens the SQLite engine. It locks the folder, finds out which member of which group this node is, repairs what a
 * crash has left (a torn log, entries that are not in the database), and puts the parts together.
 */
import { randomUUID } from "node:crypto";
import fs from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type Clock, systemClock } from "#base/clock.ts";
import { type Random, systemRandom } from "#base/random.ts";
import type { Member, MemberAbout, NodeId } from "#raft/configuration.ts";
import type { Peers } from "../../peer/port.ts";
import { DataFolderRefused } from "../folder-refused.ts";
import { Archiver, type ArchiverOptions } from "../log/archiver.ts";
import { DurableLog } from "../log/durable-log.ts";
import type { LogFiles } from "../log/files.ts";
import type { Store } from "../port.ts";
import { type GroupTiming, groupTiming } from "../replica/group.ts";
import type { StateHasher } from "../replica/state-hash.ts";
import { stateHashThread } from "../replica/state-hash-thread.ts";
import type { Transport } from "../replica/transport.ts";
import { startCheckpointThread } from "./checkpoints/checkpoint-thread.ts";
import type { CheckpointWorker } from "./checkpoints/checkpointer.ts";
import { compactIfRequested } from "./checkpoints/compaction.ts";
import {
  clearUnfinishedStart,
  currentGeneration,
  type FolderPaths,
  lockFolder,
  pathsOf,
  setCurrentGeneration,
} from "./folder.ts";
import { Generation } from "./generation.ts";
import { type SqliteLimits, sqliteLimits } from "./limits.ts";
import { createMeta, type Meta, type Origin, readOrigin } from "./meta.ts";
import { recover } from "./recover.ts";
import type { Report } from "./report.ts";
import { installedSnapshot, removeStaleGenerations } from "./snapshots/snapshot-install.ts";
import type { SnapshotWorker } from "./snapshots/snapshot-tasks.ts";
import { snapshotThread } from "./snapshots/snapshot-thread.ts";
import { SqliteStore, type SqliteStoreDependencies } from "./store.ts";
import { TurnWatch } from "./turn-watch.ts";

/** A store that no node can join sends no heartbeats and needs no election, so it can rest longer. */
const tickMsAlone = 1_000;

/** A node's role in a cluster. */
export interface MemberOptions {
  readonly nodeId: NodeId;
  readonly about: MemberAbout;
  readonly transport: Transport;
  /**
   * How members compare their data and ask for a snapshot. If absent, no one compares, and a copy that does not fit the
   * log stays out of service.
   */
  readonly peers?: Pick<Peers, "ask" | "answer">;
  /** The id of its cluster. Null for a single store that will become the first node of a cluster. */
  readonly clusterId: string | null;
  /** The first members of a new folder's group: all founders, or none for a new node that will be added. */
  readonly founders: readonly Member[];
  readonly timing?: Partial<GroupTiming>;
}

export interface SqliteStoreOptions {
  /** The store's folder. Created if it is missing. */
  readonly folder: string;
  /** If absent, a group of one that no one joins. */
  readonly member?: MemberOptions;
  /** This node's version of Lyceum, for people. */
  readonly version?: string;
  readonly clock?: Clock;
  readonly random?: Random;
  /** Called for repairs and problems. */
  readonly report?: Report;
  /** Lower limits for tests. */
  readonly limits?: Partial<SqliteLimits>;
  /** A folder, best on another disk, that also keeps the log, so that any moment can be restored. */
  readonly logArchive?: string | null;
  /** How long the log is kept there. Null or absent: forever. */
  readonly logArchiveKeepMs?: number | null;
  /** The log's disk. Tests fill it up or cut its power. */
  readonly logFiles?: LogFiles;
  /** Threads and the event loop. The simulator has its own. */
  readonly startCheckpointWorker?: (databaseFile: string, databaseFd: number) => CheckpointWorker;
  readonly snapshotWorker?: SnapshotWorker;
  readonly stateHasher?: StateHasher;
  readonly afterTurn?: (action: () => void) => void;
}

/** Opens the store in `folder` or creates one. Throws `DataFolderRefused` if the folder must not be touched. */
export async function openSqliteStore(options: SqliteStoreOptions): Promise<Store> {
  const limits = { ...sqliteLimits, ...options.limits };
  const report = options.report ?? (() => undefined);
  const clock = options.clock ?? systemClock;
  const random = options.random ?? systemRandom;
  const turns = new TurnWatch(options.afterTurn);
  // Refuses another format before the lock changes the folder.
  currentGeneration(options.folder);
  const lock = lockFolder(options.folder);
  const opened: { close(): unknown }[] = [];
  try {
    const paths = openFolder(options);
    removeStaleGenerations(options.folder);
    const { selfId, storeId, disk } = await recover({
      paths,
      member: options.member ?? null,
      limits,
      report,
      openDisk: (meta) => openLog({ paths, meta, limits, report, random, files: options.logFiles }),
    });
    opened.push(disk);
    const openArchiver = archiverOf(options.logArchive ?? null, {
      ...{ storeId, disk, clock, random, report },
      keepMs: options.logArchiveKeepMs ?? null,
    });
    await compactIfRequested({ paths, disk, now: clock.now(), report }, async () => {
      const origin = originIn(paths);
      await openArchiver?.({ position: () => disk.last.index, origin: () => origin }).close();
    });
    const store = new SqliteStore({
      paths,
      member: options.member ?? null,
      version: options.version ?? "",
      selfId,
      storeId,
      disk,
      timing: {
        ...groupTiming,
        ...(options.member == null ? { tickMs: tickMsAlone } : options.member.timing),
      },
      draw: drawFrom(random),
      openArchiver,
      limits,
      report,
      clock,
      turns,
      snapshotWorker: options.snapshotWorker ?? snapshotThread,
      stateHasher: options.stateHasher ?? stateHashThread,
      generation: (each, events) =>
        new Generation(
          each,
          {
            limits,
            clock,
            turns,
            report,
            startCheckpointWorker: options.startCheckpointWorker ?? startCheckpointThread,
          },
          events,
        ),
      release: () => lock.release(),
    });
    opened.push({ close: () => store.close() });
    await store.start();
    return store;
  } catch (error) {
    // Once the store exists, it closes the rest. Closing twice does nothing.
    for (const each of opened.reverse()) await each.close();
    lock.release();
    throw error;
  }
}

function openFolder({ folder, member }: SqliteStoreOptions): FolderPaths {
  const generation = currentGeneration(folder);
  if (generation !== null) return pathsOf(folder, generation);
  clearUnfinishedStart(folder);
  const paths = pathsOf(folder, "gen-1");
  fs.mkdirSync(paths.generation, { mode: 0o700 });
  const database = new DatabaseSync(paths.database);
  try {
    const storeId = member?.clusterId ?? randomUUID().replaceAll("-", "");
    // A new node of a cluster knows no members. A node without a cluster starts with itself.
    const isAlone = member === undefined || (member.clusterId === null && member.founders.length === 0);
    createMeta(database, storeId, isAlone ? null : { members: member.founders });
  } finally {
    database.close();
  }
  setCurrentGeneration(folder, "gen-1");
  return paths;
}

async function openLog(dependencies: {
  paths: FolderPaths;
  meta: Meta;
  limits: SqliteLimits;
  report: Report;
  random: Random;
  files: LogFiles | undefined;
}): Promise<DurableLog> {
  const { paths, meta, limits, report, random, files } = dependencies;
  const log = await DurableLog.open({
    folder: paths.log,
    storeId: meta.storeId,
    startAfter: { index: meta.index, term: meta.term },
    installed: installedSnapshot(paths),
    segmentBytes: limits.segmentBytes,
    entryBytesMax: limits.entryBytesMax,
    random,
    ...(files === undefined ? {} : { files }),
    onTornTail: ({ file, offset, bytes }) =>
      report({
        level: "warn",
        event: "log-torn-tail",
        message: `The last write to the log was incomplete (${bytes} bytes at ${offset} of ${file}) and was removed. It had never been confirmed to anyone.`,
        facts: { file, offset, bytes },
      }),
  });
  if (log.last.index < meta.index || log.start.index > meta.index) {
    await log.close();
    throw new DataFolderRefused(
      `Part of the log is missing: the database in ${dirname(paths.database)} is at entry ${meta.index}, but the log in ${paths.log} has ${log.start.index + 1} to ${log.last.index}. Put it back, or restore a backup.`,
    );
  }
  return log;
}

function archiverOf(
  folder: string | null,
  dependencies: Pick<ArchiverOptions, "storeId" | "disk" | "clock" | "random" | "keepMs"> & {
    readonly report: Report;
  },
): SqliteStoreDependencies["openArchiver"] {
  if (folder === null) return null;
  const { report, ...more } = dependencies;
  const onTrouble = (message: string) =>
    report({ level: "error", event: "log-not-archived", message, facts: { folder } });
  return (source) => new Archiver({ ...more, ...source, folder, onTrouble });
}

function originIn(paths: FolderPaths): Origin | null {
  const database = new DatabaseSync(paths.database, { readOnly: true });
  try {
    return readOrigin(database);
  } finally {
    database.close();
  }
}

/**
 * Draws random whole numbers below a limit. The slight modulo bias is harmless for an election timeout, which only has to differ
 * between nodes.
 */
function drawFrom(random: Random): (below: number) => number {
  return (below) => Buffer.from(random.bytes(4)).readUInt32LE(0) % below;
}
