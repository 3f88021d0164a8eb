/** What an instructor should look at before they confirm a sheet: all that students wouldn't get, or would get in pieces. */

import type { PageArea, Strip } from "#engines/documents/cutting/strips.ts";
import { firstWordOf } from "./first-words.ts";
import { repeatOf } from "./repeats.ts";
import {
  type ByFile,
  contentOf,
  figureCutBy,
  isBlank,
  outlineOf,
  overlap,
  type Piece,
  type PlacedMark,
  reachesSolution,
  spansOf,
} from "./spans.ts";

export type SheetWarning = Pick<PlacedMark, "file" | "at"> &
  (
    | { readonly kind: "leftOut" | "repeats" | "runningHeads"; readonly strips: readonly Strip[] }
    | { readonly kind: "unmarkedSolution" }
    | { readonly kind: "noSolution"; readonly markId: number }
    | { readonly kind: "figureInSolution"; readonly markId: number }
    | { readonly kind: "cutFigure"; readonly markId: number; readonly figure: PageArea }
  );

type Files = ByFile<{ readonly strips: readonly Strip[]; readonly figures: readonly PageArea[] }>;

/** In reading order. A problem that the instructor has dropped gets none. */
export function warningsOf(marks: readonly PlacedMark[], files: Files): SheetWarning[] {
  const counts = { problems: files.problems.strips.length, solutions: files.solutions.strips.length };
  const spans = spansOf(marks, counts);
  const outline = outlineOf(spans);
  const statements = outline.flatMap(({ problem, parts }) => [problem, ...parts]);
  const isRepeat = repeatOf(statements.flatMap((span) => contentOf(files.problems.strips, span)));
  const targets = new Set(statements.map(({ markId }) => markId));
  const solutions = spans.filter(({ kind, solves }) => kind === "solution" && targets.has(solves));
  const solved = new Set(
    solutions.flatMap((span) => (contentOf(files[span.file].strips, span).every(isBlank) ? [] : span.solves)),
  );

  const unsolved = outline.flatMap(({ problem, parts }) => {
    if (problem.isDropped) return [];
    const open = parts.filter(({ markId }) => !solved.has(markId));
    // Without a solution to any single part, the problem is worked as a whole.
    return open.length < parts.length ? open : solved.has(problem.markId) ? [] : [problem];
  });

  function inFile(file: PlacedMark["file"]): SheetWarning[] {
    const { strips } = files[file];
    const own = spans.filter((span) => span.file === file);
    const taken = marks.filter((mark) => mark.file === file && mark.kind === "figure");
    const isTaken = (area: PageArea | null) =>
      taken.some((mark) => area && mark.area && overlap(mark.area, area));
    // A frame that only touches a line, or that has another drawing beside it, doesn't show all its ink.
    const isFramed = (area: PageArea) => {
      const middle = (area.top + area.bottom) / 2;
      return (
        isTaken({ ...area, top: middle, bottom: middle + 1 }) &&
        files[file].figures.every((figure) => !overlap(figure, area) || isTaken(figure))
      );
    };
    const isFigure = ({ at, area, text }: Piece) =>
      area === null ? taken.some((mark) => mark.at === at) : text === "" && isFramed(area);
    const before = { at: 0, offset: 0, end: own[0]?.at ?? strips.length, endOffset: own[0]?.offset ?? 0 };
    const unused = [before, ...own.filter((span) => !statements.includes(span) && !solutions.includes(span))];
    const leftOut = unused.flatMap((span): SheetWarning[] => {
      const lost = contentOf(strips, span).filter(
        (piece) => !piece.isRunningHead && !isRepeat(piece) && !isFigure(piece),
      );
      return lost.slice(0, 1).map(({ at }) => ({ kind: "leftOut", file, at, strips: lost }));
    });
    const repeats = unused
      .flatMap((span) => contentOf(strips, span))
      .filter((piece) => !isBlank(piece) && isRepeat(piece));
    const isLostHead = (strip: Strip, at: number) =>
      strip.isRunningHead === true && !own.some((span) => span.at === at && span.kind !== "skip");
    const heads = strips.filter(isLostHead);
    const cuts = own.flatMap(({ markId, at, offset }) => {
      const figure = figureCutBy({ at, offset }, files[file]);
      return figure === undefined || isTaken(figure)
        ? []
        : { kind: "cutFigure" as const, file, at, markId, figure };
    });
    // A line that begins like the solutions but has no bar is inside a problem, or follows a question that is inside a solution.
    const announcing = file === "problems" ? announcingWord(own, strips) : null;
    const unmarked = own
      .filter(({ kind }) => announcing !== null && kind !== "skip")
      .flatMap((span) =>
        contentOf(strips, span)
          .filter(({ text }) => text !== "")
          .slice(span.kind === "solution" ? 1 : 0)
          .filter((piece) => firstWordOf(piece) === announcing),
      );
    return [
      ...leftOut,
      ...unmarked.map(({ at }) => ({ kind: "unmarkedSolution" as const, file, at })),
      ...taken.flatMap((mark) =>
        reachesSolution(mark, spans, strips)
          ? { kind: "figureInSolution" as const, file, at: mark.at, markId: mark.markId }
          : [],
      ),
      ...repeats.slice(0, 1).map(({ at }) => ({ kind: "repeats" as const, file, at, strips: repeats })),
      ...(heads.length === 0
        ? []
        : [{ kind: "runningHeads" as const, file, at: strips.findIndex(isLostHead), strips: heads }]),
      ...cuts.filter((cut, at) => cuts.findIndex(({ figure }) => figure === cut.figure) === at),
      ...unsolved.flatMap(({ markId, at }) =>
        file === "problems" ? { kind: "noSolution" as const, file, at, markId } : [],
      ),
    ].sort((one, other) => one.at - other.at);
  }
  return [...inFile("problems"), ...inFile("solutions")];
}

/** The word, such as "Solution:", with which several solutions and most of them begin. Null if there is none. */
function announcingWord(marks: readonly PlacedMark[], strips: readonly Strip[]): string | null {
  const firstSteps = marks.filter(
    ({ kind, solves }, at) =>
      kind === "solution" && (marks[at - 1]?.kind !== "solution" || marks[at - 1]?.solves !== solves),
  );
  const [word = null] =
    [...Map.groupBy(firstSteps, ({ at }) => firstWordOf(strips[at]))].find(
      ([each, alike]) => /\p{L}{4}/u.test(each) && alike.length > Math.max(1, firstSteps.length / 2),
    ) ?? [];
  // An answer key can begin its solutions like the problems.
  const problems = marks.filter(({ kind }) => kind === "problem");
  const alike = problems.filter(({ at }) => firstWordOf(strips[at]) === word);
  return 2 * alike.length > problems.length ? null : word;
}
