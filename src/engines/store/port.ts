/**
 * The store, as everything above it sees it. Commands run one at a time in a transaction and are answered once they are
 * durable. Reads see one committed snapshot. Only the composition root knows which engine it is: SQLite on one node,
 * SQLite on several nodes with Raft, or PostgreSQL.
 */

import type { CompiledQuery, Kysely, QueryResult, SchemaModule } from "kysely";
import type { SnapshotStamp } from "./change-history.ts";
import type { Changes } from "./changes.ts";
import type { UnorderedEvent } from "./event-log.ts";
import type { Departure } from "./move/departure.ts";
import type { Cluster } from "./replica/cluster.ts";

export const runCompiled = Symbol("runCompiled");
export const eventLogCompleteTo = Symbol("eventLogCompleteTo");
export const appliedMigrations = Symbol("appliedMigrations");
export const isSnapshot = Symbol("isSnapshot");
export const snapshotStamp = Symbol("snapshotStamp");
export const sharedLoad = Symbol("sharedLoad");

/** A handle on some tables of the store. `tablesOf` gives it the types of the caller's tables. */
export interface Database {
  readonly isTransaction: boolean;
  /** A faster way to run a compiled query, if the engine has one. */
  readonly [runCompiled]?: <Row>(query: CompiledQuery<Row>) => Promise<QueryResult<Row>>;
  /** Set if the event log is sharded. Later positions must not be read yet, because some may be missing. */
  readonly [eventLogCompleteTo]?: number | undefined;
  /** The names of the migrations that have run. Set if the engine knows them without a query. */
  readonly [appliedMigrations]?: ReadonlySet<string> | undefined;
  /** Set for a read: the same query always returns the same rows. */
  readonly [isSnapshot]?: true | undefined;
  /** Set for a read that asked for it, if the store can tell how this snapshot differs from others. */
  readonly [snapshotStamp]?: SnapshotStamp | undefined;
  /** Set by the read cache. Returns what `load` gave another read under the same key, if its rows are still the same. */
  readonly [sharedLoad]?: <Result>(
    key: string,
    load: (database: Database) => Promise<Result>,
  ) => Promise<Result>;
}

/**
 * Gives `database` the types of `Tables`. This is the only cast between the store, which knows no tables, and a slice,
 * which knows its own.
 */
export function tablesOf<Tables>(database: Database): Kysely<Tables> {
  return database as unknown as Kysely<Tables>;
}

/** What a command uses. Valid only until its work has returned. */
export interface WriteTransaction {
  readonly database: Database;
  /**
   * Runs `work` in its own savepoint. If it throws, everything that it wrote is undone and the error goes to the
   * caller, whose other writes stay.
   */
  attempt<T>(work: () => Promise<T>): Promise<T>;
  /**
   * Adds events to the event log, in this order. A reader that has seen position n never sees a smaller one appear, and
   * a command's events come after those of every command whose changes it could see. PostgreSQL gives them their
   * positions just after the commit.
   */
  appendEvents(events: readonly UnorderedEvent[]): Promise<void>;
}

export interface ReadOptions {
  /** The snapshot must include this position. The read waits for it, up to a limit, then is `unavailable`. */
  readonly atLeast?: number;
  /** The snapshot must include everything that was acknowledged anywhere before this read began. */
  readonly strong?: boolean;
  /** A read replica of PostgreSQL may answer, with data that is up to two seconds old. `work` may then run twice. */
  readonly mayUseReplica?: boolean;
  /** Asks for a `snapshotStamp`. */
  readonly wantsStamp?: boolean;
}

export interface WriteOptions {
  /** Where commands run in parallel, those with the same name here run one after the other, on all nodes. */
  readonly queue?: string | null;
}

export interface Answer<T> {
  readonly value: T;
  /** The position of this answer. If a client sends it back, it never gets an older read. */
  readonly position: number;
}

/** A schema change, named `<slice>/<number>-<what>`. Runs once, in the order of the list, alone in its batch. */
export interface Migration {
  readonly name: string;
  /**
   * The statements, built with Kysely's schema builder, and the same for every engine (`text`, `integer` for whole
   * numbers of up to 53 bits, `real`, `blob`). The engine makes tables STRICT and integers wide.
   */
  readonly up: (schema: SchemaModule) => readonly { compile(): CompiledQuery }[];
  /**
   * Tables whose rows grow soon after they are added. PostgreSQL then fills their pages only half, so that an update stays
   * on its page. Otherwise it changes every index, and conflicts with commands that read the rows next to it.
   */
  readonly leavesRoomIn?: readonly string[];
}

export interface StoreStatus {
  readonly engine: "sqlite" | "postgres";
  readonly position: number;
  /** Commands that wait to run. */
  readonly queued: number;
  /** Why commands are refused right now, such as a full disk. Null if they are accepted. */
  readonly readOnlyBecause: string | null;
  /** What an admin should fix although the store works, such as a read replica that is behind. Only PostgreSQL has any. */
  readonly warnings?: readonly string[];
  /** Figures for the metrics page, by name. The unit comes last (`log_bytes`, `wal_bytes`). */
  readonly figures: Readonly<Record<string, number>>;
}

export interface Store {
  readonly engine: "sqlite" | "postgres";
  /** The group of nodes that keeps this store. Null if the engine has no group of ours. */
  readonly cluster: Cluster | null;
  /**
   * Which history positions belong to, in at least eight hexadecimal digits. It is the same on every node of a school,
   * and different in a restored copy.
   */
  readonly history: string;
  /** Set if the store was restored from a backup. */
  readonly origin: {
    /** Milliseconds UTC. */
    readonly restoredAt: number;
    /** Identifies the copy on engines where a failover changes `history` too. */
    readonly copyId?: string;
  } | null;
  /**
   * Runs `work` as one command. Resolves when it is durable. If `work` throws, everything it wrote is undone and this
   * rejects with its error. `work` may run twice (PostgreSQL retries conflicts), may only await the transaction, and
   * must not catch database errors. Rejects with `Unavailable` if the queue or the disk is full, with `NotLeader` if
   * another node runs commands, and with `OutcomeUnknown` if the leader or the database was lost on the way.
   */
  write<T>(work: (tx: WriteTransaction) => Promise<T>, options?: WriteOptions): Promise<Answer<T>>;
  /**
   * Where commands run in parallel, call it before each of a person's. If they are sending very many, it waits up to 3 seconds
   * while another command keeps losing conflicts.
   */
  giveWay?(): Promise<void>;
  /** Runs `work` on one snapshot of committed data. `work` may only await `database`. */
  read<T>(work: (database: Database) => Promise<T>, options?: ReadOptions): Promise<Answer<T>>;
  /** Updates the schema to `migrations`. Refuses a data folder with a migration that is not in the list. */
  migrate(migrations: readonly Migration[]): Promise<void>;
  /** Calls `listener` with the new position after each commit, never inside the transaction. */
  onCommit(listener: (position: number) => void): () => void;
  /** Calls `listener` with what commits on any node have touched, once reads on this node can see it. */
  onChange(listener: (changes: Changes) => void): () => void;
  /** Writes a consistent copy of the whole database to `file`, while commands continue. */
  snapshotTo(file: string): Promise<{ readonly position: number; readonly bytes: number }>;
  /**
   * Rows were deleted at `deletedAt` (milliseconds UTC), and nothing of them may remain in this node's files. Our own
   * engines do this at the next start. For others, the admin has to.
   */
  leaveNoTraceOf(deletedAt: number): void;
  /** Only on SQLite, where the process that writes has to take part in a move. */
  readonly departure?: Departure;
  status(): StoreStatus;
  /** Finishes running work, then releases every file and connection. */
  close(): Promise<void>;
}
