/** Collects proposed marks around those of the instructor, which always win, with the problems and parts that they solve. Pure. */
import { inOrder } from "#shared/sheets/spans.ts";
import { labelLengthMax, type Mark, marksMax, proposedMark } from "./marks.ts";

type Proposal = Pick<Mark, "file" | "at" | "kind"> & Partial<Mark>;

export interface Marker {
  /** Returns the id of the mark that is there now, or 0 if the instructor has put something else there. */
  add(proposal: Proposal): number;
  /** In reading order. */
  marks(): Mark[];
}

/** An instructor who moves a mark corrects it by a line or two. */
const movedLinesMax = 3;

/** A proposal at the place of an earlier one keeps its id, and with that the students' work. `isKept` chooses earlier proposals that stay. */
export function createMarker(
  earlier: readonly Mark[],
  isKept: (mark: Mark) => boolean = () => false,
): Marker {
  const solved = new Set(earlier.flatMap(({ isProposed, solves }) => (isProposed ? [] : solves)));
  const own = earlier.filter((mark) => !mark.isProposed || solved.has(mark.markId) || isKept(mark));
  const replaced = new Set(earlier).difference(new Set(own));
  const marks = [...own];
  let lastId = Math.max(0, ...earlier.map(({ markId }) => markId));

  function add(proposal: Proposal): number {
    const { file, at, kind, label = "", solves = 0 } = proposal;
    const inFile = own.filter(
      (mark) => mark.file === file && (mark.kind === "figure") === (kind === "figure"),
    );
    const before = [...replaced].find((mark) => mark.file === file && mark.at === at && mark.kind === kind);
    const same = inFile.find((mark) => {
      const isMoved = before === undefined && mark.solves === solves && mark.label === label;
      return mark.kind === kind && (mark.at === at || (isMoved && Math.abs(mark.at - at) <= movedLinesMax));
    });
    if (same !== undefined) return same.markId;
    // Only a problem and its first part can begin in the same line.
    const isTaken = inFile.some(
      (mark) => mark.at === at && [mark.kind, kind].sort().join() !== "part,problem",
    );
    if (isTaken || marks.length >= marksMax) return 0;
    if (before !== undefined) replaced.delete(before);
    const markId = before?.markId ?? ++lastId;
    marks.push(
      proposedMark({ ...before, ...proposal, markId, label: label.slice(0, labelLengthMax), solves }),
    );
    return markId;
  }

  return { add, marks: () => inOrder(marks) };
}
