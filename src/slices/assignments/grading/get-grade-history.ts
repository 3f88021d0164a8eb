import type { Kysely } from "kysely";
import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { fromHundredths, selectChanges, shownDeductions } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { gradesSubmission } from "../policy.ts";
import { levelReader } from "../rubrics/rubrics.ts";
import { submissionIdField } from "../submissions/submission-schema.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { GradeChange } from "./grading-schema.ts";
import { nameView, pseudonymKeyOf } from "./pseudonyms.ts";

/** The points before each change, without the late deduction, for graders who don't see names. */
async function rawBefore(
  db: Kysely<AssignmentsTables>,
  submissionId: string,
): Promise<ReadonlyMap<string, number>> {
  const changes = await selectChanges(db)
    .select(["id", "student_id", "hundredths"])
    .where("work_id", "=", submissionId)
    .orderBy("id")
    .execute();
  const latest = new Map<string, number>();
  const before = new Map<string, number>();
  for (const { id, student_id, hundredths } of changes) {
    const raw = latest.get(student_id);
    if (raw !== undefined) before.set(id, raw);
    latest.set(student_id, hundredths ?? 0);
  }
  return before;
}

/** Lists the changes of a grade, newest first: who, when, from what to what, and why. */
export const getGradeHistory = operation({
  name: "assignments.getGradeHistory",
  summary: "Lists all changes to a submission's grade: who made them, when, and why.",
  kind: "read",
  input: z.strictObject({ submissionId: submissionIdField, ...pageFields }),
  output: pageOf(GradeChange),
  policy: gradesSubmission,
  async handle({ input, found: { row: work }, db }) {
    const { student_id: studentId, assignment_id: assignmentId } = work;
    let select = selectChanges(db).selectAll().where("work_id", "=", input.submissionId);
    // While names are hidden, only one member's history is listed. A line for each member would reveal the group.
    if ((await pseudonymKeyOf(db, assignmentId)) !== null)
      select = select.where("student_id", "=", studentId);
    const page = await pageById(select, input, "newest first");
    if (page.items.length === 0) return { items: [], nextCursor: null };
    const rows = page.items.map((row) => ({
      ...row,
      assignment_id: assignmentId,
      hundredths: row.hundredths ?? 0,
      changed_by: row.changed_by ?? "",
    }));
    const people = await peopleByIds(
      db,
      rows.map((row) => row.changed_by),
    );
    const names = await nameView(
      db,
      assignmentId,
      rows.map((row) => row.student_id),
    );
    const levels = await levelReader(db, rows);
    const before = names.hidesNames ? await rawBefore(db, input.submissionId) : null;
    const seen = rows.map((row) =>
      before === null
        ? row
        : {
            ...row,
            from_hundredths: row.from_hundredths === null ? null : (before.get(row.id) ?? null),
            after_late_hundredths: null,
            late_percent: 0,
          },
    );
    return {
      ...page,
      items: seen.map((row) => ({
        kind: row.kind,
        studentId: names.idOf(row.student_id, row.work_id),
        attempt: names.attemptOf(row.attempt),
        pointsBefore: row.from_hundredths === null ? null : fromHundredths(row.from_hundredths),
        points: fromHundredths(row.after_late_hundredths ?? row.hundredths),
        rawPoints: fromHundredths(row.hundredths),
        latePercent: row.late_percent,
        levels: levels(row),
        feedback: row.feedback,
        reason: row.reason,
        changedBy: { personId: row.changed_by, name: people.get(row.changed_by)?.name ?? "" },
        changedAt: row.changed_at,
        deductions: shownDeductions(row).deductions,
      })),
    };
  },
});
