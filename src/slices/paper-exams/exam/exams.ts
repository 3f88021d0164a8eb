/** Loads an exam and its questions. */

import { hash } from "node:crypto";
import { Refusal } from "#kernel/declare/errors.ts";
import { withActivities } from "#slices/activities/api.ts";
import { isHomework } from "../policy.ts";
import type { Db, ExamRow, PaperExamsTables, QuestionRow } from "../tables.ts";

/** Also from the trash, because jobs go on there. Undefined once its course is deleted. */
export async function examById(db: Db, id: string): Promise<ExamRow | undefined> {
  const rows = await db.selectFrom("paper_exams").selectAll().where("id", "=", id).execute();
  return (await withActivities(db, rows, { inTrash: true }))[0];
}

/** In order. */
export function questionsOf(db: Db, { id }: Pick<ExamRow, "id">): Promise<QuestionRow[]> {
  return db.selectFrom("paper_questions").selectAll().where("exam_id", "=", id).orderBy("position").execute();
}

/** Saves columns of an exam that aren't edited in any form. */
export async function setExam(
  tx: Db,
  id: string,
  columns: Partial<PaperExamsTables["paper_exams"]>,
): Promise<void> {
  await tx.updateTable("paper_exams").set(columns).where("id", "=", id).execute();
}

/** The prefix of the codes that are printed on an exam's pages. A copy of the exam in another course has a different one. */
export const codeOf = ({ id }: Pick<ExamRow, "id">) => hash("sha256", id).slice(0, 6).toUpperCase();

/** Whether any file of scans or photos was uploaded and gave pages, or still may. */
export async function hasScans(db: Db, { id }: Pick<ExamRow, "id">): Promise<boolean> {
  const stack = db.selectFrom("paper_stacks").select("id").where("exam_id", "=", id);
  return (
    (
      await stack
        .where((row) => row("pages_read", ">", 0).or("state", "in", ["reading", "submitted"]))
        .limit(1)
        .execute()
    ).length > 0
  );
}

export const notReadyRefusals = { exam_not_ready: "failed_precondition" } as const;

/** Refuses unless it's a paper exam with a blank that was read. */
export function requireBlank(exam: ExamRow): void {
  if (isHomework(exam)) throw new Refusal("exam_not_ready", "Students upload their own pages for homework.");
  if (exam.pages.length === 0 || exam.job_token !== null)
    throw new Refusal("exam_not_ready", "Upload the blank exam first, and wait until it's read.");
}
