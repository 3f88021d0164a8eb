/** What is left to do in courses: submissions to grade, grades to release, and grades that someone hasn't seen yet. */

import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import {
  type GraderQuestion,
  gradeKey,
  type NewGrade,
  type NewGradesQuestion,
  type WaitingWork,
} from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { isAmong } from "#slices/courses/api.ts";
import { hiddenActivities } from "#slices/materials/api.ts";
import { workThatCounts } from "../submissions/belonging.ts";
import type { AssignmentsTables } from "../tables.ts";
import { pseudonymKeys } from "./pseudonyms.ts";

/** The assignments with something to do, longest waiting first. */
export async function waitingWork(
  database: Database,
  { taught, managed, among, limit }: GraderQuestion,
): Promise<WaitingWork[]> {
  const db = tablesOf<AssignmentsTables>(database);
  const rows = await db
    .selectFrom("assignments")
    .innerJoin("submissions", "submissions.assignment_id", "assignments.id")
    .leftJoin("grades", (join) =>
      join
        .onRef("grades.submission_id", "=", "submissions.id")
        .onRef("grades.student_id", "=", "submissions.student_id")
        .onRef("grades.attempt", "=", "submissions.attempt")
        // So that grades in other courses don't repeat the read.
        .on("grades.course_id", "in", taught),
    )
    .select((each) => [
      "assignments.id as id",
      "assignments.course_id as courseId",
      "assignments.title as title",
      each.fn.countAll<number>().as("all"),
      each.fn.count<number>("grades.attempt").as("toRelease"),
      each.fn.min<number>("submissions.updated_at").as("waitingSince"),
    ])
    .where("assignments.course_id", "in", taught)
    .where("assignments.published", "=", true)
    .where("submissions.withdrawn_at", "is", null)
    .where(isAmong("submissions.student_id", among))
    .where("grades.released_at", "is", null)
    .where((each) =>
      each.or([
        each("grades.attempt", "is", null),
        ...(managed.length === 0 ? [] : [each("assignments.course_id", "in", managed)]),
      ]),
    )
    .groupBy(["assignments.id", "assignments.course_id", "assignments.title"])
    .execute();
  const hidden = await pseudonymKeys(
    db,
    rows.map(({ id }) => id),
  );
  const firstDays = await firstDaysOf(db, [...hidden.keys()]);
  return rows
    .map(({ all, toRelease, waitingSince, ...row }) => ({
      ...row,
      toGrade: Number(all) - Number(toRelease),
      toRelease: Number(toRelease),
      waitingSince: firstDays.get(row.id) ?? Number(waitingSince),
    }))
    .sort((one, other) => one.waitingSince - other.waitingSince)
    .slice(0, limit);
}

/**
 * The day (UTC) of the first submission to each assignment, which is since when anonymous work waits. The time of the
 * oldest ungraded one would change with each grade, and so tell when that work came in.
 */
async function firstDaysOf(
  db: Kysely<AssignmentsTables>,
  assignmentIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  if (assignmentIds.length === 0) return new Map();
  const rows = await db
    .selectFrom("submissions")
    .innerJoin("submission_attempts", "submission_attempts.submission_id", "submissions.id")
    .select((each) => ["assignment_id", each.fn.min<number>("received_at").as("at")])
    .where("assignment_id", "in", assignmentIds)
    .groupBy("assignment_id")
    .execute();
  return new Map(rows.map(({ assignment_id, at }) => [assignment_id, Math.floor(at / dayMs) * dayMs]));
}

/** The person's grades released after `since` in these courses, latest first. */
export async function gradesReleasedSince(
  database: Database,
  { personId, courseIds, since, limit }: NewGradesQuestion,
): Promise<NewGrade[]> {
  const db = tablesOf<AssignmentsTables>(database);
  const inHiddenModules = [...(await hiddenActivities(db, courseIds)).keys()];
  const rows = await db
    .selectFrom("grades")
    .innerJoin("assignments", "assignments.id", "grades.assignment_id")
    .select([
      "assignments.id as assignmentId",
      "assignments.course_id as courseId",
      "assignments.title as title",
      "grades.released_at as releasedAt",
      "grades.submission_id as submissionId",
    ])
    .where("grades.course_id", "in", courseIds)
    .where("grades.student_id", "=", personId)
    .where("grades.released_at", ">", since)
    .where("assignments.published", "=", true)
    .$if(inHiddenModules.length > 0, (query) => query.where("assignments.id", "not in", inHiddenModules))
    .orderBy("grades.released_at", "desc")
    .limit(limit)
    .execute();
  const hidden = await pseudonymKeys(
    db,
    rows.map(({ assignmentId }) => assignmentId),
  );
  const counted = await workThatCounts(db, {
    assignments: rows.map(({ assignmentId }) => assignmentId),
    studentIds: [personId],
  });
  const isCounted = ({ assignmentId, submissionId }: (typeof rows)[number]) =>
    counted.get(gradeKey(assignmentId, personId))?.submissionId === submissionId;
  return rows
    .filter(isCounted)
    .flatMap(({ assignmentId: id, courseId, title, releasedAt }) =>
      releasedAt === null ? [] : [{ id, courseId, title, at: releasedAt, hidesNames: hidden.has(id) }],
    );
}
