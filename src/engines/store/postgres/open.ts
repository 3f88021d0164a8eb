/**
 * The store on PostgreSQL, for schools that have outgrown one machine. Commands run in parallel in serializable
 * transactions and run again if they conflict. Each read sees one snapshot. Nodes have no state.
 */

import type pg from "pg";
import type { Clock } from "#base/clock.ts";
import { Busy, OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import type { Changes } from "../changes.ts";
import { eventTable } from "../event-log.ts";
import type { Answer, Database, ReadOptions, Store, WriteOptions, WriteTransaction } from "../port.ts";
import { type ChangeBus, createAnnouncements } from "./announcements.ts";
import { ChangeLog } from "./change-log.ts";
import { ChangeSet, type IdColumns, readIdColumns } from "./changed-rows.ts";
import { openPool, sharedByCallers, withClient } from "./connections.ts";
import { createEventSequencer } from "./event-sequencer.ts";
import { hasCode, notPrimary, outageFacts, toStoreError } from "./failures.ts";
import { migrate } from "./migrate.ts";
import { clockWarnings, type PrimaryState, PrimaryWatch, pollMs } from "./primary-watch.ts";
import { leaveToPrimary, Replicas } from "./replicas.ts";
import { Retries } from "./retries.ts";
import { identifyServer, replayPosition } from "./server.ts";
import { sharingSnapshots } from "./shared-snapshots.ts";
import { Starvation } from "./starvation.ts";
import { readStatementMsMax, runCommand, runRead } from "./transactions.ts";

type LogLine = (fields: object, message: string) => void;

export interface PostgresStoreOptions {
  /** `postgres://user:password@host:port/database`, with parameters such as `sslmode` and `password_file`. */
  readonly url: string;
  /** Standbys of that database, for reads. */
  readonly replicaUrls?: readonly string[];
  /** The message bus between nodes. Without one, other nodes only find out that something has changed, not what. */
  readonly bus?: ChangeBus | null;
  readonly clock: Clock;
  readonly log: { readonly error: LogLine; readonly warn?: LogLine };
  /** Maximum number of connections for commands. Default 8. */
  readonly writersMax?: number;
  /** Maximum number of connections for reads, to each server. Default 16. */
  readonly readersMax?: number;
  /** Maximum number of commands that run or wait, and the same for reads. More are refused. Default 4096. */
  readonly queueMax?: number;
  /** The database stops a statement of a read after this time. Default 20 seconds. */
  readonly statementMsMax?: number;
}

const connectMsMax = 10_000;
/** A command's answer waits this long for its events to reach the event log. They are safe either way. */
const eventsWaitMsMax = 1_000;

/** Connects to the database and checks that it answers. Call `migrate` before you write. */
export async function openPostgresStore(options: PostgresStoreOptions): Promise<Store> {
  const { url, clock, log, bus = null, queueMax = 4_096, readersMax = 16 } = options;
  const { statementMsMax = readStatementMsMax } = options;
  const answerMsMax = statementMsMax + 5_000;
  let closing: Promise<void> | null = null;
  const changeLog = new ChangeLog(clock);
  const onIdleError = (err: unknown): void => {
    changeLog.forget();
    if (closing === null) log.warn?.({ err }, "an idle connection to the database was interrupted");
  };
  const readers = openPool({ url, max: readersMax, connectMsMax, answerMsMax, onIdleError });
  const identify = () => withClient(readers, (client) => identifyServer(client, clock.now()));
  let server = await identify().catch(async (cause: unknown) => {
    await readers.end();
    throw cannotOpen(cause);
  });
  const writers = openPool({ url, max: options.writersMax ?? 8, connectMsMax, answerMsMax, onIdleError });
  const waiting = { waitingMax: queueMax, waitMsMax: connectMsMax };
  const [withReader, withWriter] = [sharedByCallers(readers, waiting), sharedByCallers(writers, waiting)];
  /** A separate pool, so that the event sequencer and the primary watch don't wait behind requests. */
  const upkeep = openPool({ url, max: 2, connectMsMax, answerMsMax: connectMsMax, onIdleError });
  const urls = options.replicaUrls ?? [];
  const replicas = new Replicas({ urls, readersMax, answerMsMax, clock, primary: () => server });
  const watch = new PrimaryWatch(upkeep, clock);
  const retries = new Retries();
  const starvation = new Starvation(readers);
  const commitListeners = new Set<(position: number) => void>();
  const changeListeners = new Set<(changes: Changes) => void>();
  const underWay = new Set<Promise<unknown>>();
  const counts = { writes: 0, reads: 0 };
  /** What commands changed that may or may not be committed. It's announced once the primary answers again. */
  let inDoubt = new ChangeSet();
  let idColumns: IdColumns | null = null;
  let applied: ReadonlySet<string> | undefined;
  let primary: PrimaryState | null = null;
  let position = 0;
  let outage: string | null = null;
  let readOnlyBecause: string | null = null;
  let loggedWarnings: readonly string[] = [];
  let cancelPoll = (): void => {};

  function tell<Value>(listeners: ReadonlySet<(value: Value) => void>, value: Value): void {
    for (const listener of listeners) {
      try {
        listener(value);
      } catch (error) {
        log.error({ err: error }, "a listener to commits failed");
      }
    }
  }

  const announcements = createAnnouncements({
    bus,
    clock,
    listener: (changes) => tell(changeListeners, changes),
  });
  const sequencer = createEventSequencer({
    pool: upkeep,
    isSharded: () => primary?.isEventLogSharded === 1,
    onEvents: () => announcements.announce([eventTable]),
    onError(err) {
      // Outages aren't logged here, because the primary watch reports them.
      if (!(toStoreError(err) instanceof Unavailable))
        log.error({ err }, "events couldn't be added to the event log");
    },
  });

  /** Makes `close` wait for `running`. */
  function tracked<T>(running: Promise<T>): Promise<T> {
    underWay.add(running);
    return running.finally(() => underWay.delete(running));
  }

  /** Counts the call toward its limit. */
  async function counted<T>(kind: "writes" | "reads", run: () => Promise<T>): Promise<T> {
    if (closing !== null) throw new Unavailable("The store is closing.");
    if (counts[kind] >= queueMax) throw new Busy("Too many requests are waiting for the database.");
    counts[kind] += 1;
    try {
      return await tracked(run());
    } finally {
      counts[kind] -= 1;
    }
  }

  async function write<T>(
    work: (tx: WriteTransaction) => Promise<T>,
    { queue = null }: WriteOptions,
  ): Promise<Answer<T>> {
    let changed = new ChangeSet();
    const attempt = async (client: pg.PoolClient) => {
      changed = new ChangeSet();
      idColumns ??= await readIdColumns(client);
      return runCommand(client, work, {
        migrations: applied,
        idColumns,
        changed,
        queue,
        position: server.sql.position,
      });
    };
    const outcome = await starvation
      .watch((onAttempt) =>
        retries.run(() => {
          onAttempt();
          return withWriter(attempt);
        }),
      )
      .catch((error: unknown) => {
        if (error instanceof OutcomeUnknown) inDoubt.add(changed.changes);
        if (error instanceof Unavailable && hasCode(error, /^(53100|25006)$/))
          readOnlyBecause = error.message;
        throw error;
      });
    const { changes } = changed;
    if (changes?.length !== 0) readOnlyBecause = null;
    position = Math.max(position, outcome.position);
    announcements.announce(changes);
    tell(commitListeners, position);
    void tracked(changeLog.trim(upkeep)).catch((err: unknown) =>
      log.warn?.({ err: toStoreError(err) }, "old changes couldn't be deleted"),
    );
    if (outcome.hasEvents)
      await new Promise<void>((resolve) => {
        const cancel = clock.after(eventsWaitMsMax, resolve);
        void sequencer.run().then(cancel).then(resolve);
      });
    return { value: outcome.value, position: outcome.position };
  }

  const snapshot = () => ({ migrations: applied, eventLogEnd: server.sql.eventLogEnd, statementMsMax });
  const readStamped = sharingSnapshots((work) => readPrimary(work, changeLog));
  const readStampedOnReplica = sharingSnapshots(
    async (work, atLeast) =>
      (await readReplica(work, atLeast, changeLog)) ??
      Promise.reject(new Unavailable("No replica can answer.")),
  );

  async function read<T>(
    work: (database: Database) => Promise<T>,
    { atLeast = 0, strong = false, mayUseReplica = false, wantsStamp = false }: ReadOptions,
  ): Promise<Answer<T>> {
    if (mayUseReplica && !strong && urls.length > 0) {
      const answer = await (wantsStamp
        ? readStampedOnReplica(work, atLeast).catch(leaveToPrimary)
        : readReplica(work, atLeast));
      if (answer !== null) return answer;
    }
    // The primary has everything there is. A higher position is from before a failover, and would never be reached.
    return wantsStamp ? readStamped(work, atLeast) : readPrimary(work);
  }

  function readReplica<T>(work: (database: Database) => Promise<T>, atLeast: number, stamps?: ChangeLog) {
    // Replicas need a recent snapshot of the primary for their stamps. If taking one fails, their reads just can't use the cache.
    if (stamps?.takeTurnToSample()) void tracked(readPrimary(async () => null, stamps)).catch(() => {});
    return replicas.read(
      (client, name, replayed) =>
        runRead(client, work, {
          ...snapshot(),
          position: replayPosition,
          stamping: stamps?.onReplica(name, replayed),
        }),
      atLeast,
    );
  }

  async function readPrimary<T>(
    work: (database: Database) => Promise<T>,
    stamps?: ChangeLog,
  ): Promise<Answer<T>> {
    const began = clock.monotonic();
    const onPrimary = async (client: pg.PoolClient) => {
      const answer = await runRead(client, work, {
        ...snapshot(),
        position: server.sql.position,
        stamping: stamps?.stamp,
      });
      if (answer !== null) return answer;
      // The server has become a standby, which doesn't say which transactions are running, so the change log has to start over.
      changeLog.forget();
      throw notPrimary();
    };
    const answer = await retries.run(() => withReader(onPrimary));
    position = Math.max(position, answer.position);
    replicas.notePrimary(answer.position, began);
    return answer;
  }

  async function look(): Promise<void> {
    await watch.reportUnannounced(announcements.takeUnannounced());
    const [before, began] = [primary, clock.monotonic()];
    primary = await watch.look(server.sql);
    const isFailover = before !== null && before.history !== primary.history;
    const hasNewSchema = before !== null && before.migrations !== primary.migrations;
    position = isFailover ? primary.position : Math.max(position, primary.position);
    replicas.notePrimary(primary.position, began);
    if (hasNewSchema) idColumns = null;
    if (isFailover || hasNewSchema || primary.hasUnannounced) announcements.missed();
    announcements.announce(inDoubt.changes);
    inDoubt = new ChangeSet();
    if (primary.position !== before?.position) tell(commitListeners, position);
    if (primary.hasPendingEvents === 1) await sequencer.run();
  }

  async function poll(): Promise<void> {
    try {
      await look();
      if (outage !== null) log.warn?.({}, "the database can be reached again");
      outage = null;
      if (closing === null) void tracked(replicas.check());
    } catch (err) {
      const failure = toStoreError(err);
      changeLog.forget();
      // Once for each outage, not twice a second for an hour.
      if (outage === null && closing === null)
        log.error({ err, ...outageFacts(url) }, "the database can't be reached");
      outage =
        failure instanceof Unavailable ? failure.message : "The database can't be read. See Lyceum's log.";
    }
    const current = [
      replicas.warnings(),
      announcements.warnings(),
      clockWarnings(primary?.clockAheadMs ?? 0),
    ].flat();
    for (const warning of current) if (!loggedWarnings.includes(warning)) log.warn?.({}, warning);
    loggedWarnings = current;
    pollLater();
  }

  function pollLater(): void {
    cancelPoll();
    if (closing === null) cancelPoll = clock.after(pollMs, () => void tracked(poll()));
  }

  return {
    engine: "postgres",
    cluster: null,
    get origin() {
      return server.origin;
    },
    get history() {
      return primary?.history ?? server.history;
    },
    giveWay: () => starvation.giveWay(),
    write: (work, wanted = {}) => counted("writes", () => write(work, wanted)),
    read: (work, wanted = {}) =>
      counted("reads", () =>
        read(work, wanted).catch((error: unknown) => Promise.reject(toStoreError(error))),
      ),
    async migrate(migrations) {
      // Without a time limit, because a migration may take long.
      const pool = openPool({ url, max: 1, connectMsMax, onIdleError });
      await withClient(pool, (client) => migrate({ client, migrations, clock })).finally(() => pool.end());
      applied = new Set(migrations.map(({ name }) => name));
      server = await identify();
      idColumns = null;
      await look();
      pollLater();
    },
    onCommit(listener) {
      commitListeners.add(listener);
      return () => commitListeners.delete(listener);
    },
    onChange(listener) {
      changeListeners.add(listener);
      return () => changeListeners.delete(listener);
    },
    // PostgreSQL frees and rewrites its files by its own rules (VACUUM, the write-ahead log, backups).
    leaveNoTraceOf() {},
    async snapshotTo() {
      throw new Error(
        "PostgreSQL has its own tools for backups. Use pg_dump, or continuous archiving to restore " +
          "to any moment, and copy the files too.",
      );
    },
    status: () => ({
      engine: "postgres",
      position,
      queued: writers.waitingCount,
      readOnlyBecause: outage ?? readOnlyBecause,
      // Only the replicas' warnings are needed, because the cluster page has its own checks of the bus and the clocks.
      warnings: replicas.warnings(),
      figures: {
        writers_open: writers.totalCount,
        readers_open: readers.totalCount,
        reads_queued: readers.waitingCount,
        conflicts_total: retries.conflicts,
        full_refreshes_total: announcements.refreshes(),
        replicas_in_use: replicas.inUse(),
        replica_reads_total: replicas.reads,
        clock_ahead_ms: primary?.clockAheadMs ?? 0,
      },
    }),
    close() {
      closing ??= (async () => {
        cancelPoll();
        await Promise.allSettled(underWay);
        await sequencer.idle();
        announcements.close();
        // If this fails, pages on other nodes catch up at their next regular check.
        await watch.reportUnannounced(announcements.takeUnannounced()).catch(() => {});
        await Promise.all([writers.end(), readers.end(), upkeep.end(), replicas.close()]);
      })();
      return closing;
    },
  };
}

function cannotOpen(error: unknown): Unavailable {
  const cause = error instanceof Unavailable ? error.cause : error;
  const reason = cause instanceof Error && cause.message !== "" ? ` (${cause.message})` : "";
  return new Unavailable(`Can't open the PostgreSQL database in LYCEUM_DATABASE_URL${reason}.`, { cause });
}
