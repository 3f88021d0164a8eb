/** What peer review needs to know about assignments and their submissions. It decides itself who may read them. */

import { lookUp } from "#base/look-up.ts";
import { gradeKey } from "#contributions/grades.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { loadVisibility } from "#slices/activities/api.ts";
import { currentRubric } from "#slices/grading/api.ts";
import { missingAfter } from "../deadlines/dates.ts";
import { datesOf, loadDeadlines } from "../deadlines/extensions.ts";
import type { Rubric } from "../grading/grading-schema.ts";
import { assignmentRows } from "../policy.ts";
import { rubricOf } from "../rubrics/rubrics.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { attemptRows, filesOf, furtherFiles } from "./attempts.ts";
import { workThatCounts } from "./belonging.ts";
import { loadOwners } from "./group-work.ts";

const tables = tablesOf<AssignmentsTables>;

export interface ReviewedAssignment {
  readonly row: AssignmentsTable;
  /** The last moment to submit on time, for students without dates of their own. */
  readonly deadline: number | null;
  readonly isVisible: boolean;
  /** Whether it's being graded anonymously. */
  readonly hidesNames: boolean;
}

/** These assignments by id. */
export async function reviewedAssignments(
  database: Database,
  ids: readonly string[],
): Promise<ReadonlyMap<string, ReviewedAssignment>> {
  if (ids.length === 0) return new Map();
  const rows = await assignmentRows.byIds(database, ids);
  const isVisible = await loadVisibility(database, rows);

  return new Map(
    rows.map((row) => [
      row.id,
      {
        row,
        deadline: missingAfter(datesOf(row)),
        isVisible: isVisible(row),
        hidesNames: row.hides_names,
      },
    ]),
  );
}

/** How far one student is with an assignment. */
export interface Submitter {
  readonly studentId: string;
  /** Their last moment to submit on time. */
  readonly deadline: number | null;
  /** The submission that counts for them, unless it's withdrawn. */
  readonly submissionId: string | null;
}

/** One entry for each of these students, unless the assignment isn't for them. */
export async function loadSubmitters(
  database: Database,
  { row }: ReviewedAssignment,
  studentIds: readonly string[],
): Promise<Submitter[]> {
  const db = tables(database);
  const counted = await workThatCounts(db, { assignments: [row.id], studentIds });

  const { groupIds, ownerKeyOf } = await loadOwners(db, [row]);
  const deadlineOf = await loadDeadlines(db, row, [...studentIds, ...groupIds]);
  return studentIds.flatMap((studentId) => {
    const owner = ownerKeyOf(row, studentId);
    const own = deadlineOf(owner ?? studentId);
    if (!own.isAssigned) return [];
    const work = counted.get(gradeKey(row.id, studentId));
    return {
      studentId,
      deadline: missingAfter(own.dates),
      submissionId: work?.isWithdrawn === false ? work.submissionId : null,
    };
  });
}

/** For each submission that isn't withdrawn: everyone who had a part in any attempt, or is in its group now. */
export async function loadContributors(
  database: Database,
  { row }: ReviewedAssignment,
  studentIds: readonly string[],
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const { ownerKeyOf } = await loadOwners(tables(database), [row]);
  const members = Map.groupBy(studentIds, (id) => ownerKeyOf(row, id));
  const rows = await tables(database)
    .selectFrom("submissions")
    .leftJoin("submission_members as member", "member.submission_id", "submissions.id")
    .select(["id", "group_id", "submissions.student_id", "member.student_id as member_id"])
    .where("submissions.assignment_id", "=", row.id)
    .where("withdrawn_at", "is", null)
    .execute();
  const contributors = new Map<string, Set<string>>();
  for (const { id, group_id, student_id, member_id } of rows)
    contributors.set(
      id,
      (contributors.get(id) ?? new Set(lookUp(members, group_id))).add(member_id ?? student_id),
    );
  return contributors;
}

/** An attempt with its text, files and authors, or null. Without a number, the latest one, unless it's withdrawn. */
export async function loadAttempt(database: Database, submissionId: string, number: number | null) {
  const db = tables(database);
  const work = await db
    .selectFrom("submissions")
    .selectAll()
    .where("id", "=", submissionId)
    .executeTakeFirst();
  if (work === undefined || (number === null && work.withdrawn_at !== null)) return null;
  const key = { submission_id: submissionId, attempt: number ?? work.attempt };
  const [row] = await attemptRows.list(db, key);
  if (row === undefined) return null;
  const members = await db
    .selectFrom("submission_members")
    .select("student_id")
    .where("submission_id", "=", submissionId)
    .where("attempt", "=", row.attempt)
    .orderBy("student_id")
    .execute();
  return {
    attempt: row.attempt,
    text: row.text_answer,
    textSha256: row.text_sha256,
    files: filesOf(row, await furtherFiles.list(db, key)),
    authorIds: (work.group_id === null ? [work] : members).map(({ student_id }) => student_id),
  };
}

/** The current rubric, or null. */
export async function loadRubric(database: Database, assignmentId: string): Promise<Rubric | null> {
  const stored = await currentRubric(tables(database), assignmentId);
  return stored && rubricOf(tables(database), stored);
}
