/** The warnings about one problem or part: that it may be incomplete, or show its answer. */

import type { PageArea, StrippedFile } from "#engines/documents/cutting/strips.ts";
import { type ByFile, contentOf, isBlank, overlap, type Piece, type PlacedMark, type Span } from "./spans.ts";

/**
 * - `noSolution`, or `answerInside` if it's likely that students see the answer before they try.
 * - `sharedScan`: its solution is on a scan in the same file. Print and handwriting are often side by side there, and a bar can't part them.
 * - `lacksFigure`: a model says that its figure is in a solution.
 * - `figureInPart`: students only get this figure once they reach its part.
 * - `afterGap`: its number doesn't follow the one before, so a problem was probably missed.
 */
export interface ProblemWarning extends Pick<PlacedMark, "file" | "at" | "markId"> {
  readonly kind: "noSolution" | "answerInside" | "sharedScan" | "lacksFigure" | "figureInPart" | "afterGap";
}

type Asked = Span<PlacedMark>;

export const isInFigure = ({ text, area }: Piece, figures: readonly PageArea[]) =>
  text === "" && area !== null && figures.some((figure) => overlap(figure, area));

/** A problem that the instructor has dropped gets none. */
export function problemWarningsOf(
  outline: readonly { readonly problem: Asked; readonly parts: readonly Asked[] }[],
  { solutions, marks }: { readonly solutions: readonly Asked[]; readonly marks: readonly PlacedMark[] },
  files: ByFile<StrippedFile>,
): ProblemWarning[] {
  const { pages, figures } = files.problems;
  const piecesOf = (span: Asked) => contentOf(files[span.file].strips, span);
  const solved = new Set(solutions.flatMap((span) => (piecesOf(span).every(isBlank) ? [] : span.solves)));
  const own = solutions.filter(({ file }) => file === "problems");
  const isScanned = ({ area }: Piece) => area !== null && pages[area.page - 1]?.isScan;
  const solvedOnScan = new Set(own.flatMap((span) => (piecesOf(span).some(isScanned) ? span.solves : [])));
  const taken = marks.filter(({ kind }) => kind === "figure");
  const loose = figures.filter((figure) => !taken.some(({ area }) => area !== null && overlap(area, figure)));
  const hasOwnFigure = ({ markId }: Asked) => taken.some(({ solves }) => solves === markId);
  const hasLooseFigure = (span: Asked) => piecesOf(span).some((piece) => isInFigure(piece, loose));

  /** `asked` is what students see while they work on `span`. */
  function aboutAnswer(span: Asked, asked: readonly Asked[], needsSolution: boolean) {
    const isUnsolved = needsSolution && !solved.has(span.markId);
    // In a file with solutions, the answer may have been drawn into the question's figure.
    const hasFigure = asked.some((each) => hasOwnFigure(each) || hasLooseFigure(each));
    if (own.length > 0 && (isUnsolved || hasFigure)) return warning("answerInside", span);
    return isUnsolved ? warning("noSolution", span) : [];
  }

  return outline.flatMap(({ problem, parts }, at) => {
    if (problem.isDropped) return [];
    const all = [problem, ...parts];
    // Without a solution to any single part, the problem is worked as a whole.
    const isDivided = parts.some(({ markId }) => solved.has(markId));
    const laterParts = isDivided ? parts.slice(1) : [];
    const hasGap = Number(problem.label) - Number(outline[at - 1]?.problem.label) > 1;
    return [
      hasGap ? warning("afterGap", problem) : [],
      all.some(({ markId }) => solvedOnScan.has(markId)) ? warning("sharedScan", problem) : [],
      problem.lacksFigure && !hasOwnFigure(problem) ? warning("lacksFigure", problem) : [],
      isDivided
        ? all.flatMap((span) => aboutAnswer(span, [span], span !== problem))
        : aboutAnswer(problem, all, true),
      laterParts.filter(hasLooseFigure).map((part) => warning("figureInPart", part)),
    ].flat();
  });
}

function warning(kind: ProblemWarning["kind"], { file, at, markId }: Asked): ProblemWarning {
  return { kind, file, at, markId };
}
