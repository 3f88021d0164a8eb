/** Students upload photos of their pages, and say which page answers which question. The rest is like an exam. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import { hasCome, hasPassed } from "#base/time.ts";
import { isNearDeadline } from "#kernel/attachments/attachments.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { uploadIdField } from "#kernel/files/held-blobs.ts";
import { translatable } from "#shared/languages.ts";
import {
  gradesSharingLateDays,
  loadDates,
  recordFacts,
  requireCostSeen,
  seenCostFields,
} from "#slices/activities/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { idField } from "#slices/courses/api.ts";
import { questionsOf } from "./exam/exams.ts";
import { ofOwner, paperFiles } from "./files.ts";
import {
  homeworkTiming,
  isPlaced,
  pagesOfPaper,
  paperFacts,
  paperNumbered,
  papersByStudent,
  setPaper,
} from "./papers/papers.ts";
import { answersOf } from "./papers/settle.ts";
import { isHomework, takesExam } from "./policy.ts";
import { deletePage, takeOut } from "./scans/pages.ts";
import { setStack } from "./scans/read-stack.ts";
import { hasWork, placeRest, prepareForGrading } from "./scans/submitted-files.ts";
import { addStack, requireScans, stackRefusals, stacksMax, stacksOfPaper } from "./scans/upload-scans.ts";
import {
  examIdField,
  homeworkPagesMax,
  pageIdField,
  photoBytesMax,
  questionIdField,
  questionsMax,
  turnsField,
} from "./schema.ts";
import type { Db, ExamRow, PageRow, PaperExamsTables, PaperRow, Writing } from "./tables.ts";
import { operation } from "./tables.ts";

type Own = { readonly studentId: string; readonly paper: PaperRow | undefined };

/** Why the student can't change their homework now, or null if they can. */
export async function whyClosed(
  db: Db,
  exam: ExamRow,
  { studentId, paper }: Own,
  now: Time,
): Promise<string | null> {
  if (!isHomework(exam))
    return translatable("Your instructor scans this exam. You don't have to upload anything.");
  const { opensAt, closesAt } = await loadDates(db, homeworkTiming, exam, studentId);
  if ((opensAt !== null && !hasCome(opensAt, now)) || (await questionsOf(db, exam)).length === 0)
    return translatable("This homework isn't open yet.");
  if (closesAt !== null && hasPassed(closesAt, now))
    return translatable("This homework is closed. Ask your instructor for an extension.");
  const isGraded =
    paper !== undefined && (await answersOf(db, paper)).some(({ hundredths }) => hundredths !== null);
  return isGraded ? translatable("Your homework is being graded, so you can't change it anymore.") : null;
}

const closedRefusals = { homework_closed: "failed_precondition" } as const;

/** The student's paper, if they have begun one. Refuses if they can't change it. */
async function openPaper({
  tx,
  actor,
  now,
  found,
}: CommandContext<PaperExamsTables, unknown, unknown, FoundRow<ExamRow>>): Promise<Own> {
  const { personId: studentId } = personOf(actor);
  const own = { studentId, paper: (await papersByStudent(tx, found.row.id, [studentId])).get(studentId) };
  const why = await whyClosed(tx, found.row, own, now);
  if (why !== null) throw new Refusal("homework_closed", why);
  return own;
}

export const uploadHomework = operation({
  name: "paper-exams.uploadHomeworkPages",
  summary: "Adds a photo or PDF to your handwritten homework. No one else sees it until you submit.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ examId: examIdField, uploadId: uploadIdField }),
  output: z.object({ stackId: z.string() }),
  policy: takesExam,
  refusals: { ...stackRefusals, ...closedRefusals },
  async prepare(context) {
    const { read, found, actor, now } = context;
    const { dueAt, closesAt } = await read((db) =>
      loadDates(db, homeworkTiming, found.row, personOf(actor).personId),
    );
    await requireScans(context, photoBytesMax, isNearDeadline([dueAt, closesAt], now));
  },
  async handle(context) {
    const {
      tx,
      found: { row: exam },
    } = context;
    const own = await openPaper(context);
    const paper = own.paper ?? (await paperNumbered(context, exam, null));
    await setPaper(tx, paper, { student_id: own.studentId });
    const stackId = await addStack(context, exam, paper);
    await recordFacts(tx, paperFacts, exam.id, [own.studentId]);
    return { stackId };
  },
});

/** Forgets the files that have no pages left, so that they can be uploaded again. */
async function removePages(step: Writing, paper: PaperRow, pages: readonly PageRow[]): Promise<void> {
  for (const page of pages) await deletePage(step, page);
  const used = new Set((await pagesOfPaper(step.tx, paper)).map((page) => page.stack_id));
  for (const { id, state } of await stacksOfPaper(step.tx, paper))
    if (state === "done" && !used.has(id))
      await step.tx.deleteFrom("paper_stacks").where("id", "=", id).execute();
}

export const removeHomeworkPage = operation({
  name: "paper-exams.removeHomeworkPage",
  summary: "Deletes a page of your handwritten homework that you haven't submitted.",
  kind: "command",
  input: z.strictObject({ examId: examIdField, pageId: pageIdField }),
  output: z.object({}),
  policy: takesExam,
  refusals: closedRefusals,
  async handle(context) {
    const { paper } = await openPaper(context);
    const page =
      paper && (await pagesOfPaper(context.tx, paper)).find(({ id }) => id === context.input.pageId);
    if (paper === undefined || page === undefined || isPlaced(page))
      throw invalidField("pageId", "You have no such page that isn't submitted.");
    await removePages(context, paper, [page]);
    return {};
  },
});

export const submitHomework = operation({
  name: "paper-exams.submitHomework",
  summary:
    "Submits pages of your handwritten homework, with the questions that each answers. It replaces what you submitted before.",
  kind: "command",
  input: z.strictObject({
    examId: examIdField,
    pages: z
      .array(
        z
          .strictObject({
            pageId: pageIdField,
            questionIds: z.array(questionIdField).max(questionsMax).default([]),
            turns: turnsField,
          })
          .meta({ id: "SubmittedHomeworkPage" }),
      )
      .max(homeworkPagesMax)
      .default([])
      .meta({ description: "In order. Submitted pages that you leave out are deleted." }),
    stackIds: z.array(idField("an uploaded file")).max(stacksMax.homework).default([]).meta({
      description:
        "Files to submit whole. Their pages that aren't in `pages` count for every question. Files that are still being read are always submitted like this.",
    }),
    ...seenCostFields,
  }),
  output: z.object({ submittedAt: z.int() }),
  policy: takesExam,
  refusals: { ...closedRefusals, late_now: "failed_precondition" },
  announcesGrades: ({ found, actor, ...school }) =>
    gradesSharingLateDays(school, found.row, personOf(actor).personId),
  async handle(context) {
    const {
      input,
      tx,
      now,
      found: { row: exam },
    } = context;
    const { paper, studentId } = await openPaper(context);
    const { dueAt } = await loadDates(tx, homeworkTiming, exam, studentId);
    await requireCostSeen({ ...context, database: tx }, { activity: exam, dueAt }, input);
    const left = new Map((paper ? await pagesOfPaper(tx, paper) : []).map((page) => [page.id, page]));
    const known = (await questionsOf(tx, exam)).map(({ id }) => id);
    for (const [position, { pageId, questionIds, turns }] of input.pages.entries()) {
      const page = left.get(pageId);
      if (page === undefined)
        throw invalidField(`pages.${position}.pageId`, "You have no such page, or it's in the list twice.");
      if (questionIds.some((id) => !known.includes(id)))
        throw invalidField(`pages.${position}.questionIds`, "The questions have changed. Check your pages.");
      left.delete(pageId);
      await takeOut(context, page, {
        state: "placed",
        position,
        turns,
        question_ids: [...new Set(questionIds)],
      });
    }
    const nothing = () => invalidField("pages", "Add a page before you submit.");
    if (paper === undefined) throw nothing();
    const isLeftOut = (page: PageRow) => isPlaced(page) && !input.stackIds.includes(page.stack_id);
    await removePages(context, paper, [...left.values()].filter(isLeftOut));
    for (const stack of await stacksOfPaper(tx, paper))
      if (stack.state === "submitted" && stack.failure !== "") {
        // This submission replaces the one with the unreadable file.
        await paperFiles.drop(context, ofOwner(stack));
        await setStack(tx, stack.id, { state: "done" });
      } else if (stack.state !== "done") await setStack(tx, stack.id, { state: "submitted" });
      else if (input.stackIds.includes(stack.id)) await placeRest(context, paper, stack);
    if (!(await hasWork(context, { ...paper, submitted_at: now }))) throw nothing();

    await setPaper(tx, paper, { submitted_at: now, accepts_gaps: false });
    await prepareForGrading(context, paper);
    return { submittedAt: now };
  },
});
