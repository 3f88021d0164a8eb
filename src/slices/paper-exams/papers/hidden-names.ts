/**
 * While an exam's activity `hides_names`, no answer has both a student and a paper's id or number. The gradebook and all
 * other slices follow that flag, as they do for anonymous assignments.
 */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { setHidesNames } from "#slices/activities/api.ts";
import { type FoundRow, manages } from "#slices/courses/api.ts";
import { paperNameRevealed, paperNamesShown } from "../events.ts";
import { examById } from "../exam/exams.ts";
import { isStaffOfPaper, managesExam } from "../policy.ts";
import { examIdField, papersMax } from "../schema.ts";
import type { Db, ExamRow, PaperExamsTables, PaperRow, Writing } from "../tables.ts";
import { operation } from "../tables.ts";

export const showPaperNames = operation({
  name: "paper-exams.showPaperNames",
  summary: "Shows graders whose papers they are, before all are returned. This can't be undone.",
  kind: "command",
  input: z.strictObject({ examId: examIdField }),
  output: z.object({}),
  policy: managesExam,
  async handle(context) {
    await showNames(context, context.found.row);
    return {};
  },
});

/** Safe to repeat. */
export async function showNames({ tx, emit }: Writing, exam: ExamRow): Promise<void> {
  if (!exam.hides_names) return;
  await setHidesNames(tx, exam.id, false);
  emit(paperNamesShown, { courseId: exam.course_id, examId: exam.id });
}

/** Records in the audit trail a change from which a grader could work out whose paper it is. */
export function recordReveal(emit: Writing["emit"], exam: ExamRow, paperId: string): void {
  if (exam.hides_names)
    emit(paperNameRevealed, { courseId: exam.course_id, revealedExamId: exam.id, revealedPaperId: paperId });
}

/** Call it for a change that shows whose paper it is. Like showing all names, only instructors may do that, and it's recorded. */
export function revealName(
  emit: Writing["emit"],
  { row: exam, access }: Pick<FoundRow<ExamRow>, "row" | "access">,
  paperId: string,
): void {
  if (exam.hides_names && !manages(access))
    throw new Refusal("forbidden", "This would show whose paper it is, so only an instructor can do it.");
  recordReveal(emit, exam, paperId);
}

/** The data of an event about a student's paper. */
export async function paperEventData(
  db: Db,
  ids: Readonly<Record<"examId" | "workId" | "studentId", string>>,
) {
  const exam = present(await examById(db, ids.examId), "a paper has an exam");
  return { ...ids, courseId: exam.course_id, hidesNames: exam.hides_names };
}

export const namesRefusals = { names_hidden: "failed_precondition" } as const;

/** Refuses while names are hidden. Call it for files that have names next to the numbers of papers. */
export function requireNamesShown(exam: ExamRow): void {
  if (exam.hides_names)
    throw new Refusal(
      "names_hidden",
      "This shows whose papers they are. Release all grades, or show names first.",
    );
}

/** The papers as the list for matching has them. Neither `paperId`, `number` nor their order leads to hidden work. */
export function forMatching(exam: ExamRow, papers: readonly PaperRow[]): (PaperRow & { paperId: string })[] {
  if (!exam.hides_names) return papers.map((paper) => ({ ...paper, paperId: paper.id }));
  return papers
    .map((paper) => ({ ...paper, paperId: paper.matching_id ?? paper.id }))
    .sort((one, other) => one.paperId.localeCompare(other.paperId))
    .map((paper, at) => ({ ...paper, number: papersMax + 1 + at }));
}

/** A paper's real id, given either that id or the separate id that the paper has in the list for matching. */
export async function ownPaperId(db: Db, id: string): Promise<string> {
  return (
    (await db.selectFrom("papers").select("id").where("matching_id", "=", id).executeTakeFirst())?.id ?? id
  );
}

/** Accepts a paper's real id or its id in the list for matching, so only use it for commands that return nothing about the paper. */
export const isStaffOfMatchedPaper: typeof isStaffOfPaper = {
  ...isStaffOfPaper,
  async decide(question) {
    const paperId = await ownPaperId(tablesOf<PaperExamsTables>(question.database), question.input.paperId);
    return isStaffOfPaper.decide({ ...question, input: { paperId } });
  },
};

/** The papers among these ids, and those of the answers among them. */
async function papersBehind(db: Db, ids: readonly string[]) {
  const papers = db.selectFrom("papers").select(["number", "papers.exam_id", "papers.course_id"]);
  const answers = papers.innerJoin("paper_answers as answer", "answer.paper_id", "papers.id");
  return [
    ...(await papers.select("id").where("id", "in", ids).execute()),
    ...(await answers.select("answer.id").where("answer.id", "in", ids).execute()),
  ];
}

/** Keeps the audit trail from showing a paper or an answer next to its student. */
export const paperThings: ThingKind = {
  kind: "paper",
  async named(database, ids) {
    const rows = await papersBehind(tablesOf<PaperExamsTables>(database), ids);
    return new Map(rows.map((row) => [row.id, { title: `#${row.number}`, courseId: row.course_id }]));
  },
  async hidesOwner(database, id) {
    const db = tablesOf<PaperExamsTables>(database);
    const [paper] = await papersBehind(db, [id]);
    return paper !== undefined && (await examById(db, paper.exam_id))?.hides_names === true;
  },
};
