/**
 * The list of submissions as one query: a row for each student, or group if groups submit, with the state of work and
 * grading. The database filters, counts and sorts, so the cost of a page depends on one assignment, not on the size of
 * the school.
 */

import { type Kysely, type RawBuilder, sql } from "kysely";
import type { GradebookCell } from "#contributions/gradebook.ts";
import type { School } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { cellsOfActivity, expectedIfLeftAfter } from "#slices/activities/api.ts";
import { everyoneElse, isAmong, studentsQuery } from "#slices/courses/api.ts";
import { selectRequests } from "#slices/grading/api.ts";
import { type Deadlines, dueAtInQuery, loadDeadlines } from "../deadlines/extensions.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import type { SubmissionListState } from "./submission-list-schema.ts";
import { countsForAnyone, membersToGrade } from "./take-part.ts";

type Db = Kysely<AssignmentsTables>;
type Flag = 0 | 1;

/** A row without names. */
export interface SubmissionListRow {
  readonly submissionId: string | null;
  readonly studentId: string;
  readonly attempt: number;
  readonly receivedAt: number | null;
  readonly isWithdrawn: Flag;
  readonly isCounted: Flag;
  readonly isEnrolled: Flag;
  readonly isLate: Flag;
  readonly hasRegradeRequest: Flag;
  readonly hasDraft: Flag;
  readonly members: number;
  /** How many of the two graders have graded the latest attempt. */
  readonly grades_given: number;
  readonly gradeAttempt: number | null;
  readonly releasedAt: number | null;
}

export interface StatedRow extends SubmissionListRow {
  readonly state: SubmissionListState;
}

/**
 * All rows with their state, as a query to build on. While names are hidden it contains no times, lateness or
 * departures, so that neither a row nor the order reveals whose work it is.
 */
export async function submissionListLines(
  school: School,
  assignment: AssignmentsTable,
  { hidesNames }: { readonly hidesNames: boolean },
) {
  const db = tablesOf<AssignmentsTables>(school.database);
  const deadlineOf = await loadDeadlines(db, assignment);
  // A gradebook cell belongs to a named student, so using it would tell whose pseudonym it is.
  const cells = hidesNames ? [] : await cellsOfActivity(school, assignment);
  const isOneOf = (some: readonly GradebookCell[]) =>
    isAmong("studentId", new Set(some.map((cell) => cell.student_id)));
  const entered = isOneOf(cells.filter((cell) => cell.hundredths !== null && !cell.is_for_missing));
  const excused = isOneOf(cells.filter((cell) => cell.excused));
  const waiting = await membersToGrade(db, assignment);
  const toRegrade = db
    .selectFrom("submissions")
    .select("id")
    .where("assignment_id", "=", assignment.id)
    .where((work) => work("needs_regrading", "=", true).or("waiting_attempt", "is not", null));
  return db
    .selectFrom(
      workLines(db, assignment, hidesNames, deadlineOf)
        .unionAll(missingLines(db, assignment, hidesNames, deadlineOf))
        .as("line"),
    )
    .selectAll("line")
    .select((each) =>
      each
        .case()
        .when("submissionId", "is", null)
        .then(
          sql<SubmissionListState>`case when ${entered} then 'entered' when ${excused} then 'excused' when "hasDraft" = 1 then 'draft' else 'missing' end`,
        )
        .when(each("isWithdrawn", "=", 1).and("submissionId", "not in", toRegrade))
        .then(sql<SubmissionListState>`case when "hasDraft" = 1 then 'draft' else 'withdrawn' end`)
        .when(each.and([each("isCounted", "=", 0), each("gradeAttempt", "is", null)]))
        .then(sql<SubmissionListState>`'replaced'`)
        .when(
          each.or([
            each("gradeAttempt", "is", null),
            each("gradeAttempt", "<", each.ref("attempt") as never),
            each("submissionId", "in", toRegrade),
          ]),
        )
        .then(
          sql<SubmissionListState>`case "grades_given" when 0 then 'submitted' when 1 then 'one_grade' else 'to_agree' end`,
        )
        .when(isAmong("submissionId", new Set(waiting.map(({ submissionId }) => submissionId))))
        .then(sql<SubmissionListState>`'submitted'`)
        // A member who got their grade after the rest of the group needs a release too.
        .when("submissionId", "in", withUnreleasedGrades(db, assignment.id))
        .then(sql<SubmissionListState>`'graded'`)
        .else(sql<SubmissionListState>`'released'`)
        .end()
        .as("state"),
    )
    .$castTo<StatedRow>();
}

/** A query for the ids of submissions with a grade that a release would show. */
export const withUnreleasedGrades = (db: Db, assignmentId: string) =>
  db
    .selectFrom("grades")
    .select("submission_id")
    .where("assignment_id", "=", assignmentId)
    .where("released_at", "is", null);

/** Submitted or withdrawn work. */
function workLines(db: Db, assignment: AssignmentsTable, hidesNames: boolean, deadlineOf: Deadlines) {
  const unlessHidden = <Value>(value: RawBuilder<Value>, hidden: RawBuilder<Value>) =>
    hidesNames ? hidden : value;
  const students = studentsQuery(db, assignment.course_id).as("students");
  return db
    .selectFrom("submissions as work")
    .innerJoin("submission_attempts as latest", (join) =>
      join.onRef("latest.submission_id", "=", "work.id").onRef("latest.attempt", "=", "work.attempt"),
    )
    .leftJoin("grades as grade", (join) =>
      join.onRef("grade.submission_id", "=", "work.id").onRef("grade.student_id", "=", "work.student_id"),
    )
    .leftJoin(students, "students.personId", "work.student_id")
    .where("work.assignment_id", "=", assignment.id)
    .select((each) => [
      "work.id as submissionId",
      "work.student_id as studentId",
      "work.attempt as attempt",
      unlessHidden(sql<number | null>`"latest"."received_at"`, sql`cast(null as bigint)`).as("receivedAt"),
      sql<Flag>`case when "work"."withdrawn_at" is null then 0 else 1 end`.as("isWithdrawn"),
      sql<Flag>`case when ${countsForAnyone(db, assignment.id, "work")} then 1 else 0 end`.as("isCounted"),
      unlessHidden(sql<Flag>`coalesce("students"."isEnrolled", 0)`, sql`1`).as("isEnrolled"),
      unlessHidden(
        sql<Flag>`case
          when "work"."withdrawn_at" is null
            and "latest"."received_at" > ${dueAtInQuery(assignment, deadlineOf)} then 1
          else 0 end`,
        sql`0`,
      ).as("isLate"),
      each
        .case()
        // Filters by assignment, so that no engine reads the whole school's work.
        .when(
          "work.id",
          "in",
          selectRequests(db)
            .select("work_id")
            .where("activity_id", "=", assignment.id)
            .where("state", "=", "open"),
        )
        .then(sql<Flag>`1`)
        .else(sql<Flag>`0`)
        .end()
        .as("hasRegradeRequest"),
      // Only a withdrawn submission can be a draft again.
      each
        .case()
        .when(
          each.and([
            each("work.withdrawn_at", "is not", null),
            hasDraft(db, assignment.id, sql<string>`coalesce("work"."group_id", "work"."student_id")`),
          ]),
        )
        .then(sql<Flag>`1`)
        .else(sql<Flag>`0`)
        .end()
        .as("hasDraft"),
      each
        .case()
        .when("work.group_id", "is", null)
        .then(sql<number>`1`)
        .else(
          each
            .selectFrom("submission_members as member")
            .select(({ fn }) => fn.countAll<number>().as("members"))
            .whereRef("member.submission_id", "=", "work.id")
            .whereRef("member.attempt", "=", "work.attempt"),
        )
        .end()
        .as("members"),
      each
        .selectFrom("provisional_grades as provisional")
        .select(({ fn }) => fn.countAll<number>().as("grades_given"))
        .whereRef("provisional.submission_id", "=", "work.id")
        .whereRef("provisional.attempt", "=", "work.attempt")
        .as("grades_given"),
      // Once staff have chosen an attempt, the others that they chose from need no grade.
      sql<
        number | null
      >`case when "work"."latest_at_choice" > "grade"."attempt" then "work"."latest_at_choice" else "grade"."attempt" end`.as(
        "gradeAttempt",
      ),
      "grade.released_at as releasedAt",
    ])
    .$castTo<SubmissionListRow>();
}

/**
 * Expected students without a submission that counts, as defined in `belonging.ts`. While names are hidden, only those with a
 * draft. Otherwise, adding a student to the course, a section or the assignment would show which pseudonym is theirs.
 */
function missingLines(db: Db, assignment: AssignmentsTable, hidesNames: boolean, deadlineOf: Deadlines) {
  const { isAssigned } = deadlineOf(everyoneElse);
  const assignedKeys = isAssigned
    ? undefined
    : new Set(deadlineOf.ownerKeys().filter((key) => deadlineOf(key).isAssigned));
  const students = studentsQuery(db, assignment.course_id).as("students");
  const hasOwnDraft = hasDraft(db, assignment.id, sql<string>`"students"."personId"`);
  return (
    db
      .selectFrom(students)
      .where((each) =>
        each("students.isEnrolled", "=", 1).or("students.leftAt", ">", expectedIfLeftAfter(assignment)),
      )
      .where(isAmong("students.personId", assignedKeys))
      .$if(hidesNames, (all) => all.where(hasOwnDraft))
      // One query for all, not one for each.
      .where("students.personId", "not in", (each) =>
        each
          .selectFrom("submissions as own")
          .select("own.student_id")
          .where("own.assignment_id", "=", assignment.id)
          .where("own.group_id", "is", null),
      )
      .where("students.personId", "not in", (each) =>
        each
          .selectFrom("counted_submissions as counted")
          .select("counted.student_id")
          .where("counted.assignment_id", "=", assignment.id),
      )
      .select((each) => [
        sql<string | null>`null`.as("submissionId"),
        "students.personId as studentId",
        sql<number>`0`.as("attempt"),
        sql<number | null>`null`.as("receivedAt"),
        sql<Flag>`0`.as("isWithdrawn"),
        sql<Flag>`1`.as("isCounted"),
        sql<Flag>`1`.as("isEnrolled"),
        sql<Flag>`0`.as("isLate"),
        sql<Flag>`0`.as("hasRegradeRequest"),
        each.case().when(hasOwnDraft).then(sql<Flag>`1`).else(sql<Flag>`0`).end().as("hasDraft"),
        sql<number>`1`.as("members"),
        sql<number>`0`.as("grades_given"),
        sql<number | null>`null`.as("gradeAttempt"),
        sql<number | null>`null`.as("releasedAt"),
      ])
      .$castTo<SubmissionListRow>()
  );
}

/** Whether the owner has a text or file that isn't submitted yet. */
function hasDraft(db: Db, assignmentId: string, ownerKey: ReturnType<typeof sql<string>>) {
  const text = db
    .selectFrom("submission_drafts as draft")
    .select("draft.version")
    .where("draft.assignment_id", "=", assignmentId)
    .where("draft.owner_key", "=", ownerKey)
    .where("draft.text", "<>", "");
  const file = db
    .selectFrom("submission_draft_files as file")
    .select("file.id")
    .where("file.assignment_id", "=", assignmentId)
    .where("file.owner_key", "=", ownerKey);
  return sql<boolean>`(exists ${text} or exists ${file})`;
}
