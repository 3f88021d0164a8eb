/** The API's types for paper exams, and their limits. */

import { z } from "zod";
import { Box } from "#engines/documents/scans/geometry.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField } from "#slices/courses/api.ts";

export const blankPagesMax = 40;
export const blankBytesMax = 30_000_000;
export const questionsMax = 100;
/** In one question. */
export const areasMax = 6;
export const boxesMax = 12;
/** In one exam. */
export const papersMax = 3_000;
export const scannedPagesMax = 30_000;
export const copiesPerPrintMax = 400;
/** A stack is in memory twice while it's read. */
export const stackBytesMax = 200_000_000;
export const stackPagesMax = 2_500;
/** In one paper, with its extra and doubled pages. */
export const paperPagesMax = 120;
/** For each student. */
export const homeworkPagesMax = 40;
export const photoBytesMax = 50_000_000;
/** For one answer. */
export const commentLengthMax = 4_000;

export const examIdField = idField("the paper exam or handwritten homework");
export const paperIdField = idField("the paper");
export const pageIdField = idField("the page");
export const questionIdField = idField("the question");
export const answerIdField = idField("the answer");
export const turnsField = z.int().min(0).max(3).default(0).meta({ description: "Quarter turns clockwise." });

export const PageState = z.enum(["unsorted", "placed", "unplaced", "blank", "discarded"]).meta({
  id: "ScannedPageState",
  description: "An `unplaced` page needs a person. Homework is `unsorted` until it's submitted.",
});
export type PageState = z.output<typeof PageState>;

export const UnplacedReason = z
  .enum(["no_code", "unknown", "other_exam", "duplicate"])
  .meta({ id: "UnplacedPageReason", description: "With `no_code`, it looks like a page of the exam." });
export type UnplacedReason = z.output<typeof UnplacedReason>;

export const PaperPicture = z
  .object({ pageId: z.string(), box: Box, file: FileReference })
  .meta({ id: "PaperPicture", description: "A part of a page, or all of it." });
export type PaperPicture = z.output<typeof PaperPicture>;

/** Longer instructions belong on the question sheet. */
export const instructionsField = z
  .string()
  .max(10_000)
  .meta({ description: "Markdown. Students see it once homework has opened, and never for an exam." });
