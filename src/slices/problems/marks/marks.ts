/** Marks say where the problems, parts and solutions of a sheet begin. Each holds until the next one in its file. */
import { z } from "zod";

export const FileRole = z
  .enum(["problems", "solutions"])
  .meta({ id: "SheetFileRole", description: "The file with the problems can have solutions too." });
export type FileRole = z.output<typeof FileRole>;

export const marksMax = 900;
export const labelLengthMax = 24;
export const answerLengthMax = 300;

export const Mark = z
  .strictObject({
    markId: z
      .int()
      .min(1)
      .max(1_000_000)
      .meta({ description: "Students' work stays with a problem or part for as long as this does." }),
    file: FileRole,
    at: z.int().min(0).meta({ description: "The index of its first strip." }),
    kind: z
      .enum(["problem", "part", "solution", "skip"])
      .meta({ id: "SheetMarkKind", description: "Students never see what follows `skip`." }),
    label: z
      .string()
      .trim()
      .max(labelLengthMax)
      .default("")
      .meta({ description: "Of a problem or part, such as 3 or b." }),
    solves: z
      .int()
      .min(0)
      .default(0)
      .meta({ description: "For a solution: the `markId` of its problem or part." }),
    hint: z.string().trim().max(1_000).default("").meta({ description: "Markdown." }),
    answer: z
      .string()
      .trim()
      .max(answerLengthMax)
      .default("")
      .meta({ description: "The final answer: a number, an expression or a few words." }),
    isDropped: z
      .boolean()
      .default(false)
      .meta({ description: "Leaves out a problem, with its parts and solutions." }),
  })
  .meta({ id: "SheetMark" });
export type Mark = z.output<typeof Mark>;

/** The strips from `at` up to `end`. */
export type Span = Mark & { readonly end: number };

/** In reading order. Marks at the same strip keep their order, as in "1. (a) Show that". */
export function spansOf(marks: readonly Mark[], stripCounts: Readonly<Record<FileRole, number>>): Span[] {
  return FileRole.options.flatMap((file) =>
    marks
      .filter((mark) => mark.file === file)
      .toSorted((one, other) => one.at - other.at)
      .map((mark, at, all) => ({ ...mark, end: all[at + 1]?.at ?? stripCounts[file] })),
  );
}

export interface OutlinedProblem {
  readonly problem: Span;
  readonly parts: Span[];
}

/** A part belongs to the last problem before it. */
export function outlineOf(spans: readonly Span[]): OutlinedProblem[] {
  const problems: OutlinedProblem[] = [];
  for (const span of spans) {
    if (span.kind === "problem") problems.push({ problem: span, parts: [] });
    if (span.kind === "part") problems.at(-1)?.parts.push(span);
  }
  return problems;
}
