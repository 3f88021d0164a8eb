/** Changes to the marks of a sheet. Marks are kept in reading order. */
import { kindLike } from "../../../../../src/shared/sheets/first-words.ts";
import { labelsAfter } from "../../../../../src/shared/sheets/labels.ts";
import { overlap, type Place } from "../../../../../src/shared/sheets/spans.ts";
import type { ReadOutput } from "../../../client/contract.ts";

export type Sheet = ReadOutput<"problems.getSheet">;
export type Mark = Sheet["marks"][number];
export type Removed = Sheet["removed"][number];
export type SheetText = Sheet["texts"][number];
export type SheetFile = ReadOutput<"problems.getSheetStrips">["problems"];

/** What the parts of the editor share. */
export interface Editing {
  readonly marks: readonly Mark[];
  /** New marks get higher ids, because students' work can belong to one that was removed. */
  readonly lastId: number;
  /** `example` is a mark that the instructor has just placed. */
  readonly onChange: (marks: readonly Mark[], example?: Mark) => void;
  readonly imageUrl: (id: string) => string | null;
}

/** The id of the element that shows a strip. */
export const stripId = ({ file, at }: Pick<Mark, "file" | "at">) => `sheet-${file}-${at}`;

export interface Target {
  readonly markId: number;
  /** "3", or "3 (b)". */
  readonly name: string;
  readonly problem: Mark;
}

/** The problems and parts that a solution can belong to. */
export function targetsOf(marks: readonly Mark[]): Target[] {
  let problem: Mark | undefined;
  return marks.flatMap((mark) => {
    if (mark.kind === "problem") problem = mark;
    if (problem === undefined || (mark.kind !== "problem" && mark.kind !== "part")) return [];
    return {
      markId: mark.markId,
      name: mark === problem ? mark.label : `${problem.label} (${mark.label})`,
      problem,
    };
  });
}

const following = (label: string) => labelsAfter(label)[0] ?? label;

/** A mark as this kind, with the label or the problem that most likely follows from the marks before it. */
export function asKind(marks: readonly Mark[], mark: Mark, kind: Mark["kind"], file: SheetFile): Mark {
  const before = marks.filter(
    (each) => each.markId !== mark.markId && each.file === mark.file && each.at <= mark.at,
  );
  const last = before.findLast((each) => each.kind === "problem" || each.kind === "part");
  const problem = before.findLast((each) => each.kind === "problem");
  const printed = /^\(?(\d{1,3}(?:\.\d{1,3})?|[a-z]|[ivx]{2,4})[.)-]/.exec(
    file.strips[mark.at]?.text ?? "",
  )?.[1];
  const labels: Partial<Record<Mark["kind"], string>> = {
    problem: printed ?? following(problem?.label ?? "0"),
    part: printed ?? (last?.kind === "part" ? following(last.label) : "a"),
  };
  const targets = targetsOf(marks).map(({ markId }) => markId);
  const solved = before.findLast((each) => each.kind === "solution")?.solves ?? 0;
  const owners: Partial<Record<Mark["kind"], number | undefined>> = {
    solution: last?.markId ?? targets[targets.indexOf(solved) + 1] ?? solved,
    figure: problem?.markId ?? targets[0],
  };
  const own = kind === "figure" ? file.strips[mark.at]?.area : null;
  const area = own && (file.figures.find((figure) => overlap(figure, own)) ?? own);
  return {
    ...mark,
    area: area ?? null,
    kind,
    label: labels[kind] ?? "",
    solves: owners[kind] ?? 0,
    isDropped: false,
  };
}

export function newMark(
  marks: readonly Mark[],
  role: Mark["file"],
  { at, offset }: Place,
  file: SheetFile,
  lastId: number,
): Mark {
  const blank: Mark = {
    markId: Math.max(lastId, ...marks.map((each) => each.markId)) + 1,
    ...{ file: role, at, offset, kind: "skip", label: "", solves: 0 },
    ...{ area: null, hint: "", answer: "", proposedAnswer: "", isProposed: false, isDropped: false },
  };
  const inFile = marks.filter((mark) => mark.file === role);
  const kind = role === "problems" ? (kindLike(at, inFile, file.strips) ?? "problem") : "solution";
  return asKind(marks, blank, kind, file);
}

/** A mark that the instructor has changed is theirs, and no proposal replaces it. */
export const withChange = (marks: readonly Mark[], changed: Mark): Mark[] =>
  marks.map((mark) => (mark.markId === changed.markId ? { ...changed, isProposed: false } : mark));

/** The solutions and figures of a problem or part that is removed go to the one before it. */
export function withoutMark(marks: readonly Mark[], { markId }: Mark): Mark[] {
  const ids = targetsOf(marks).map((target) => target.markId);
  const solves = ids[ids.indexOf(markId) - 1] ?? 0;
  return marks.flatMap((mark) =>
    mark.markId === markId ? [] : mark.solves === markId ? { ...mark, solves } : mark,
  );
}

/** Where the mark was that the instructor has removed, if this change is such a removal. Otherwise empty. */
export function removedIn(before: readonly Mark[], after: readonly Mark[]): Removed[] {
  const gone = before.find(({ markId }) => after.every((mark) => mark.markId !== markId));
  if (gone === undefined || after.length !== before.length - 1) return [];
  // Tell a removal from an accepted proposal, which replaces all marks with new objects.
  const isProposal = before.some(
    (mark) => mark !== gone && mark.solves !== gone.markId && !after.includes(mark),
  );
  return isProposal ? [] : [{ file: gone.file, at: gone.at, kind: gone.kind }];
}

/** What a proposal would change. A bar that gets another label, or solves something else, counts as removed and added. */
export function changesBy(proposed: readonly Mark[], marks: readonly Mark[]) {
  const named = (all: readonly Mark[]) => {
    const targets = new Map(targetsOf(all).map((target) => [target.markId, target]));
    return all.map((mark) => {
      const { file, at, offset, kind, markId, solves } = mark;
      const target = targets.get(solves || markId);
      // A proposal for the whole sheet has new ids, so the names are compared.
      return { mark, key: `${file} ${at} ${offset} ${kind} ${target?.name}`, target };
    });
  };
  const [before, after] = [named(marks), named(proposed)];
  const missingIn = (some: typeof before, others: typeof before) => {
    const keys = new Set(some.map(({ key }) => key));
    return others.filter(({ key }) => !keys.has(key));
  };
  const [added, removed] = [missingIn(before, after), missingIn(after, before)];
  const divided = added.flatMap(
    ({ mark: { file, at } }) =>
      before.findLast(({ mark }) => mark.file === file && mark.at <= at && mark.kind !== "figure") ?? [],
  );
  const touched = new Set([...added, ...removed, ...divided].map(({ target }) => target?.problem.markId));
  return { added, removed, problems: marks.filter(({ markId }) => touched.has(markId)) };
}

export const hasProposedAnswer = ({ answer, proposedAnswer }: Mark) => answer === "" && proposedAnswer !== "";

export const withProposedAnswer = (mark: Mark): Mark =>
  hasProposedAnswer(mark)
    ? { ...mark, answer: mark.proposedAnswer, proposedAnswer: "", isProposed: false }
    : mark;

/** The place a few points higher or lower in a PDF. Null at either end of the file. */
export function nudged({ at, offset }: Place, points: number, { strips }: SheetFile): Place | null {
  const heightOf = (index: number) => (strips[index]?.area?.bottom ?? 0) - (strips[index]?.area?.top ?? 0);
  if (offset + points >= heightOf(at)) return at + 1 < strips.length ? { at: at + 1, offset: 0 } : null;
  if (offset > 0 || points > 0) return { at, offset: Math.max(0, offset + points) };
  return at > 0 ? { at: at - 1, offset: Math.max(0, heightOf(at - 1) + points) } : null;
}
