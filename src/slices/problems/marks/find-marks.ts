/**
 * Proposes the marks of a sheet: by the usual ways of numbering, by the course's earlier sheets, and by what the instructor
 * has marked. An instructor confirms them, so this only has to be right most of the time. Pure.
 */

import type { Strip } from "#engines/documents/cutting/strips.ts";
import { outlineOf } from "#shared/sheets/spans.ts";
import { type Conventions, conventionsOf, lessonOf, solutionsUnderProblems } from "./conventions.ts";
import { addFigures, withProposedAnswers } from "./finishing.ts";
import { type Looks, sideOf } from "./looks.ts";
import { createMarker, isOwn, type Marker } from "./marker.ts";
import { type FileRole, type Mark, nearestStripOf, type Removed, type SheetFiles, spansIn } from "./marks.ts";
import { problemStarts, type Start, solutionIn, startsLike } from "./numbering.ts";
import { beginningOf, type Opening } from "./openings.ts";
import { addSolutions, solutionStarts } from "./pair-solutions.ts";
import { announcementAt, marksWithin, type Source } from "./within-problem.ts";

export interface Known {
  /** Those that the instructor has set or changed stay as they are. */
  readonly marks?: readonly Mark[];
  /** One of them, whose siblings are wanted. */
  readonly example?: Mark | undefined;
  /** Those that the instructor has removed aren't proposed again. */
  readonly removed?: readonly Removed[] | undefined;
  /** New marks get higher ids. */
  readonly lastId?: number;
  /** The conventions that the course's earlier sheets follow. */
  readonly conventions?: Conventions;
  /** For a new file with solutions, which leaves the marks of the other file as they are. */
  readonly only?: "solutions" | undefined;
}

/** The marks of one file, such as a blank exam. */
export function findMarks(strips: readonly Strip[]): Mark[] {
  const empty = { strips: [], pages: [], figures: [] };
  return proposeMarks({ problems: { ...empty, strips: [...strips] }, solutions: empty }, {});
}

/** All marks of the sheet, in reading order. Problems that it has stay, unless the example is one. */
export function proposeMarks(given: SheetFiles, known: Known): Mark[] {
  const { marks: earlier = [], example, removed = [], only, lastId } = known;
  const files = withoutRunningHeads(given);
  const { strips } = files.problems;
  const lesson = example && lessonOf(example, earlier, files);
  const { looks, ...openings }: Conventions = {
    ...fitting(known.conventions ?? {}, strips),
    ...conventionsOf(earlier, files),
    ...(lesson && { [lesson.convention]: lesson.opening }),
  };
  const marks = only === undefined ? outsideSolutions(earlier, strips, looks) : earlier;
  const solutions = marks.filter(({ kind, isProposed }) => kind === "solution" && !isProposed);
  const announcing = solutionsUnderProblems(marks, files).filter(({ isProposed }) => !isProposed);
  const keepsParts = example?.kind === "solution";
  const sourceOf = (file: FileRole): Source => ({
    file,
    strips: files[file].strips,
    // In a file with solutions, the lines that repeat the problems tell the two apart.
    conventions: { ...openings, ...(looks && file === "problems" && { looks }) },
    taught: lesson?.convention,
    parts:
      file === "problems" && keepsParts
        ? new Map(marks.flatMap(({ kind, at, label }) => (kind === "part" ? [[at, label]] : [])))
        : null,
    ownParts: new Set(
      marks.flatMap((mark) =>
        mark.file === file && mark.kind === "part" && !mark.isProposed && mark.offset === 0 ? mark.at : [],
      ),
    ),
    announced: new Set(file === "problems" ? announcing.map((mark) => nearestStripOf(mark, strips)) : []),
  });
  const marker = createMarker(marks, files, {
    isKept: ({ file }) => file !== (only ?? file),
    removed,
    lastId,
  });
  const pairing = (from: number) => ({
    outline: outlineOf(spansIn(marker.marks(), files)),
    problemStrips: strips,
    from,
  });
  if (only === undefined) {
    const source = sourceOf("problems");
    const apart = solutions.filter(
      (mark) => mark.file === "problems" && !source.announced.has(nearestStripOf(mark, strips)),
    );
    // Only a numbered solution shows that what follows it isn't a problem after all.
    const isSure = ({ kind, isProposed }: Mark) =>
      kind === "problem" && (!isProposed || lesson?.convention !== "solution");
    const lastProblemAt = marks.findLast(isSure)?.at ?? -1;
    const keyAts = [answerKeyAt(source), ...apart.map(({ at }) => at)].filter((at) => at > lastProblemAt);
    const end = Math.min(strips.length, ...keyAts);
    const taught = example?.kind === "problem" && lesson ? { opening: lesson.opening, at: example.at } : null;
    addProblems(marker, source, { marks, removed, end, taught });
    if (end < strips.length) {
      marker.add({ file: "problems", at: end, kind: "skip" });
      addSolutions(marker, source, pairing(end));
    }
    addFigures(marker, files);
  }
  addSolutions(marker, sourceOf("solutions"), pairing(0));
  return withProposedAnswers(marker.marks(), files);
}

/** A sheet without solutions can have figures or colored hints too, so an earlier sheet's looks must be in most of its problems. */
function fitting({ looks, ...openings }: Conventions, strips: readonly Strip[]): Conventions {
  if (looks === undefined) return openings;
  const starts = problemStarts(strips, 0, strips.length, openings.problem);
  const solved = starts.filter(({ at }, place) =>
    strips.slice(at + 1, starts[place + 1]?.at).some((strip) => sideOf(strip, looks) === "solution"),
  );
  return 2 * solved.length > starts.length ? { ...openings, looks } : openings;
}

/** A numbered line with the look of a solution was only taken for a problem or a part, unless the instructor relies on it. */
function outsideSolutions(
  marks: readonly Mark[],
  strips: readonly Strip[],
  looks: Looks | undefined,
): Mark[] {
  const solved = new Set(marks.flatMap((mark) => (isOwn(mark) ? mark.solves : [])));
  return marks.filter(
    (mark) =>
      (mark.kind !== "problem" && mark.kind !== "part") ||
      isOwn(mark) ||
      solved.has(mark.markId) ||
      sideOf(strips[mark.at], looks) !== "solution",
  );
}

/** With their parts, and the solutions that follow them. */
function addProblems(marker: Marker, source: Source, problems: Problems): void {
  const { file } = source;
  const isMarked = (marks: readonly Removed[], at: number) =>
    marks.some((mark) => mark.kind === "problem" && mark.at === at);
  const starts = startsOf(source, problems).filter(
    ({ at }) => at < problems.end && (isMarked(problems.marks, at) || !isMarked(problems.removed, at)),
  );
  for (const [place, start] of starts.entries()) {
    const problemId = start.ownId ?? marker.add({ file, at: start.at, kind: "problem", label: start.label });
    if (problemId === 0) continue;
    const ids = new Map<string, number>();
    for (const { at, kind, label } of marksWithin(source, start, starts[place + 1]?.at ?? problems.end))
      if (kind === "part") ids.set(label, marker.add({ file, at, kind, label }));
      else marker.add({ file, at, kind, solves: kind === "solution" ? ids.get(label) || problemId : 0 });
  }
}

/** Blanks out the pages' running headers, whose text would otherwise be mistaken for problem numbers. */
function withoutRunningHeads({ problems, solutions }: SheetFiles): SheetFiles {
  const blank = (strips: Strip[]) =>
    strips.map((strip) => (strip.isRunningHead ? { ...strip, text: "", drawing: 0 } : strip));
  return {
    problems: { ...problems, strips: blank(problems.strips) },
    solutions: { ...solutions, strips: blank(solutions.strips) },
  };
}

interface Problems {
  readonly marks: readonly Mark[];
  readonly removed: readonly Removed[];
  readonly end: number;
  readonly taught: { readonly opening: Opening; readonly at: number } | null;
}

/** `ownId` is that of the instructor's mark, which can be inside the line above. */
type ProblemStart = Start & { readonly ownId?: number };

/** Where the problems begin, in order. */
function startsOf({ strips, conventions }: Source, { marks, end, taught }: Problems): ProblemStart[] {
  const asked = strips.map((strip) =>
    sideOf(strip, conventions.looks) === "solution" ? { ...strip, text: "" } : strip,
  );
  const found = problemStarts(asked, 0, end, conventions.problem);
  const problems = marks.filter(({ kind }) => kind === "problem");
  if (problems.length === 0) return found;
  const others = problems.filter(({ at }) => at !== taught?.at);
  const isInGap = ({ at, label }: Pick<Start, "at" | "label">) =>
    Number(others.findLast((mark) => mark.at < at)?.label) < Number(label) &&
    Number(label) < Number(others.find((mark) => mark.at > at)?.label);
  // An example that fills a gap in the numbers confirms the series around it, even if it looks different.
  const fillsGap = problems.some((mark) => mark.at === taught?.at && isInGap(mark));
  const alike = (taught === null ? [] : startsLike(taught.opening, strips, taught.at)).filter(
    (start) => !fillsGap || isInGap(start),
  );
  // One odd problem that was missed is no reason to drop a whole series.
  const replaces = taught !== null && !fillsGap && alike.length > 1 && 2 * alike.length >= problems.length;
  const isLike = (strip: Strip | undefined) => strip && taught && beginningOf(strip, taught.opening);
  const kept = problems.filter(({ at, isProposed }) => !isProposed || !replaces || isLike(strips[at]));
  const restAt = (at: number) => [...alike, ...found].find((start) => start.at === at)?.rest ?? "";
  const added = alike.filter((start) => !kept.some((mark) => nearestStripOf(mark, strips) === start.at));
  return [
    ...kept.map((mark) => ({
      at: nearestStripOf(mark, strips),
      label: mark.label,
      rest: restAt(nearestStripOf(mark, strips)),
      ...(isOwn(mark) && { ownId: mark.markId }),
    })),
    ...added,
  ]
    .sort((one, other) => one.at - other.at)
    .map((start, place) =>
      taught !== null && taught.opening.by !== "number" ? { ...start, label: String(place + 1) } : start,
    );
}

/** Where solutions begin that follow all problems, as in a textbook, or the end of the file. */
function answerKeyAt(source: Source): number {
  const { strips, conventions } = source;
  const { solution, problem, looks } = conventions;
  const at = strips.findIndex(
    (strip, place) =>
      (announcementAt(place, source) !== null &&
        (sideOf(strip, looks) !== "solution" || solutionIn(strip) !== null)) ||
      (solution?.by === "number" &&
        solution.shape !== problem?.shape &&
        beginningOf(strip, solution) !== null),
  );
  if (at < 0) return strips.length;
  const before = problemStarts(strips, 0, at, problem);
  const labels = new Set(before.map(({ label }) => label));
  const after = solutionStarts(source, at).filter(({ label }) => labels.has(label));
  const lastParts = before.slice(-1).flatMap((start) => marksWithin(source, start, at));
  return before.length > 1 && after.length > 1 && lastParts[0]?.label !== after[0]?.label
    ? at
    : strips.length;
}
