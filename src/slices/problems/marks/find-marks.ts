/** Proposes the marks of a sheet. An instructor confirms them, so this only has to be right most of the time. Pure. */
import { foldText } from "#base/folding.ts";
import type { Strip } from "#engines/documents/cutting/cut.ts";
import { type FileRole, type Mark, type OutlinedProblem, outlineOf, spansOf } from "./marks.ts";
import {
  firstPartLabels,
  nextPartLabel,
  numbersOf,
  partLabelIn,
  problemStarts,
  type Start,
  solutionIn,
} from "./numbering.ts";

/** A mark whose file and id aren't known yet. A solution names its part by the label, or none. */
type Found = Pick<Mark, "at" | "kind" | "label">;

/** Two problems rarely begin with this many of the same letters and digits. */
const openingLength = 40;
const lettersOf = (text: string) => foldText(text).replaceAll(/[^\p{L}\p{N}]/gu, "");
const withoutLabel = (text: string) => text.replace(/^\W{0,2}\w{1,4}[.)] /, "");

/** The parts and solutions within one problem. */
function marksWithin(
  strips: readonly Strip[],
  { at: first, label: name, rest }: Start,
  end: number,
): Found[] {
  const found: Found[] = [];
  const parts: string[] = [];
  const solved: string[] = [];
  /** The last announcement of a solution, while we are in that solution. */
  let solution: Found | null = null;
  for (let at = first; at < end; at++) {
    const strip = strips[at];
    if (strip === undefined) break;
    const announced = at === first ? null : solutionIn(strip);
    // "First solution" and "Answer:" inside a solution begin nothing new.
    if (announced !== null && solution === null) {
      solution = { at, kind: "solution", label: parts.at(-1) ?? "" };
      found.push(solution);
    }
    const label =
      strip.style === "code"
        ? null
        : partLabelIn(at === first ? rest : (announced?.rest ?? strip.text), name);
    if (label === null) continue;
    const isFirstSolution = found.filter(({ kind }) => kind === "solution").length === 1;
    if (
      solution !== null &&
      parts.length > 1 &&
      label === parts[solved.length] &&
      (solved.length > 0 || isFirstSolution)
    ) {
      if (solved.push(label) === 1) solution.label = "";
      found.push({ at, kind: "solution", label });
    } else if (
      parts.length === 0
        ? solution === null && firstPartLabels.has(label)
        : label === nextPartLabel(parts) && solved.length === 0
    ) {
      parts.push(label);
      found.push({ at, kind: "part", label });
      solution = null;
    }
  }
  const [only, second] = found.filter(({ kind }) => kind === "solution");
  if (only !== undefined && second === undefined && only === found.at(-1)) only.label = "";
  // A heading before the next problem belongs to a section.
  let last = end;
  while (last - 1 > (found.at(-1)?.at ?? first) && strips[last - 1]?.style === "heading") last--;
  const kept =
    parts.length > 1 ? found : found.flatMap((mark) => (mark.kind === "part" ? [] : { ...mark, label: "" }));
  return last === end ? kept : [...kept, { at: last, kind: "skip", label: "" }];
}

/** Gives marks their ids, after those that a sheet has. */
function marker(earlier: readonly Mark[], file: FileRole) {
  const marks = [...earlier];
  let lastId = Math.max(0, ...earlier.map(({ markId }) => markId));
  function add({ at, kind, label }: Found, solves = 0): number {
    marks.push({
      markId: ++lastId,
      file,
      at,
      kind,
      label: kind === "solution" ? "" : label,
      solves,
      hint: "",
      answer: "",
      isDropped: false,
    });
    return lastId;
  }
  return { marks, add };
}

/** Where solutions begin that follow all problems, as in a textbook, or the end of the file. */
function answerKeyAt(strips: readonly Strip[]): number {
  const at = strips.findIndex((strip) => solutionIn(strip) !== null);
  const before = problemStarts(strips, 0, Math.max(at, 0));
  const labels = new Set(before.map(({ label }) => label));
  const after = solutionStarts(strips, at).filter(({ label }) => labels.has(label));
  const lastParts = before.slice(-1).flatMap((start) => marksWithin(strips, start, at));
  return before.length > 1 && after.length > 1 && lastParts[0]?.label !== after[0]?.label
    ? at
    : strips.length;
}

/** "Solution 2" and "Solution to problem 2", or else the problems' own numbers again. */
function solutionStarts(strips: readonly Strip[], from: number): Start[] {
  const named = strips.flatMap((strip, at) => {
    const found = at >= from ? solutionIn(strip) : null;
    return found?.label ? { ...found, at } : [];
  });
  const numbered = problemStarts(strips, Math.max(0, from));
  return named.length > numbered.length ? named : numbered;
}

/** The marks of a file with problems, which may have their solutions too. */
export function findMarks(strips: readonly Strip[]): Mark[] {
  const end = answerKeyAt(strips);
  const starts = problemStarts(strips, 0, end);
  const { marks, add } = marker([], "problems");
  for (const [place, start] of starts.entries()) {
    const ids = new Map([["", add({ ...start, kind: "problem" })]]);
    for (const found of marksWithin(strips, start, starts[place + 1]?.at ?? end))
      if (found.kind === "part") ids.set(found.label, add(found));
      else add(found, found.kind === "solution" ? ids.get(found.label) : 0);
  }
  if (end === strips.length) return marks;
  add({ at: end, kind: "skip", label: "" });
  return withSolutions(marks, strips, { file: "problems", strips, from: end });
}

interface Solutions {
  readonly file: FileRole;
  readonly strips: readonly Strip[];
  readonly from: number;
}

/** Adds marks for solutions that are elsewhere. They are paired by their numbers, or by the problems that they repeat. */
export function withSolutions(
  earlier: readonly Mark[],
  problemStrips: readonly Strip[],
  { file, strips, from }: Solutions,
): Mark[] {
  const outline = outlineOf(spansOf(earlier, { problems: problemStrips.length, solutions: 0 }));
  const textOf = ({ problem, parts }: OutlinedProblem) =>
    [problem, ...parts].flatMap(({ at, end }) => problemStrips.slice(at, end).map(({ text }) => text));
  const byWords = pairByWords(outline, (each) => textOf(each).slice(0, 3), strips, from);
  // One file can have the solutions to several sheets, each with a problem 1. Repeated words say which is ours.
  const starts = solutionStarts(strips, from);
  const first = starts.findLastIndex(
    ({ at, label }) => at <= (byWords[0]?.start.at ?? -1) && label === outline[0]?.problem.label,
  );
  const byNumbers = pairByNumbers(outline, starts.slice(Math.max(0, first)));
  const pairs = byWords.length > byNumbers.length ? byWords : byNumbers;
  const { marks, add } = marker(earlier, file);
  const boundaries = [
    ...pairs.map(({ start }) => start.at),
    ...(pairs === byNumbers ? starts.map(({ at }) => at) : []),
  ];
  for (const { start, target } of pairs) {
    const end = Math.min(strips.length, ...boundaries.filter((at) => at > start.at));
    const idOf = (label: string) =>
      (target.parts.find((part) => part.label === label) ?? target.problem).markId;
    const within = marksWithin(strips, start, end);
    const isAnnounced = within.some(({ kind }) => kind === "solution");
    const statement = lettersOf(textOf(target).join(""));
    const isRepeat = (at: number) =>
      statement.includes(lettersOf(withoutLabel(strips[at]?.text ?? ""))) &&
      lettersOf(strips[at]?.text ?? "").length > 3;
    const all = [
      { at: start.at, kind: "problem", label: "" } as const,
      ...within.filter(({ kind, label }) => kind !== "part" || isAnnounced || idOf(label) !== idOf("")),
    ];
    for (const [place, found] of all.entries()) {
      if (isAnnounced || found.kind === "skip")
        add(
          { ...found, kind: found.kind === "solution" ? "solution" : "skip" },
          found.kind === "solution" ? idOf(found.label) : 0,
        );
      else {
        const next = all[place + 1]?.at ?? end;
        let at = found.at;
        while (at < next && isRepeat(at)) at++;
        if (at > found.at) add({ ...found, kind: "skip" });
        if (at < next) add({ at, kind: "solution", label: "" }, idOf(found.label));
      }
    }
    if (!pairs.some((other) => other.start.at === end) && end < strips.length)
      add({ at: end, kind: "skip", label: "" });
  }
  return marks.filter(
    (mark, at) => mark.kind !== "skip" || marks[at - 1]?.kind !== "skip" || marks[at - 1]?.file !== mark.file,
  );
}

interface Pair {
  readonly start: Start;
  readonly target: OutlinedProblem;
}

/** In order, because each section of a sheet can have a problem 1. */
function pairByNumbers(outline: readonly OutlinedProblem[], starts: readonly Start[]): Pair[] {
  let next = 0;
  return starts.flatMap((start) => {
    const at = outline.findIndex(
      ({ problem }, place) =>
        place >= next && numbersOf(problem.label).join() === numbersOf(start.label).join(),
    );
    const target = outline[at];
    if (target === undefined) return [];
    next = at + 1;
    return { start, target };
  });
}

function pairByWords(
  outline: readonly OutlinedProblem[],
  linesOf: (problem: OutlinedProblem) => string[],
  strips: readonly Strip[],
  from: number,
): Pair[] {
  const letters = strips.map(({ text }) => lettersOf(withoutLabel(text)));
  let next = from;
  return outline.flatMap((target) => {
    const opening = linesOf(target)
      .map((line) => lettersOf(withoutLabel(line)).slice(0, openingLength))
      .find(({ length }) => length >= openingLength / 2);
    const at =
      opening === undefined
        ? -1
        : letters.findIndex((each, place) => place >= next && each.startsWith(opening));
    if (at < 0) return [];
    next = at + 1;
    return { start: { at, label: target.problem.label, rest: "" }, target };
  });
}
