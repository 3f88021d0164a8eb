/** Stores and reads regrade requests, for every kind of work. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { fromHundredths } from "#shared/grade-totals/points.ts";
import { nextVersion } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { AnswerPlace } from "../answer-scores.ts";
import type { Recording } from "../history.ts";
import type { GradingTables, RegradeRequestRow } from "../tables.ts";
import type { RegradeThread } from "./schema.ts";

const tables = (database: Database) => tablesOf<GradingTables>(database);

/** The requests about a submission, an attempt or a paper, or only those of one student or for one question. */
type About = Pick<RegradeRequestRow, "work_id"> & Partial<Pick<RegradeRequestRow, "student_id" | "part_id">>;

/** A query for regrade requests, for lists that filter or page them. */
export const selectRequests = (database: Database) => tables(database).selectFrom("part_regrade_requests");

/** The requests about a piece of work, newest first. */
export function requestsAbout(database: Database, about: About): Promise<RegradeRequestRow[]> {
  return selectRequests(database)
    .selectAll()
    .where(({ and }) => and(about))
    .orderBy("id", "desc")
    .execute();
}

/** The unanswered requests of these activities, oldest first. */
export function unansweredRequests(
  database: Database,
  activityIds: readonly string[],
): Promise<RegradeRequestRow[]> {
  return selectRequests(database)
    .selectAll()
    .where("activity_id", "in", activityIds)
    .where("state", "=", "open")
    .orderBy("id")
    .execute();
}

/** Converts a request to the form in which each kind of activity returns it from `openRegradeRequests`. `path` is the page where it's answered. */
export function queuedRequest(row: RegradeRequestRow, path: string) {
  return { activityId: row.activity_id, studentId: row.student_id, openedAt: row.opened_at, path };
}

/** Stores a new request. Ask `mayRequestRegrade` first. */
export async function openRequest(
  { tx, now, newId }: Recording,
  request: AnswerPlace &
    Pick<RegradeRequestRow, "target_id" | "released_at" | "points_hundredths" | "reason">,
): Promise<RegradeRequestRow> {
  const row: RegradeRequestRow = {
    ...request,
    id: newId(),
    state: "open",
    outcome: null,
    answer: "",
    opened_at: now,
    answered_by: null,
    answered_at: null,
    reopened: false,
    ...nextVersion({ version: 0 }, request.student_id, now),
  };
  await tables(tx).insertInto("part_regrade_requests").values(row).execute();
  return row;
}

/** Gives the requests about one submission to another, when the two are merged. */
export async function moveRequests(tx: Database, fromId: string, toId: string): Promise<void> {
  await tables(tx)
    .updateTable("part_regrade_requests")
    .set({ work_id: toId, target_id: toId })
    .where("work_id", "=", fromId)
    .execute();
}

/** Deletes the requests about a piece of work. */
export async function dropRequests(tx: Database, about: About): Promise<void> {
  await tables(tx)
    .deleteFrom("part_regrade_requests")
    .where(({ and }) => and(about))
    .execute();
}

/** Loads who answered these requests, and returns each one for the API. */
export async function threadReader(
  database: Database,
  rows: readonly RegradeRequestRow[],
): Promise<(row: RegradeRequestRow) => RegradeThread> {
  const people = await peopleByIds(
    database,
    rows.flatMap((row) => row.answered_by ?? []),
  );
  return (row) => ({
    regradeRequestId: row.id,
    state: row.state,
    points: fromHundredths(row.points_hundredths),
    reason: row.reason,
    openedAt: row.opened_at,
    outcome: row.outcome,
    answer: row.answer,
    answeredBy:
      row.answered_by === null
        ? null
        : { personId: row.answered_by, name: people.get(row.answered_by)?.name ?? "" },
    answeredAt: row.answered_at,
    isReopened: row.reopened,
    version: row.version,
  });
}
