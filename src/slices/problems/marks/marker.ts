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
  // A script that sets a key doesn't know `isProposed`.
  const isOwn = ({ isProposed, answer, isDropped }: Mark) => !isProposed || answer !== "" || isDropped;
  const solved = new Set(earlier.flatMap((mark) => (isOwn(mark) ? mark.solves : [])));
  const own = earlier.filter((mark) => isOwn(mark) || solved.has(mark.markId) || isKept(mark));
  const replaced = new Set(earlier).difference(new Set(own));
  const marks = [...own];
  let lastId = Math.max(0, ...earlier.map(({ markId }) => markId));

  function add(proposal: Proposal): number {
    const { file, at, kind, label = "", solves = 0 } = proposal;
    const inFile = own.filter(
      (mark) => mark.file === file && (mark.kind === "figure") === (kind === "figure"),
    );
    const isHere = (mark: Mark) => mark.file === file && mark.at === at && mark.offset === 0;
    const isNear = (mark: Mark) =>
      mark.file === file &&
      mark.solves === solves &&
      mark.label === label &&
      Math.abs(mark.at - at) <= movedLinesMax;
    const proposals = [...replaced].filter((mark) => mark.kind === kind);
    const here = proposals.find(isHere);
    const same = inFile.find(
      (mark) => mark.kind === kind && (isHere(mark) || (here === undefined && isNear(mark))),
    );
    if (same !== undefined) {
      // What the instructor has left empty can still be proposed.
      const hint = same.hint || (proposal.hint ?? "");
      const proposedAnswer = same.proposedAnswer || (proposal.proposedAnswer ?? "");
      marks[marks.findIndex(({ markId }) => markId === same.markId)] = { ...same, hint, proposedAnswer };
      return same.markId;
    }
    // A problem's first part can begin in its line. But a line that the instructor has made a part is no new problem.
    const shares = ({ kind: other }: Mark) =>
      (other === "problem" && kind === "part") ||
      (other === "part" && kind === "problem" && here !== undefined);
    if (inFile.some((mark) => isHere(mark) && !shares(mark)) || marks.length >= marksMax) return 0;
    const before = here ?? proposals.find((mark) => label !== "" && isNear(mark));
    if (before !== undefined) replaced.delete(before);
    const markId = before?.markId ?? ++lastId;
    marks.push(
      proposedMark({ ...before, ...proposal, markId, label: label.slice(0, labelLengthMax), solves }),
    );
    return markId;
  }

  return { add, marks: () => inOrder(marks) };
}
