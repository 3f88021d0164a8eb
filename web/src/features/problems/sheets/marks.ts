/** Changes to the marks of a sheet. Marks are kept in reading order. */
import type { ReadOutput } from "../../../client/contract.ts";

export type Sheet = ReadOutput<"problems.getSheet">;
export type Mark = Sheet["marks"][number];
export type SheetFile = ReadOutput<"problems.getSheetStrips">["problems"];

export const inOrder = (marks: readonly Mark[]): Mark[] =>
  marks.toSorted((one, other) => one.file.localeCompare(other.file) || one.at - other.at);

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

/** 4 after 3, and c after b. */
function following(label: string): string {
  return label.replace(/\d{1,6}$|[a-y]$/i, (last) =>
    /\d/.test(last) ? String(Number(last) + 1) : String.fromCharCode(last.charCodeAt(0) + 1),
  );
}

/** A mark as this kind, with the label or the problem that most likely follows from the marks before it. */
export function asKind(marks: readonly Mark[], mark: Mark, kind: Mark["kind"]): Mark {
  const before = marks.filter(
    (each) => each.markId !== mark.markId && each.file === mark.file && each.at <= mark.at,
  );
  const last = before.findLast((each) => each.kind === "problem" || each.kind === "part");
  const labels = {
    problem: following(before.findLast((each) => each.kind === "problem")?.label ?? "0"),
    part: last?.kind === "part" ? following(last.label) : "a",
    solution: "",
    skip: "",
  };
  const targets = targetsOf(marks).map(({ markId }) => markId);
  const solved = before.findLast((each) => each.kind === "solution")?.solves ?? 0;
  const solves = last?.markId ?? targets[targets.indexOf(solved) + 1] ?? solved;
  return { ...mark, kind, label: labels[kind], solves: kind === "solution" ? solves : 0, isDropped: false };
}

export function newMark(marks: readonly Mark[], file: Mark["file"], at: number): Mark {
  const markId = Math.max(0, ...marks.map((each) => each.markId)) + 1;
  const blank: Mark = {
    markId,
    file,
    at,
    kind: "skip",
    label: "",
    solves: 0,
    hint: "",
    answer: "",
    isDropped: false,
  };
  return asKind(marks, blank, file === "problems" ? "problem" : "solution");
}
