/** Collects proposed marks around those of the instructor, which always win, with the problems and parts that they solve. Pure. */
import { inOrder } from "#shared/sheets/spans.ts";
import {
  labelLengthMax,
  type Mark,
  markIdMax,
  marksMax,
  nearestStripOf,
  proposedMark,
  type Removed,
  type SheetFiles,
} from "./marks.ts";

type Proposal = Pick<Mark, "file" | "at" | "kind"> & Partial<Mark>;

export interface Marker {
  /** Returns the id of the mark that is there now, or 0 if the instructor has put something else there. */
  add(proposal: Proposal): number;
  /** In reading order. */
  marks(): Mark[];
}

/**
 * Whether a mark is the instructor's own. A mark with an answer counts too, because a script that sets one may not clear
 * `isProposed`.
 */
export const isOwn = ({ isProposed, answer, isDropped }: Mark) => !isProposed || answer !== "" || isDropped;

/** An instructor who moves a mark corrects it by a line or two. */
const movedLinesMax = 3;

interface Past {
  /** Chooses earlier proposals that stay. */
  readonly isKept?: (mark: Mark) => boolean;
  /** These aren't proposed again. */
  readonly removed?: readonly Removed[];
  /** New ids come after this one. */
  readonly lastId?: number | undefined;
}

/** A proposal at the place of an earlier one keeps its id, and with that the students' work. */
export function createMarker(
  earlier: readonly Mark[],
  files: SheetFiles,
  { isKept = () => false, removed = [], lastId: usedId = 0 }: Past = {},
): Marker {
  const solved = new Set(earlier.flatMap((mark) => (isOwn(mark) ? mark.solves : [])));
  const own = new Set(earlier.filter((mark) => isOwn(mark) || solved.has(mark.markId) || isKept(mark)));
  const replaced = new Set(earlier).difference(own);
  const marks = new Map([...own].map((mark) => [mark.markId, mark]));
  const byStrip = Map.groupBy(earlier, ({ at }) => at);
  let lastId = Math.max(usedId, ...earlier.map(({ markId }) => markId));

  function add(proposal: Proposal): number {
    const { file, at, kind, label = "", solves = 0 } = proposal;
    const nearby = Array.from({ length: 2 * movedLinesMax + 1 }, (_, step) => at - movedLinesMax + step)
      .flatMap((place) => byStrip.get(place) ?? [])
      .filter((mark) => mark.file === file);
    const ownNearby = nearby.filter(
      (mark) => own.has(mark) && (mark.kind === "figure") === (kind === "figure"),
    );
    const isHere = (mark: Mark) => mark.at === at && mark.offset === 0;
    const isAlike = (mark: Mark) => mark.solves === solves && mark.label === label;
    const proposals = nearby.filter((mark) => replaced.has(mark) && mark.kind === kind);
    const here = proposals.find(isHere);
    // The problem above can have a part with the same label, so the nearest one wins.
    const distanceOf = (mark: Mark) => Math.abs(nearestStripOf(mark, files[file].strips) - at);
    const same = ownNearby
      .filter((mark) => mark.kind === kind)
      .sort((one, other) => distanceOf(one) - distanceOf(other))
      .find((mark) => isHere(mark) || (here === undefined && (distanceOf(mark) === 0 || isAlike(mark))));
    if (same !== undefined) {
      // What the instructor has left empty can still be proposed.
      const hint = same.hint || (proposal.hint ?? "");
      const proposedAnswer = same.isAnswerDismissed
        ? ""
        : same.proposedAnswer || (proposal.proposedAnswer ?? "");
      marks.set(same.markId, { ...same, hint, proposedAnswer });
      return same.markId;
    }
    // A problem's first part can begin in its line. But a line that the instructor has made a part is no new problem.
    const shares = ({ kind: other }: Mark) =>
      (other === "problem" && kind === "part") ||
      (other === "part" && kind === "problem" && here !== undefined);
    if (ownNearby.some((mark) => isHere(mark) && !shares(mark)) || marks.size >= marksMax) return 0;
    if (removed.some((mark) => mark.file === file && mark.at === at && mark.kind === kind)) return 0;
    const before = here ?? proposals.find((mark) => label !== "" && isAlike(mark));
    if (before !== undefined) replaced.delete(before);
    else if (lastId >= markIdMax) return 0;
    const markId = before?.markId ?? ++lastId;
    marks.set(
      markId,
      proposedMark({ ...before, ...proposal, markId, label: label.slice(0, labelLengthMax), solves }),
    );
    return markId;
  }

  return { add, marks: () => inOrder([...marks.values()]) };
}
