/** Loads rounds together with their assignments. */
import { dayMs } from "#base/time-units.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import {
  assignmentsSeenBy,
  fromHundredths,
  type ReviewedAssignment,
  reviewedAssignments,
} from "#slices/assignments/api.ts";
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
  const rows = await tablesOf<ReviewsTables>(database)
    .selectFrom("review_rounds")
    .selectAll()
    .where(column, "in", values)
    .orderBy("id")
    .execute();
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
export function isRunning({ enabled, assignment }: LoadedRound): boolean {
  return enabled && assignment.isVisible;
}

/** The due date of reviews that were assigned at this time. */
export function dueAfter({ days }: Pick<RoundsTable, "days">, assignedAt: number): number {
  return assignedAt + days * dayMs;
}

/** The round as the API returns it. */
export function toRound(row: RoundsTable): Round {
  return {
    roundId: row.id,
    assignmentId: row.assignment_id,
    title: row.title,
    enabled: row.enabled,
    reviewsEach: row.reviews_each,
    days: row.days,
    anonymous: row.anonymous,
    points: fromHundredths(row.points_hundredths),
    version: row.version,
  };
}

export const roundSubject: Subject = {
  kind: "review_round",
  keepsTitle: true,
  path: ({ courseId, id }) => `/courses/${courseId}/peer-review/${id}`,
  async seenBy({ database, actor, now }, ids) {
    const rounds = (await roundsWith(database, "id", ids)).filter(({ enabled }) => enabled);
    const assignmentIds = rounds.map((round) => round.assignment_id);
    const seen = await assignmentsSeenBy(database, actor, { assignmentIds, now });
    return new Map(
      rounds.filter((round) => seen.has(round.assignment_id)).map(({ id, title }) => [id, { title }]),
    );
  },
};

export const roundNames: ThingKind = {
  kind: roundSubject.kind,
  named: async (database, ids) =>
    new Map(
      (await roundsWith(database, "id", ids)).map(({ id, title, course_id }) => [
        id,
        { title, courseId: course_id },
      ]),
    ),
};
