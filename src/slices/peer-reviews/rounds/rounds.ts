/** Loads rounds together with their assignments. */

import { dayMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { activitySubject, withActivities } from "#slices/activities/api.ts";
import { type ReviewedAssignment, reviewedAssignments } from "#slices/assignments/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import type { Round } from "../schema.ts";
import type { ReviewsTables, RoundsTable } from "../tables.ts";

export type LoadedRound = RoundsTable & { readonly assignment: ReviewedAssignment };

/** The rounds with one of these values, even if they're turned off. */
export async function roundsWith(
  database: Database,
  column: "id" | "course_id" | "assignment_id",
  values: readonly string[],
): Promise<LoadedRound[]> {
  if (values.length === 0) return [];
  const own = await tablesOf<ReviewsTables>(database)
    .selectFrom("review_rounds")
    .selectAll()
    .where(column, "in", values)
    .orderBy("id")
    .execute();
  const rows = await withActivities(database, own);
  const assignments = await reviewedAssignments(
    database,
    rows.map((row) => row.assignment_id),
  );
  return rows.flatMap((row) => {
    const assignment = assignments.get(row.assignment_id);
    return assignment === undefined ? [] : [{ ...row, assignment }];
  });
}

/** A round that a policy has found, with its assignment. */
export async function loadRound(database: Database, row: RoundsTable): Promise<LoadedRound> {
  const assignment = (await reviewedAssignments(database, [row.assignment_id])).get(row.assignment_id);
  if (assignment === undefined) throw refusalOfDecision(denyNotFound("assignment"));
  return { ...row, assignment };
}

/** Whether students can take part now. */
export function isRunning({ published, assignment }: LoadedRound): boolean {
  return published && assignment.isVisible;
}

/** The due date of reviews that were assigned at this time. */
export function dueAfter({ due_after_ms }: ActivityRow, assignedAt: number): number {
  return assignedAt + (due_after_ms ?? 0);
}

/** The round as the API returns it. */
export function toRound(
  row: RoundsTable,
  { allows_revision }: Pick<ReviewedAssignment["row"], "allows_revision">,
): Round {
  return {
    roundId: row.id,
    assignmentId: row.assignment_id,
    title: row.title,
    enabled: row.published,
    reviewsEach: row.reviews_each,
    days: dueAfter(row, 0) / dayMs,
    anonymous: row.anonymous,
    allowsRevision: allows_revision === true,
    points: fromHundredths(row.points_max_hundredths),
    version: row.version,
  };
}

export const roundSubject = activitySubject(
  "review_round",
  ({ courseId, id }) => `/courses/${courseId}/peer-review/${id}`,
);
