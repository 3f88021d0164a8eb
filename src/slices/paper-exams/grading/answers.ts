/** An answer as graders and students see it: its pictures and its grade. */

import { z } from "zod";
import type { Time } from "#base/time.ts";
import {
  ChosenLevel,
  deductionFields,
  fromHundredths,
  type MayRequestRegrade,
  mayRequestRegrade,
  type RegradeRequestRow,
  type Score,
  shownScore,
  shownSince,
} from "#slices/grading/api.ts";
import { fileReader } from "../files.ts";
import { isReturned } from "../papers/papers.ts";
import { regionPrefix } from "../scans/cut-pages.ts";
import type { PaperPicture } from "../schema.ts";
import { PageNote } from "../stored-values.ts";
import type { AnswerRow, Db, ExamRow, PageRow, PaperRow, QuestionRow } from "../tables.ts";

export const gradeFields = {
  points: z.number().nullable().meta({ description: "Null until it's graded." }),
  ...deductionFields,
  comment: z.string().meta({ description: "Markdown." }),
  notes: z.array(PageNote),
  levels: z
    .array(ChosenLevel)
    .meta({ description: "What the grader chose in the rubric, before it's scaled." }),
} as const;

/** `score` is null unless a person has graded it. */
export function shownGrade(answer: AnswerRow | undefined, score: Score | null) {
  const { hundredths = null, notes = [] } = answer ?? {};
  const points = hundredths === null ? null : fromHundredths(hundredths);
  return { points, notes, ...shownScore(score), ...(score === null && { startPoints: points ?? 0 }) };
}

/** Loads the pictures of a paper's placed pages. They never include an original or a name. With `names`, only those are loaded. */
export async function pictureReader(db: Db, pages: readonly PageRow[], names?: readonly string[]) {
  const fileOf = await fileReader(db, pages, names);
  const named = (page: PageRow, fits: (name: string) => boolean): PaperPicture[] =>
    page.pictures.flatMap(({ name, box }) => {
      const file = fits(name) ? fileOf(page, name) : null;
      return file === null ? [] : { pageId: page.id, box, file };
    });
  const whole = (page: PageRow) => named(page, (name) => name === "page");
  return {
    page: whole,
    /** Its regions, and the extra pages that answer it. `among` is for pages of several papers. */
    answer: (question: QuestionRow, among = pages) =>
      among.flatMap((page) =>
        page.question_ids.includes(question.id)
          ? whole(page)
          : named(page, (name) => name.startsWith(regionPrefix(question))),
      ),
  };
}

/**
 * Where more of an answer could be than its pictures show: missing pages, and extra pages that belong to no question. `pages` are
 * the paper's placed pages.
 */
export function gapsOf(paper: PaperRow, pages: readonly PageRow[], { areas }: QuestionRow) {
  return {
    missingPages: paper.missing_pages.filter((number) => areas.some(({ page }) => page === number)),
    otherPages: pages.filter((page) => page.number === 0 && page.question_ids.length === 0).length,
  };
}

/** `earlier` is the latest request about the same answer. */
export function mayRequest(
  exam: ExamRow,
  paper: PaperRow,
  earlier: RegradeRequestRow | undefined,
  { now, overriddenAt }: { readonly now: Time; readonly overriddenAt: number | null },
): MayRequestRegrade {
  const releasedAt = isReturned(exam, paper) ? shownSince(paper.returned_at, overriddenAt) : null;
  return mayRequestRegrade({
    releasedAt,
    regradeRequestDays: exam.regrade_request_days,
    earlier: earlier ?? null,
    now,
  });
}
