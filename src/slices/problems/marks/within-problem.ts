/** Finds the parts and solutions inside one problem. Pure. */
import type { Strip } from "#engines/documents/cutting/strips.ts";
import { labelsAfter } from "#shared/sheets/labels.ts";
import type { Convention } from "./conventions.ts";
import { isGrayInk, sideOf } from "./looks.ts";
import type { Found, Mark } from "./marks.ts";
import { firstPartLabels, nextPartLabel, partLabelIn, type Start, solutionIn } from "./numbering.ts";
import { beginningOf, beginningOfText, type Opening } from "./openings.ts";
import { type Lines, withEnds } from "./solution-ends.ts";

/** A file, and what is known about it. */
export interface Source extends Lines {
  readonly file: Mark["file"];
  /** The strips at which the instructor says that a solution begins, under its problem. */
  readonly announced: ReadonlySet<number>;
  /** The convention that the instructor has just shown. It wins over all others. */
  readonly taught: Convention | undefined;
  /** If the parts stay as they are: their labels, by their strips. */
  readonly parts: ReadonlyMap<number, string> | null;
}

/** Null unless a solution is announced at this strip. */
export function announcementAt(
  at: number,
  { strips, conventions, announced }: Source,
): Pick<Start, "rest"> | null {
  const strip = strips[at];
  if (strip === undefined) return null;
  const { announcement, looks } = conventions;
  // The look of all lines says more than the look of a first one.
  const learned =
    announcement && !(looks && announcement.by === "look") ? beginningOf(strip, announcement) : null;
  const isShown = announced.has(at) || sideOf(strip, looks) === "solution";
  return solutionIn(strip) ?? learned ?? (isShown ? { rest: strip.text } : null);
}

interface Line {
  readonly strip: Strip;
  /** What follows the number of the problem, or the word "Solution". */
  readonly text: string;
  /** The labels so far. */
  readonly parts: readonly string[];
  readonly isSolution: boolean;
}

/** Parts that begin in the known way win. Other problems of the sheet may still number theirs differently. */
export function marksWithin(source: Source, start: Start, end: number): Found[] {
  const { part, partSolution } = source.conventions;
  const usual = ({ text }: Line) => partLabelIn(text, start.label);
  const known = source.file === "solutions" ? (partSolution ?? part) : (part ?? partSolution);
  if (known !== undefined) {
    const learned = (line: Line) =>
      labelLike(known, line) ??
      (line.isSolution ? ((partSolution && labelLike(partSolution, line)) ?? usual(line)) : null);
    const found = marksLabeledBy(learned, source, start, end);
    if (found.some(({ kind }) => kind === "part")) return withEnds(found, source, start.at, end);
  }
  return withEnds(marksLabeledBy(usual, source, start, end), source, start.at, end);
}

/** Parts without a label, such as bullets, get letters. "2.3" is the third. */
function labelLike(opening: Opening, { strip, text, parts }: Line): string | null {
  if (opening.by === "number") return beginningOfText(text, opening)?.label.split(".").at(-1) ?? null;
  return text === strip.text && beginningOf(strip, opening) ? (nextPartLabel(parts) ?? "a") : null;
}

function marksLabeledBy(
  labelIn: (line: Line) => string | null,
  source: Source,
  { at: first, label: problemLabel, rest }: Start,
  end: number,
): Found[] {
  const { strips } = source;
  const found: Found[] = [];
  const parts: string[] = [];
  const solved: string[] = [];
  /** The last announcement of a solution, while we are in that solution. */
  let solution: Found | null = null;
  /** The labels that would continue a part of the instructor's that lies outside the numbering. */
  let continuing: string[] = [];
  for (let at = first; at < end; at++) {
    const strip = strips[at];
    if (strip === undefined) break;
    const announced = at === first ? null : announcementAt(at, source);
    // "First solution" and "Answer:" inside a solution begin nothing new.
    if (announced !== null && solution === null) {
      solution = { at, kind: "solution", label: found.findLast(({ kind }) => kind === "part")?.label ?? "" };
      found.push(solution);
    }
    const text = at === first ? rest : (announced?.rest ?? strip.text);
    const label =
      strip.style === "code" ? null : labelIn({ strip, text, parts, isSolution: solution !== null });
    const kept = source.parts?.get(at);
    if (kept !== undefined) {
      parts.push(kept);
      found.push({ at, kind: "part", label: kept });
      solution = null;
    }
    if (kept !== undefined) continue;
    const side = sideOf(strip, source.conventions.looks);
    const printed = label ?? partLabelIn(text, problemLabel) ?? "";
    if (
      solution !== null &&
      parts.length > 1 &&
      label === parts[solved.length] &&
      (solved.length > 0 || solution === found.find(({ kind }) => kind === "solution"))
    ) {
      if (solved.push(label) === 1) solution.label = solution.at === at ? label : "";
      if (solution.at < at) found.push({ at, kind: "solution", label });
    } else if (
      label !== null &&
      source.parts === null &&
      side !== "solution" &&
      (parts.length === 0
        ? (solution === null || side === "question" || isGrayInk(strips[solution.at])) &&
          firstPartLabels.has(label)
        : label === nextPartLabel(parts) && solved.length === 0)
    ) {
      parts.push(label);
      found.push({ at, kind: "part", label });
      solution = null;
      continuing = [];
    } else if (source.ownParts.has(at) || (side !== "solution" && continuing.includes(printed))) {
      // The instructor's part can lie outside the numbering, as (ii) does inside part a. It keeps the label that they gave it.
      found.push({ at, kind: "part", label: source.ownParts.has(at) ? `at ${at}` : printed });
      continuing = source.parts === null ? labelsAfter(printed) : [];
      solution = null;
    }
  }
  // Gray ink before the first part is a figure or a formula that the parts are about.
  const [opening, next] = found;
  if (
    opening?.kind === "solution" &&
    next?.kind === "part" &&
    isGrayInk(strips[opening.at]) &&
    !source.announced.has(opening.at)
  )
    found.shift();
  const [only, second] = found.filter(({ kind }) => kind === "solution");
  if (only !== undefined && second === undefined && only === found.at(-1)) only.label = "";
  // A heading before the next problem belongs to a section.
  let last = end;
  while (last - 1 > (found.at(-1)?.at ?? first) && strips[last - 1]?.style === "heading") last--;
  const kept =
    found.filter(({ kind }) => kind === "part").length > 1
      ? found
      : found.flatMap((mark) => (mark.kind === "part" ? [] : { ...mark, label: "" }));
  return last === end ? kept : [...kept, { at: last, kind: "skip", label: "" }];
}
