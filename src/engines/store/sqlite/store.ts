/** Implements the store's port with SQLite. It puts the parts together and passes each call to the right one. */

import type { Clock } from "#base/clock.ts";
import type { NodeId } from "#raft/configuration.ts";
import { Unavailable } from "../../errors.ts";
import type { Changes } from "../changes.ts";
import type { Archiver, ArchiverOptions } from "../log/archiver.ts";
import type { RaftDisk } from "../log/disk-port.ts";
import { SqliteDeparture } from "../move/sqlite.ts";
import type {
  Answer,
  Database,
  Migration,
  ReadOptions,
  Store,
  StoreStatus,
  WriteTransaction,
} from "../port.ts";
import type { ClusterView } from "../replica/cluster.ts";
import { Group, type GroupTiming } from "../replica/group.ts";
import { GroupCluster } from "../replica/group-cluster.ts";
import type { Machine } from "../replica/machine.ts";
import { Retention } from "../replica/retention.ts";
import type { StoredSnapshot } from "../replica/snapshot-shelf.ts";
import type { StateHasher } from "../replica/state-hash.ts";
import { changedRows } from "./changed-rows.ts";
import { requestCompaction } from "./checkpoints/compaction.ts";
import { figuresOf } from "./figures.ts";
import type { FolderPaths } from "./folder.ts";
import type { Generation, GenerationEvents } from "./generation.ts";
import { HashRounds } from "./hash-rounds.ts";
import type { SqliteLimits } from "./limits.ts";
import { type Origin, readOrigin } from "./meta.ts";
import type { MemberOptions } from "./open.ts";
import { Readers } from "./readers.ts";
import { Rebuild, snapshotQuestion } from "./rebuild.ts";
import type { Report } from "./report.ts";
import { compileMigration } from "./schema/migration.ts";
import { Schema } from "./schema/schema.ts";
import { takeSnapshot } from "./snapshots/snapshot.ts";
import type { SnapshotWorker } from "./snapshots/snapshot-tasks.ts";
import { Transfers } from "./snapshots/transfers.ts";
import { confirmedPosition } from "./strong-reads.ts";
import { Trouble } from "./trouble.ts";
import type { TurnWatch } from "./turn-watch.ts";
import { Writer } from "./writer.ts";

export interface SqliteStoreDependencies {
  readonly paths: FolderPaths;
  /** Null for a group of one that no one joins. */
  readonly member: MemberOptions | null;
  /** Lyceum's version, for people. */
  readonly version: string;
  readonly selfId: NodeId;
  readonly storeId: string;
  readonly disk: RaftDisk;
  readonly timing: GroupTiming;
  readonly draw: (below: number) => number;
  /** Copies the log to the archive. Null if there is none. */
  readonly openArchiver: ((source: Pick<ArchiverOptions, "position" | "origin">) => Archiver) | null;
  readonly limits: SqliteLimits;
  readonly report: Report;
  readonly clock: Clock;
  readonly turns: TurnWatch;
  readonly snapshotWorker: SnapshotWorker;
  readonly stateHasher: StateHasher;
  readonly generation: (paths: FolderPaths, events: GenerationEvents) => Generation;
  /** Releases the folder. */
  readonly release: () => void;
}

type CommitListener = (position: number, changes: Changes) => void;

export class SqliteStore implements Store {
  readonly engine = "sqlite";
  readonly cluster: GroupCluster;
  readonly history: string;
  readonly departure: SqliteDeparture;
  readonly #dependencies: SqliteStoreDependencies;
  readonly #schema = new Schema();
  readonly #trouble: Trouble;
  readonly #writer: Writer;
  readonly #readers: Readers;
  readonly #group: Group;
  readonly #retention: Retention;
  readonly #transfers: Transfers;
  readonly #rebuild: Rebuild;
  readonly #hashRounds: HashRounds;
  readonly #archiver: Archiver | null;
  readonly #listeners = new Set<CommitListener>();
  readonly #snapshots = new Set<Promise<unknown>>();
  /** The origin is cached for each generation of the database, because an installed snapshot brings its own. */
  #origin: { readonly generation: Generation; readonly value: Origin | null } | null = null;
  #closed: Promise<void> | null = null;

  /** Puts the parts together. The database and the log in `dependencies` must already agree. */
  constructor(dependencies: SqliteStoreDependencies) {
    this.#dependencies = dependencies;
    this.history = dependencies.storeId;
    const { disk, limits, clock, report, turns, member, version } = dependencies;
    this.#trouble = new Trouble({
      clock,
      limits,
      report,
      position: () => this.#writer.position,
      onRefused: (unavailable) => this.#refused(unavailable),
      mend: () => this.#mend(),
      onMended: () => this.#mended(),
    });
    const openGeneration = (paths: FolderPaths) =>
      dependencies.generation(paths, {
        onDurable: (position) => this.#trim(position),
        onTrouble: (error) => this.#trouble.refuse("checkpoint", error),
      });
    const generation = openGeneration(dependencies.paths);
    this.#writer = new Writer({
      selfId: dependencies.selfId,
      generation,
      schema: this.#schema,
      trouble: this.#trouble,
      limits,
      turns,
      report,
      onCommitted: (position, changesets) => this.#committed(position, changesets),
      isMark: (entry) => this.#hashRounds.isMark(entry),
      onMark: (entry) => this.#hashRounds.met(entry),
      onDiverged: (error) => this.#rebuild.begin(error.message),
    });
    this.departure = new SqliteDeparture({
      clock,
      // Any other connection would parse the whole schema again after each migration.
      connection: () => this.#writer.generation.applyConnection,
      submit: (work) => this.#writer.submit(work),
    });
    this.#readers = new Readers({
      file: this.#writer.generation.paths.database,
      limits,
      clock,
      turns,
      position: () => this.#writer.position,
      refusal: () => this.#rebuild.unavailable,
    });
    this.#retention = new Retention(limits, {
      start: disk.start.index,
      last: disk.last.index,
      bytes: disk.bytes,
    });
    const group = () => this.#group;
    const shared = { group, clock, report, writer: this.#writer, peers: member?.peers ?? null };
    this.#rebuild = new Rebuild({ ...shared, logStart: () => disk.start.index });
    this.#hashRounds = new HashRounds({
      ...shared,
      selfId: dependencies.selfId,
      hasher: dependencies.stateHasher,
      everyMs: limits.stateHashEveryMs,
      onDiffers: (reason) => this.#differs(reason),
    });
    this.#transfers = new Transfers({
      ...shared,
      folder: dependencies.paths.folder,
      storeId: dependencies.storeId,
      disk,
      worker: dependencies.snapshotWorker,
      selfId: dependencies.selfId,
      transport: member?.transport ?? null,
      retention: this.#retention,
      readers: this.#readers,
      openGeneration,
      isRebuilding: () => this.#rebuild.reason !== null,
      onInstalled: () => {
        this.#rebuild.ended();
        this.#resume();
      },
    });
    this.#group = new Group({
      id: dependencies.selfId,
      disk,
      machine: this.#machine(),
      transport: member?.transport ?? null,
      clock,
      report,
      draw: dependencies.draw,
      timing: dependencies.timing,
      unappliedMax: limits.unappliedMax,
      snapshots: this.#transfers,
      nextTurn: () => turns.next(),
      facts: () => ({ schemaKnown: this.#schema.count, version }),
    });
    this.#writer.attach(this.#group);
    this.#archiver =
      dependencies.openArchiver?.({ position: () => this.#writer.position, origin: () => this.origin }) ??
      null;
    this.cluster = new GroupCluster({
      group: this.#group,
      selfId: dependencies.selfId,
      clusterId: dependencies.storeId,
      version,
      transport: member?.transport ?? null,
      clock,
      peers: member?.peers ?? null,
      position: () => this.#writer.position,
      unappliedMax: limits.unappliedMax,
      schemaVersion: () => this.#writer.schemaVersion,
      lastSnapshot: () => lastSnapshotOf(this.#transfers.newest),
      rebuilding: () => this.#rebuild.reason,
    });
    member?.peers?.answer(snapshotQuestion, (body, from) => this.#transfers.answerRequest(body, from));
  }

  /** When this resolves, a group of one accepts commands. */
  async start(): Promise<void> {
    this.#rebuild.resume(this.#dependencies.paths);
    await this.#group.lead();
    await this.#writer.idle();
    this.#transfers.tidy();
  }

  get origin(): Origin | null {
    const { generation } = this.#writer;
    if (this.#origin?.generation !== generation)
      this.#origin = { generation, value: readOrigin(generation.connection.database) };
    return this.#origin.value;
  }

  write<T>(work: (tx: WriteTransaction) => Promise<T>): Promise<Answer<T>> {
    return this.#writer.submit((tx) => {
      this.departure.demandOpen();
      return work(tx);
    });
  }

  async read<T>(work: (database: Database) => Promise<T>, options: ReadOptions = {}): Promise<Answer<T>> {
    if (options.strong !== true) return this.#readers.read(work, options);
    const confirmed = await confirmedPosition({
      group: this.#group,
      clock: this.#dependencies.clock,
      waitMsMax: this.#dependencies.limits.readWaitMsMax,
      isClosed: () => this.#closed !== null,
    });
    return this.#readers.read(work, { ...options, atLeast: Math.max(confirmed, options.atLeast ?? 0) });
  }

  async migrate(migrations: readonly Migration[]): Promise<void> {
    const { database } = this.#writer.generation.connection;
    this.#schema.tell(migrations.map(compileMigration), database, this.#dependencies.paths.folder);
    const there = this.#schema.waitUntil(() => this.#isSchemaThere());
    // Prevents an unhandled rejection in the meantime. The `await` on the last line still reports a failure.
    there.catch(() => undefined);
    await this.#group.join(() => this.#ticked());
    this.#writer.wake();
    await there;
  }

  onCommit(listener: (position: number) => void): () => void {
    // Wrapped, so that the same function can listen twice.
    return this.#listen((position) => listener(position));
  }

  onChange(listener: (changes: Changes) => void): () => void {
    return this.#listen((_position, changes) => listener(changes));
  }

  #listen(listener: CommitListener): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  async snapshotTo(file: string): Promise<{ readonly position: number; readonly bytes: number }> {
    const snapshot = takeSnapshot(
      this.#writer.generation.paths.database,
      file,
      this.#dependencies.snapshotWorker,
    );
    this.#snapshots.add(snapshot);
    try {
      return await snapshot;
    } finally {
      this.#snapshots.delete(snapshot);
    }
  }

  leaveNoTraceOf(deletedAt: number): void {
    requestCompaction(this.#dependencies.paths.folder, deletedAt);
  }

  status(): StoreStatus {
    return {
      engine: this.engine,
      position: this.#writer.position,
      queued: this.#writer.queued,
      readOnlyBecause: this.#trouble.reason ?? this.#writer.stalled ?? this.#whyUnled(),
      figures: figuresOf({
        writer: this.#writer,
        disk: this.#dependencies.disk,
        group: this.#group,
        transfers: this.#transfers,
        hashRounds: this.#hashRounds,
        isRebuilding: this.#rebuild.reason !== null,
        isArchiveFailing: (this.#archiver?.trouble ?? null) !== null,
        archiveBehindMs: this.#archiver?.behindMs ?? 0,
      }),
    };
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    const { disk, release } = this.#dependencies;
    await this.#writer.close();
    await this.#trouble.close();
    // Closing the links also stops snapshots that are being sent.
    await this.#group.close();
    await this.#transfers.close();
    await this.#hashRounds.close();
    await this.#writer.idle();
    // A leader that could not propose yet has not run its queue.
    this.#writer.rejectQueue(new Unavailable("the store is shutting down"));
    this.#schema.fail(new Unavailable("the store is shutting down"));
    await Promise.allSettled([...this.#snapshots]);
    this.#readers.close();
    await this.#archiver?.close();
    await this.#writer.generation.close();
    await disk.close();
    release();
  }

  #machine(): Machine {
    const writer = this.#writer;
    return {
      wake: () => {
        writer.wake();
        this.#schema.recheck();
      },
      get position() {
        return writer.position;
      },
      get configuration() {
        return writer.configuration;
      },
      install: (snapshot) => this.#transfers.install(snapshot),
      sendSnapshot: (offer) => this.#transfers.send(offer),
      diskFailed: (error) => this.#trouble.refuse("log", error),
      broken: (error) => this.#trouble.giveUp(error),
    };
  }

  /**
   * A group of one waits for its own migrations. A member of a larger group continues with the current schema if some
   * voter knows no newer one, because it will follow later. If all voters know it, the changes are already on their
   * way.
   */
  #isSchemaThere(): boolean {
    const { schemaVersion, position, isSchemaKnownToAll } = this.#writer;
    if (this.#schema.isComplete) return true;
    if (isSchemaKnownToAll || schemaVersion === 0) return false;
    return this.#group.leadership.leaderId !== null && position >= this.#group.commitIndex;
  }

  #refused(unavailable: Unavailable): void {
    this.#writer.rejectQueue(unavailable);
    if (!this.#group.isSoleVoter) this.#group.resign();
  }

  async #mend(): Promise<void> {
    await this.#group.mend();
    // Repairing the disk restarts the Raft driver, which must not become the leader with a bad copy of the data.
    if (this.#writer.stalled !== null) this.#group.resign();
    await this.#writer.catchUp();
    await this.#writer.generation.checkpointer.requireRoom();
  }

  #mended(): void {
    this.#resume();
    this.#writer.wake();
  }

  /** Allows this node to campaign again, unless something still prevents it. */
  #resume(): void {
    if (this.#trouble.reason === null && this.#writer.stalled === null) this.#group.resume();
  }

  #trim(reached: number): void {
    const { disk } = this.#dependencies;
    // A database that was just replaced may still report its position. The new one can be older, and needs the log from its own
    // position on.
    const durable = Math.min(reached, this.#writer.position);
    const { configuration, progress } = this.#group.status;
    this.#retention.reached(disk.last.index, this.#group.counts.savedBytes);
    if (configuration.members.length <= 1) {
      this.#trimThrough(durable);
      return;
    }
    const lagging = [...progress.values()]
      .filter(({ isActive }) => isActive)
      .map(({ matchIndex }) => matchIndex);
    this.#trimThrough(this.#retention.trimIndex(durable, lagging));
  }

  #trimThrough(index: number): void {
    this.#dependencies.disk.trimThrough(this.#archiver?.trimIndex(index) ?? index);
  }

  #ticked(): void {
    this.cluster.keep();
    this.#rebuild.tick();
    this.#hashRounds.tick();
    this.#schema.recheck();
  }

  #differs(reason: string): void {
    // A node that decides alone has no one to copy the data from.
    if (this.#group.isSoleVoter) this.#trouble.giveUp(new Error(reason));
    else this.#rebuild.begin(reason);
  }

  /** Why no one accepts commands right now, as far as this node knows, or null. */
  #whyUnled(): string | null {
    if (this.#group.leadership.leaderId !== null) return null;
    if (this.#group.status.configuration.members.length === 0)
      return "this node is waiting to join its cluster";
    return "the cluster has no leader right now";
  }

  #changesIn(changesets: readonly Uint8Array[] | undefined): Changes {
    try {
      return changesets === undefined ? null : changedRows(this.#writer.generation.connection, changesets);
    } catch (error) {
      this.#dependencies.report({
        level: "error",
        event: "changed-rows-unknown",
        message: `The rows of a commit couldn't be read: ${String(error)}`,
        facts: {},
      });
      return null;
    }
  }

  #committed(position: number, changesets?: readonly Uint8Array[]): void {
    const changes = this.#changesIn(changesets);
    this.#readers.changes.recordChanges(position, changes);
    this.#readers.committed(position);
    this.departure.committed(changesets);
    this.#archiver?.committed();
    for (const listener of [...this.#listeners]) {
      try {
        listener(position, changes);
      } catch (error) {
        this.#dependencies.report({
          level: "error",
          event: "commit-listener-failed",
          message: `A listener for commits failed: ${String(error)}`,
          facts: { position },
        });
      }
    }
  }
}

function lastSnapshotOf(snapshot: StoredSnapshot | null): ClusterView["lastSnapshot"] {
  return snapshot === null ? null : { index: snapshot.id.index, at: snapshot.takenAt, bytes: snapshot.bytes };
}
