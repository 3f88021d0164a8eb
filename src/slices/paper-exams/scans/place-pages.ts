/** What a person does with scanned pages. The questions on a page that joins or leaves a paper have to be graded again. */

import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { notReadyRefusals, questionsOf, requireBlank } from "../exam/exams.ts";
import { recordReveal, revealName } from "../papers/hidden-names.ts";
import {
  isPlaced,
  pagesOfPaper,
  paperNumbered,
  papersRefusals,
  requireRoomForPapers,
  setPaper,
} from "../papers/papers.ts";
import { settlePaper } from "../papers/settle.ts";
import { isStaffOfExam, isStaffOfPaper } from "../policy.ts";
import {
  blankPagesMax,
  examIdField,
  pageIdField,
  paperIdField,
  paperPagesMax,
  papersMax,
  questionIdField,
  questionsMax,
  turnsField,
} from "../schema.ts";
import type { Db, ExamRow, PageRow, Writing } from "../tables.ts";
import { operation } from "../tables.ts";
import { cutPagesJob } from "./cut-pages.ts";
import { deletePage, putInto, takeOut } from "./pages.ts";

const pagesField = z.array(pageIdField).min(1).max(blankPagesMax);

/** Refuses unless they are all sorted pages of this exam. */
async function requirePages(tx: Db, exam: ExamRow, pageIds: readonly string[]): Promise<PageRow[]> {
  requireBlank(exam);
  const pages = await tx
    .selectFrom("paper_pages")
    .selectAll()
    .where("id", "in", pageIds)
    .orderBy("id")
    .execute();
  if (
    pages.filter((page) => page.exam_id === exam.id && page.state !== "unsorted").length <
    new Set(pageIds).size
  )
    throw invalidField("pageIds", "One of these pages isn't in this exam, or is still being sorted.");
  return pages;
}

/**
 * The ids of the papers whose first page is among `pages`. The first page has the student's name, so moving it changes the list
 * for matching papers to students, or uncovers the name.
 */
const papersNamedOn = (pages: readonly PageRow[]) =>
  pages.flatMap(({ number, paper_id }) => (number === 1 ? (paper_id ?? []) : []));

async function settleAll(step: Writing, paperIds: readonly (string | null)[]): Promise<void> {
  for (const id of new Set(paperIds)) if (id !== null) await settlePaper(step, id);
}

export const placeScans = operation({
  name: "paper-exams.placeScannedPages",
  summary: "Puts scanned pages into a paper, or moves them there from another one.",
  kind: "command",
  assistantsMay: "sort papers",
  input: z.strictObject({
    examId: examIdField,
    pageIds: pagesField,
    paperNumber: z
      .int()
      .min(1)
      .max(papersMax)
      .nullable()
      .default(null)
      .meta({ description: "Null starts a new paper." }),
    pageNumber: z.int().min(0).max(blankPagesMax).nullable().default(null).meta({
      description:
        "For one page: its number, or 0 for an extra page. A page that is there is discarded. Null keeps each page's number.",
    }),
    questionIds: z
      .array(questionIdField)
      .max(questionsMax)
      .default([])
      .meta({ description: "The questions that an extra page answers." }),
    turns: turnsField,
  }),
  output: z.object({ paperNumber: z.int() }),
  policy: isStaffOfExam,
  refusals: { ...notReadyRefusals, ...papersRefusals },
  async handle(context) {
    const {
      input,
      tx,
      enqueue,
      found: { row: exam },
    } = context;
    const { pageNumber, questionIds, turns } = input;
    const pages = await requirePages(tx, exam, input.pageIds);
    if ((pageNumber ?? 0) > exam.pages.length)
      throw invalidField("pageNumber", `This exam has ${exam.pages.length} pages.`);
    if ((pageNumber ?? 0) > 0 && pages.length > 1)
      throw invalidField("pageIds", "Only one page can have this number.");
    if ((input.paperNumber ?? 0) > exam.last_number)
      throw invalidField("paperNumber", "There is no paper with this number.");
    const question_ids = (await questionsOf(tx, exam))
      .map(({ id }) => id)
      .filter((id) => questionIds.includes(id) && pageNumber === 0);
    const paper = await paperNumbered(context, exam, input.paperNumber);
    requireRoomForPapers(paper.number);
    const replaced = pageNumber === 1 ? (await pagesOfPaper(tx, paper)).filter(isPlaced) : [];
    const moved = pages.filter((page) => isPlaced(page) || page.state === "discarded");
    for (const id of papersNamedOn([...moved, ...replaced])) revealName(context.emit, context.found, id);
    // The first page has the student's name, so anyone who places it by hand has seen that name. Record this.
    if (pages.some(({ number }) => (pageNumber ?? number) === 1)) recordReveal(context.emit, exam, paper.id);
    for (const page of pages) {
      const place =
        pageNumber === null ? { number: page.number } : { number: pageNumber, question_ids, turns };
      if (!(await putInto(context, page, paper, place, { replaces: pageNumber !== null })))
        throw invalidField("paperNumber", `A paper can have at most ${paperPagesMax} pages.`);
    }
    await settleAll(context, [paper.id, ...pages.map((page) => page.paper_id)]);
    await enqueue(cutPagesJob, {
      courseId: exam.course_id,
      examId: exam.id,
      stackId: null,
      paperIds: [paper.id],
    });
    return { paperNumber: paper.number };
  },
});

export const discardPages = operation({
  name: "paper-exams.discardScannedPages",
  summary:
    "Sets scanned pages aside, where they can be placed again. Pages that are already there can be deleted for good.",
  kind: "command",
  assistantsMay: "sort papers",
  input: z.strictObject({
    examId: examIdField,
    pageIds: pagesField,
    isPermanent: z
      .boolean()
      .default(false)
      .meta({ description: "Only for pages that are discarded or blank." }),
  }),
  output: z.object({}),
  policy: isStaffOfExam,
  refusals: notReadyRefusals,
  async handle(context) {
    const { input, tx, found } = context;
    const pages = await requirePages(tx, found.row, input.pageIds);
    if (input.isPermanent && pages.some(({ state }) => state !== "discarded" && state !== "blank"))
      throw invalidField("pageIds", "Discard a page before you delete it.");
    for (const id of papersNamedOn(pages.filter(isPlaced))) revealName(context.emit, found, id);
    for (const page of pages)
      await (input.isPermanent ? deletePage(context, page) : takeOut(context, page, { state: "discarded" }));
    await settleAll(
      context,
      pages.map((page) => page.paper_id),
    );
    return {};
  },
});

export const acceptGaps = operation({
  name: "paper-exams.acceptMissingPages",
  summary: "Lets a paper be graded although some of its pages are missing.",
  kind: "command",
  assistantsMay: "sort papers",
  input: z.strictObject({ paperId: paperIdField }),
  output: z.object({}),
  policy: isStaffOfPaper,
  async handle(context) {
    const { row: paper } = context.found;
    await setPaper(context.tx, paper, { accepts_gaps: true });
    await settlePaper(context, paper.id);
    return {};
  },
});
