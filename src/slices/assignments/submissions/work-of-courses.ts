/**
 * Work for progress reports: one person's in several courses, or a whole course's by student. Always in sets, never one
 * by one.
 */
import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import type { ClassQuestion, CourseWork, OwnWork, PersonQuestion } from "#contributions/work.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { groupsOfPersonAnywhere, joinedAt } from "#slices/courses/api.ts";
import { visibleToStudents } from "#slices/materials/api.ts";
import { isLate, missingAfter } from "../deadlines/dates.ts";
import { isExpectedOf, loadDeadlines } from "../deadlines/extensions.ts";
import { hiddenAssignments } from "../grading/pseudonyms.ts";
import type { MyState } from "../schema.ts";
import type { AssignmentsTables } from "../tables.ts";
import { workThatCounts } from "./belonging.ts";
import { loadOwners } from "./group-work.ts";
import { type AssignmentFacts, factColumns, statesAnywhere } from "./work-states.ts";

type Db = Kysely<AssignmentsTables>;

/** More than anyone has in a term. If there are more, the earliest due ones count. */
const assignmentsMax = 1_000;

/** The visible assignments of these courses, earliest due first, with the state of `personId`. */
export async function workOfPerson(
  database: Database,
  { personId, courseIds, now }: PersonQuestion,
): Promise<(OwnWork & MyState)[]> {
  const db = tablesOf<AssignmentsTables>(database);
  const published = await db
    .selectFrom("assignments")
    .select(factColumns)
    .where("course_id", "in", courseIds)
    .where("published", "=", true)
    .orderBy("due_key")
    .orderBy("id")
    .limit(assignmentsMax)
    .execute();
  const rows = await visibleToStudents(db, published);
  const isAnyOfGroups = rows.some(({ group_set_id }) => group_set_id !== null);
  const groupOfSet = isAnyOfGroups ? await groupsOfPersonAnywhere(db, personId) : new Map<string, string>();
  const states = await statesAnywhere(db, rows, { groupOfSet, personId, now });
  const hidden = await hiddenOf(db, rows);
  return rows.flatMap(({ id, course_id, title }) => {
    const state = states.get(id);
    if (state === undefined) return [];
    return [{ id, courseId: course_id, title, hidesNames: hidden.has(id), ...state }];
  });
}

async function hiddenOf(db: Db, rows: readonly AssignmentFacts[]): Promise<ReadonlySet<string>> {
  const hidden = new Set<string>();
  for (const courseId of new Set(rows.filter(({ anonymous }) => anonymous).map((row) => row.course_id)))
    for (const row of await hiddenAssignments(db, courseId).execute()) hidden.add(row.assignment_id);
  return hidden;
}

/**
 * The progress of these students with the visible assignments of a course. `excused` contains keys from `gradeKey`.
 * Takes a fixed number of queries and one row per submission.
 */
export async function workOfCourse(
  database: Database,
  { courseId, studentIds, excused, now }: ClassQuestion,
): Promise<CourseWork> {
  const db = tablesOf<AssignmentsTables>(database);
  const hidden = new Set((await hiddenAssignments(db, courseId).execute()).map((row) => row.assignment_id));
  const published = await db
    .selectFrom("assignments")
    .select(factColumns)
    .where("course_id", "=", courseId)
    .where("published", "=", true)
    .execute();
  const all = await visibleToStudents(db, published);
  const assignments = all.filter(({ id }) => !hidden.has(id));
  const counted = await workThatCounts(db, { assignments: assignments.map(({ id }) => id) });
  const deadlineOf = await loadDeadlines(db, assignments);
  const { ownerKeyOf } = await loadOwners(db, assignments);
  const since = await joinedAt(db, { courseIds: [courseId], personIds: studentIds });
  return {
    unnamed: all.length - assignments.length,
    students: new Map(
      studentIds.map((studentId) => {
        const work = { expected: 0, submitted: 0, late: 0, missing: 0, lastSubmittedAt: 0 };
        for (const row of assignments) {
          const owner = ownerKeyOf(row, studentId);
          const deadline = deadlineOf(row, owner ?? studentId);
          const own = counted.get(gradeKey(row.id, studentId));
          const receivedAt = own?.isWithdrawn === false ? own.receivedAt : undefined;
          const isPast = isLate(missingAfter(deadline.dates), now);
          if (receivedAt !== undefined) work.lastSubmittedAt = Math.max(work.lastSubmittedAt, receivedAt);
          if (!deadline.isAssigned || excused.has(gradeKey(row.id, studentId))) continue;
          work.expected++;
          const membership = {
            since: since(courseId, studentId),
            lacksGroup: owner === undefined,
          };
          const isDue = isPast && (receivedAt !== undefined || isExpectedOf(membership, deadline));
          if (receivedAt === undefined) {
            if (isDue) work.missing++;
            continue;
          }
          work.submitted++;
          // The group that submitted it. The student may be in another one now.
          const { dates } = deadlineOf(row, own?.groupId ?? studentId);
          if (isLate(dates.dueAt, receivedAt)) work.late++;
        }
        return [
          studentId,
          { ...work, lastSubmittedAt: work.lastSubmittedAt === 0 ? null : work.lastSubmittedAt },
        ];
      }),
    ),
  };
}
