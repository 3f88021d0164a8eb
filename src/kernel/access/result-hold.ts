/**
 * Keeps results and solutions hidden while a submission or answer that arrived in time is still waiting. Otherwise a script could
 * read the solution, make its own wrong answer fail, such as by signing out, and so keep an earlier one.
 *
 * Results always wait a minute after a deadline, which is nearly always enough. While work waits for long, its node keeps writing
 * holds to the store (`run/waiting-work.ts`). Every node sees them, and each expires by itself, also if its node dies.
 */
import { minuteMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { integer } from "../declare/column.ts";
import { prepared } from "../declare/prepared.ts";
import { declareTables, type RowsOf, table } from "../declare/table.ts";

export const resultHoldTables = declareTables({
  /** Work that arrived from `arrived_from` on can still be saved before `expires_at`. Both are milliseconds UTC. */
  kernel_result_holds: table({
    columns: { arrived_from: integer, expires_at: integer },
    key: ["arrived_from", "expires_at"],
    personal: [],
  }),
});

type Tables = RowsOf<typeof resultHoldTables>;

/** How long results and solutions stay hidden after a deadline, unless there is a hold. */
export const afterClosingMs = minuteMs;
/** Results stay hidden this much longer than work can be saved, for commits that are under way and for nodes that are behind. */
const marginMs = 10_000;
/** How long work can wait without a new hold. */
const waitMsMax = afterClosingMs - marginMs;

const allHolds = prepared<Tables>()((db) => db.selectFrom("kernel_result_holds").selectAll());

/** Turns a deadline into the time from which its results and solutions may be shown. Both are milliseconds UTC. */
export type AfterClosing = (deadline: number) => number;

/** Everything that shows results or solutions after a deadline asks here. */
export async function loadAfterClosing(database: Database): Promise<AfterClosing> {
  const holds = await allHolds(database, {});
  return (deadline) =>
    holds.reduce(
      (at, hold) => (deadline >= hold.arrived_from ? Math.max(at, hold.expires_at + marginMs) : at),
      deadline + afterClosingMs,
    );
}

/**
 * The time that counts for work that arrived at `receivedAt` and is saved `now`. It's only later than `receivedAt` after an outage
 * in which no hold could be written, because the results of earlier deadlines may then have been shown.
 */
export async function countsAfterWaiting(
  database: Database,
  receivedAt: number,
  now: number,
): Promise<number> {
  if (now - receivedAt <= waitMsMax) return receivedAt;
  const running = (await allHolds(database, {})).filter((hold) => now < hold.expires_at);
  return Math.max(receivedAt, Math.min(now - waitMsMax, ...running.map((hold) => hold.arrived_from)));
}

/** Writes a hold for work that arrived from `oldest` on. It never hides results again that may have been shown. */
export async function holdResults(database: Database, oldest: number, now: number): Promise<void> {
  const db = tablesOf<Tables>(database);
  await db
    .insertInto("kernel_result_holds")
    .values({ arrived_from: await countsAfterWaiting(database, oldest, now), expires_at: now + waitMsMax })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  await db
    .deleteFrom("kernel_result_holds")
    .where("expires_at", "<", now - marginMs)
    .execute();
}
