/** Turns the marks of a sheet into problems with their parts, and the steps of each solution. Pure. */

import { areasOf, type PageArea, type Strip, type StrippedFile } from "#engines/documents/cutting/cut.ts";
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import type { Span } from "../marks/marks.ts";
import { type FileRole, type Mark, outlineOf, spansOf } from "../marks/marks.ts";
import type { Part } from "../stored-values.ts";
import type { ProblemsTable } from "../tables.ts";

export type CutProblem = Pick<
  ProblemsTable,
  "mark_id" | "label" | "text" | "statement" | "parts" | "part_count"
>;

const stepsMax = 6;
/** A shorter run, such as a heading or "Therefore:", is no step of its own. */
const stepCharactersMin = 90;
/** Of the texts that are only compared, or given to a model. */
const textCharactersMax = { problem: 1_500, part: 6_000 };

/** Strips of one file that follow each other. */
interface Run {
  readonly file: FileRole;
  readonly strips: readonly Strip[];
}

/** `pictureOf` gives the id of the picture of an area of a PDF. */
export function cutProblems(
  marks: readonly Mark[],
  files: Readonly<Record<FileRole, StrippedFile>>,
  pictureOf: (file: FileRole, area: PageArea) => string,
): CutProblem[] {
  const spans = spansOf(marks, {
    problems: files.problems.strips.length,
    solutions: files.solutions.strips.length,
  });
  const runOf = ({ file, at, end }: Span): Run => ({ file, strips: files[file].strips.slice(at, end) });
  const spansSolving = (...solved: Span[]) =>
    spans
      .filter(({ kind, solves }) => kind === "solution" && solved.some(({ markId }) => markId === solves))
      .map(runOf);

  function markdownOf(runs: readonly Run[]): string {
    const fragments = runs.flatMap(({ file, strips }) => [
      ...strips.flatMap(({ markdown }) => markdown || []),
      ...areasOf(strips).map((area) => {
        const inside = strips.filter((each) => each.area?.page === area.page && each.area.left === area.left);
        return `![${asMarkdown(
          inside
            .map(({ text }) => text)
            .join(" ")
            .slice(0, 5_000)
            .toWellFormed(),
        )}](image:${pictureOf(file, area)})`;
      }),
    ]);
    return fragments.join("\n\n");
  }

  function partOf(own: Span, statement: readonly Span[], solution: readonly Run[], stem: Span): Part {
    return {
      partId: own.markId,
      label: own.kind === "part" ? own.label : "",
      statement: markdownOf(statement.map(runOf)),
      hint: own.hint,
      answer: own.answer,
      reader: 2,
      steps: stepsOf(solution).map(markdownOf),
      text: textOf([stem, ...statement].map(runOf), textCharactersMax.part),
      solutionText: textOf(solution, textCharactersMax.part),
    };
  }

  return outlineOf(spans)
    .filter(({ problem }) => !problem.isDropped)
    .map(({ problem, parts }) => {
      const text = textOf([problem, ...parts].map(runOf), textCharactersMax.problem);
      // A solution that isn't divided would give later parts away, so such a problem is worked as a whole.
      const isWhole =
        parts.length === 0 ||
        (spansSolving(...parts).length === 0 &&
          spansSolving(problem).length > 0 &&
          parts.every(({ answer }) => answer === ""));
      const hint = [problem, ...parts].flatMap((each) => each.hint || []).join("\n\n");
      const isDivided = spansSolving(...parts).length > 0;
      const made = isWhole
        ? [partOf({ ...problem, hint }, parts, spansSolving(problem), problem)]
        : parts.map((part, at) => {
            const hasCommon = at === (isDivided ? 0 : parts.length - 1);
            return partOf(
              { ...part, hint: part.hint || problem.hint },
              [part],
              hasCommon ? spansSolving(problem, part) : spansSolving(part),
              problem,
            );
          });
      return {
        mark_id: problem.markId,
        label: problem.label,
        text,
        statement: markdownOf([runOf(problem)]),
        parts: made,
        part_count: made.length,
      };
    });
}

function textOf(runs: readonly Run[], lengthMax: number): string {
  const lines = runs.flatMap(({ strips }) => strips.map(({ text }) => text));
  return lines.join("\n").replaceAll("\0", "").slice(0, lengthMax).toWellFormed();
}

/** A step ends with a sentence or a displayed formula, and all have about the same length. */
function stepsOf(solution: readonly Run[]): Run[][] {
  // A picture or a line of handwriting has no text.
  const sizeOf = ({ text }: Strip) => text.length || stepCharactersMin / 3;
  const total = solution.flatMap(({ strips }) => strips).reduce((sum, strip) => sum + sizeOf(strip), 0);
  const wanted = Math.max(stepCharactersMin, total / stepsMax);
  const steps: { file: FileRole; strips: Strip[] }[][] = [];
  let [size, left, hasEnded] = [0, total, true];
  for (const { file, strips } of solution)
    for (const strip of strips) {
      if (steps.length === 0 || (hasEnded && size >= wanted && left >= stepCharactersMin / 2)) {
        steps.push([]);
        size = 0;
      }
      const [step = [], run] = [steps.at(-1), steps.at(-1)?.at(-1)];
      if (run?.file === file) run.strips.push(strip);
      else step.push({ file, strips: [strip] });
      size += sizeOf(strip);
      left -= sizeOf(strip);
      hasEnded =
        strip.area === null
          ? strip.style !== "heading" && !strip.text.endsWith(":")
          : /(?:^|[.!?。؟])$/.test(strip.text);
    }
  return steps;
}
