/**
 * Who is next in a lane. Each course has a queue, and so has each person in it. The queue with the fewest running jobs
 * goes first, and equal ones take turns. Every look-up is one step in an index, however many jobs are waiting.
 */
import { mayTakePlace } from "#engines/fair-queue.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import type { EventLogTables, JobsTable } from "../events/event-log-tables.ts";
import { ownerOf } from "./job-queue.ts";

export interface FairOrderOptions {
  /** The kinds of jobs to choose from. */
  readonly names: readonly string[];
  /** The lane's running jobs, on all nodes. */
  readonly running: readonly JobsTable[];
  /** The queue that had the last turn. */
  readonly after: string;
  /** The free places of the lane on the node that asks. */
  readonly free: number;
  readonly limit: number;
  readonly now: number;
}

const dueJobs = (database: Database, now: number) =>
  tablesOf<EventLogTables>(database)
    .selectFrom("jobs")
    .where("state", "=", "waiting")
    .where("due_at", "<=", now);

const firstAfter = prepared<EventLogTables>()(
  (db, p: Parameter<{ name: string; after: string; now: number }>) =>
    dueJobs(db, p("now"))
      .select("queue")
      .where("name", "=", p("name"))
      .where("queue", ">", p("after"))
      .orderBy("queue")
      .limit(1),
);

const oldestIn = prepared<EventLogTables>()(
  (db, p: Parameter<{ name: string; queue: string; now: number; limit: number }>) =>
    dueJobs(db, p("now"))
      .selectAll()
      .where("name", "=", p("name"))
      .where("queue", "=", p("queue"))
      .orderBy("due_at")
      .limit(p("limit")),
);

/** Up to `limit` jobs that are due, in the order in which they should start. */
export async function nextJobs(database: Database, options: FairOrderOptions): Promise<JobsTable[]> {
  const { running, free, limit } = options;
  const chosen: JobsTable[] = [];
  const holders = running.map(ownerOf);
  if (limit === 0) return chosen;
  for await (const row of inOrder(database, options)) {
    const owner = ownerOf(row);
    const held = owner === null ? 0 : holders.filter((each) => each === owner).length;
    if (!mayTakePlace({ free: free - chosen.length, held })) continue;
    holders.push(owner);
    if (chosen.push(row) === limit) break;
  }
  return chosen;
}

/** The first jobs of each queue. It goes on to further queues when asked, because one person can have many. */
async function* inOrder(database: Database, options: FairOrderOptions): AsyncGenerator<JobsTable> {
  const { names, running, limit, now } = options;
  const busy = Map.groupBy(running, (row) => row.queue);
  // Enough queues to fill every free place from an idle one.
  for await (const queues of nextQueues(database, options, limit + busy.size)) {
    // How many jobs to read from each queue: an even share, plus one in case a batch's first job must wait. If short queues leave
    // places free, the worker asks again immediately.
    const share = Math.min(limit, Math.ceil((limit + running.length) / queues.length)) + 1;
    const candidates: { row: JobsTable; ahead: number }[] = [];
    for (const queue of queues) {
      const rows: JobsTable[] = [];
      for (const name of names) rows.push(...(await oldestIn(database, { name, queue, now, limit: share })));
      rows.sort((a, b) => a.due_at - b.due_at);
      candidates.push(...rows.map((row, index) => ({ row, ahead: (busy.get(queue)?.length ?? 0) + index })));
    }
    yield* candidates.sort((a, b) => a.ahead - b.ahead).map(({ row }) => row);
  }
}

/** The queues with due jobs, `count` at a time: those after the last turn, then those from the beginning. */
async function* nextQueues(
  database: Database,
  options: FairOrderOptions,
  count: number,
): AsyncGenerator<string[]> {
  const { names, now } = options;
  const seen = new Set<string>();
  const queues: string[] = [];
  for (let { after } = options; ;) {
    const firsts: (string | undefined)[] = [];
    for (const name of names) firsts.push((await firstAfter(database, { name, after, now }))[0]?.queue);
    const [next] = firsts.sort();
    if (next === undefined ? after === "" : seen.has(next)) break;
    after = next ?? "";
    if (next === undefined) continue;
    seen.add(next);
    if (queues.push(next) === count) yield queues.splice(0);
  }
  if (queues.length > 0) yield queues;
}
