/** Marks say where the problems, parts and solutions of a sheet begin. Each holds until the next one in its file. */
import { z } from "zod";
import { PageArea, type Strip, type StrippedFile } from "#engines/documents/cutting/strips.ts";
import { type ByFile, type Span, spansOf } from "#shared/sheets/spans.ts";
import { pageTextCharactersMax } from "#slices/materials/api.ts";

export const FileRole = z
  .enum(["problems", "solutions"])
  .meta({ id: "SheetFileRole", description: "The file with the problems can have solutions too." });
export type FileRole = z.output<typeof FileRole>;

export const marksMax = 900;
export const markIdMax = 1_000_000;
export const labelLengthMax = 24;
export const hintLengthMax = 1_000;
export const answerLengthMax = 300;

export const Mark = z
  .strictObject({
    markId: z
      .int()
      .min(1)
      .max(markIdMax)
      .meta({ description: "Students' work stays with a problem or part for as long as this does." }),
    file: FileRole,
    at: z.int().min(0).meta({ description: "The index of its first strip." }),
    offset: z
      .number()
      .min(0)
      .default(0)
      .meta({ description: "In a PDF: how many points below the top of that strip it begins." }),
    kind: z.enum(["problem", "part", "solution", "skip", "figure"]).meta({
      id: "SheetMarkKind",
      description:
        "Students never see what follows `skip`. A `figure` takes its strip or its `area` out of what is around it, and shows it with a whole problem.",
    }),
    area: z
      .strictObject(PageArea.shape)
      .meta({ id: "SheetFigureArea" })
      .nullable()
      .default(null)
      .meta({ description: "Of a figure in a PDF." }),
    label: z
      .string()
      .trim()
      .max(labelLengthMax)
      .default("")
      .meta({ description: "Of a problem or part, such as 3 or b." }),
    solves: z.int().min(0).default(0).meta({
      description:
        "For a solution or a figure: the `markId` of its problem or part. A second solution right after one is its next step.",
    }),
    hint: z.string().trim().max(hintLengthMax).default("").meta({ description: "Markdown." }),
    answer: z
      .string()
      .trim()
      .max(answerLengthMax)
      .default("")
      .meta({ description: "The final answer: a number, an expression or a few words." }),
    proposedAnswer: z
      .string()
      .trim()
      .max(answerLengthMax)
      .default("")
      .meta({ description: "Read from the solution. It only counts once it's copied to `answer`." }),
    isAnswerDismissed: z
      .boolean()
      .exactOptional()
      .meta({ description: "If true, no final answer is proposed again." }),
    isProposed: z
      .boolean()
      .default(false)
      .meta({ description: "Whether Lyceum has set it, and may replace it with a better proposal." }),
    isDropped: z
      .boolean()
      .default(false)
      .meta({ description: "Leaves out a problem, with its parts and solutions." }),
    lacksFigure: z
      .boolean()
      .exactOptional()
      .meta({ description: "A model says that the problem needs a figure which lies in a solution." }),
  })
  .meta({ id: "SheetMark" });
export type Mark = z.output<typeof Mark>;

/** A mark whose file and id aren't known yet. A solution names its part by the label, or none. */
export type Found = Pick<Mark, "at" | "kind" | "label">;

export const Removed = Mark.pick({ file: true, at: true, kind: true }).meta({
  id: "SheetRemovedMark",
  description: "Where a mark was that you have removed.",
});
export type Removed = z.output<typeof Removed>;

/** A mark that Lyceum proposes. */
export function proposedMark(fields: Pick<Mark, "markId" | "file" | "at" | "kind"> & Partial<Mark>): Mark {
  return Mark.parse({ isProposed: true, ...fields });
}

/** The highest id that the sheet has ever saved. New marks come after it. */
export const lastMarkIdOf = (sheet: { readonly last_mark_id: number; readonly marks: readonly Mark[] }) =>
  Math.max(sheet.last_mark_id, ...sheet.marks.map(({ markId }) => markId));

export type SheetFiles = ByFile<StrippedFile>;

/** The strip whose top is nearest to a mark. The instructor may have moved the mark a little higher or lower. */
export function nearestStripOf({ at, offset }: Mark, strips: readonly Strip[]): number {
  const area = strips[at]?.area;
  return area && 2 * offset > area.bottom - area.top ? at + 1 : at;
}

/** The spans of a sheet's marks, in reading order. */
export function spansIn(marks: readonly Mark[], { problems, solutions }: SheetFiles): Span<Mark>[] {
  return spansOf(marks, { problems: problems.strips.length, solutions: solutions.strips.length });
}

/** A model stops reading a sheet at either limit. That's about 60 dense pages. */
export const textsMax = 2_500;
export const sheetTextCharactersMax = 200_000;

export const charactersIn = (texts: readonly SheetText[]) =>
  texts.reduce((sum, { markdown }) => sum + markdown.length, 0);

export const SheetText = z
  .strictObject({
    file: FileRole,
    at: z.int().min(0).meta({ description: "The index of its first strip." }),
    end: z.int().min(1).meta({ description: "The index after its last strip." }),
    isFigure: z
      .boolean()
      .meta({ description: "Whether it describes a figure. That can lie next to other text." }),
    markdown: z.string().max(pageTextCharactersMax),
  })
  .meta({
    id: "SheetText",
    description: "A paragraph of a PDF as a model wrote it down, or as an instructor corrected that.",
  });
export type SheetText = z.output<typeof SheetText>;
