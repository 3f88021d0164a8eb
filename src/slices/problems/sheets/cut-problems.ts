/** Turns the marks of a sheet into problems with their parts, and the steps of each solution. Pure. */

import { areasOf, type Cut } from "#engines/documents/cutting/cut.ts";
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { contentOf, outlineOf, overlap, type Piece, type Span } from "#shared/sheets/spans.ts";
import { type FileRole, type Mark, type SheetFiles, type SheetText, spansIn } from "../marks/marks.ts";
import type { Part, PictureText } from "../stored-values.ts";
import type { ProblemsTable } from "../tables.ts";
import { createTexts } from "./picture-texts.ts";
import { type Run, stepsOf } from "./steps.ts";

export type CutProblem = Pick<
  ProblemsTable,
  "mark_id" | "label" | "text" | "statement" | "parts" | "part_count" | "picture_texts"
>;

/** The length limits of the texts that are only compared, or given to a model. */
const textCharactersMax = { problem: 1_500, part: 6_000 };
const descriptionCharactersMax = 5_000;

/** `pictureOf` gives the id of the picture of a cut of a PDF. */
export function cutProblems(
  { marks, texts: written }: { readonly marks: readonly Mark[]; readonly texts: readonly SheetText[] },
  files: SheetFiles,
  pictureOf: (file: FileRole, cut: Cut) => string,
): CutProblem[] {
  const spans = spansIn(marks, files);
  const figures = marks.filter(({ kind }) => kind === "figure");
  const texts = createTexts(written, { spans, figures, files });
  /** The texts for the pictures of the problem that is being made. */
  let pictureTexts: PictureText[] = [];

  function runOf(span: Span<Mark>): Run {
    const { file } = span;
    const isFigure = ({ at, area }: Piece) =>
      area === null && figures.some((each) => each.file === file && each.at === at);
    return { file, pieces: contentOf(files[file].strips, span).filter((piece) => !isFigure(piece)) };
  }

  const spansSolving = (...solved: Span<Mark>[]) =>
    spans.filter(({ kind, solves }) => kind === "solution" && solved.some(({ markId }) => markId === solves));

  function pictureMarkdown(
    file: FileRole,
    cut: Cut,
    pieces: readonly Piece[],
    text: Omit<PictureText, "imageId"> | null,
  ) {
    const imageId = pictureOf(file, cut);
    if (text !== null) pictureTexts.push({ imageId, ...text });
    const description = text?.isByModel
      ? text.markdown
      : pieces.map((piece) => piece.prose ?? piece.text).join(" ");
    const line = description.replaceAll(/\s+/g, " ").trim().slice(0, descriptionCharactersMax).toWellFormed();
    return `![${asMarkdown(line)}](image:${imageId})`;
  }

  function markdownOf(runs: readonly Run[]): string {
    const fragments = runs.flatMap(({ file, pieces }) => [
      ...pieces.flatMap(({ markdown }) => markdown || []),
      ...areasOf(pieces).map((area) => {
        const inside = pieces.filter((piece) => piece.area !== null && overlap(piece.area, area));
        const blanks = figures.flatMap((each) =>
          each.file === file && each.area && overlap(each.area, area) ? each.area : [],
        );
        return pictureMarkdown(file, { ...area, blanks }, inside, texts.ofPieces(file, inside));
      }),
    ]);
    return fragments.join("\n\n");
  }

  function figureMarkdown(figure: Mark): string {
    const { file, at, area } = figure;
    if (area === null) return files[file].strips[at]?.markdown ?? "";
    return pictureMarkdown(file, area, [], texts.ofFigure(figure));
  }

  function wordsOf(some: readonly Span<Mark>[], lengthMax: number, own: readonly Mark[] = []): string {
    const lines = some.map(runOf).map(({ file, pieces }) => {
      const text = texts.ofPieces(file, pieces);
      return text?.isByModel ? text.markdown : pieces.map((piece) => piece.text).join("\n");
    });
    const descriptions = own.flatMap((figure) => texts.ofFigure(figure)?.markdown ?? []);
    return [...lines, ...descriptions]
      .filter(Boolean)
      .join("\n")
      .replaceAll("\0", "")
      .slice(0, lengthMax)
      .toWellFormed();
  }

  return outlineOf(spans)
    .filter(({ problem }) => !problem.isDropped)
    .map(({ problem, parts }) => {
      pictureTexts = [];
      const ownFigures = figures.filter(({ solves }) =>
        [problem, ...parts].some(({ markId }) => markId === solves),
      );
      const statement = [markdownOf([runOf(problem)]), ...ownFigures.map(figureMarkdown)]
        .filter(Boolean)
        .join("\n\n");

      function partOf(own: Span<Mark>, asked: readonly Span<Mark>[], solution: readonly Span<Mark>[]): Part {
        return {
          partId: own.markId,
          label: own.kind === "part" ? own.label : "",
          statement: markdownOf(asked.map(runOf)),
          hint: own.hint,
          answer: own.answer,
          steps: stepsOf(
            solution.map((span) => ({ span, ...runOf(span) })),
            files,
            written,
          ).map(markdownOf),
          text: wordsOf([problem, ...asked], textCharactersMax.part, ownFigures),
          solutionText: wordsOf(solution, textCharactersMax.part),
        };
      }

      // A solution that isn't divided would give later parts away, so such a problem is worked as a whole.
      const isDivided = spansSolving(...parts).length > 0;
      const isWhole =
        parts.length === 0 ||
        (!isDivided && spansSolving(problem).length > 0 && parts.every(({ answer }) => answer === ""));
      const hint = [problem, ...parts].flatMap((each) => each.hint || []).join("\n\n");
      const made = isWhole
        ? [partOf({ ...problem, hint }, parts, spansSolving(problem))]
        : parts.map((part, at) => {
            const hasCommon = at === (isDivided ? 0 : parts.length - 1);
            const solution = hasCommon ? spansSolving(problem, part) : spansSolving(part);
            return partOf({ ...part, hint: part.hint || problem.hint }, [part], solution);
          });
      return {
        mark_id: problem.markId,
        label: problem.label,
        text: wordsOf([problem, ...parts], textCharactersMax.problem),
        statement,
        parts: made,
        part_count: made.length,
        picture_texts: pictureTexts,
      };
    });
}
