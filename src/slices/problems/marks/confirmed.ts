/** Keeps a proposal away from the problems that an instructor has confirmed. Pure. */
import { inOrder, outlineOf, type Span } from "#shared/sheets/spans.ts";
import { type Mark, type SheetFiles, spansIn } from "./marks.ts";

interface Before {
  readonly marks: readonly Mark[];
  /** The instructor is correcting the problem that has this mark, so that one may change. */
  readonly example: Mark | undefined;
  /** The ids of the marks that begin the problems that students already have. */
  readonly confirmedIds: readonly number[];
}

/** The proposed marks, except that each confirmed problem keeps its lines, parts, solutions and figures. */
export function keepingConfirmed(
  proposed: readonly Mark[],
  { marks, example, confirmedIds }: Before,
  files: SheetFiles,
): Mark[] {
  const spans = spansIn(marks, files);
  const askedIds = new Set(
    outlineOf(spans).flatMap(({ problem, parts }) => {
      const ids = [problem, ...parts].map(({ markId }) => markId);
      // After a new file is uploaded, its problems reuse the old ids but are only proposals, so the id alone isn't enough.
      const isConfirmed = confirmedIds.includes(problem.markId) && !problem.isProposed;
      return isConfirmed && !ids.includes(example?.solves || example?.markId || 0) ? ids : [];
    }),
  );
  const belongs = ({ markId, solves }: Mark) => askedIds.has(solves || markId);
  const closed = spans.filter(belongs);
  // The next mark says where a span ends, so it stays too.
  const endsOne = ({ file, at, offset }: Mark) =>
    closed.some((span) => span.file === file && span.end === at && span.endOffset === offset);
  const kept = marks.filter((mark) => belongs(mark) || endsOne(mark));
  const keptIds = new Set(kept.map(({ markId }) => markId));
  const earlierIds = new Set(marks.map(({ markId }) => markId));
  const outside = proposed.filter(
    (mark) =>
      !keptIds.has(mark.markId) &&
      !belongs(mark) &&
      ((earlierIds.has(mark.markId) && (!mark.isProposed || mark.kind === "figure")) ||
        !closed.some((span) => reaches(span, mark))),
  );
  const all = inOrder([...kept, ...outside]);
  // A newly proposed part after a skipped stretch would attach to the confirmed problem above it, so such parts are left out.
  const targetIds = new Set(
    outlineOf(all)
      .flatMap(({ problem, parts }) => [
        problem,
        ...parts.filter(({ markId }) => !belongs(problem) || keptIds.has(markId)),
      ])
      .map(({ markId }) => markId),
  );
  return all.filter(
    ({ markId, kind, solves, isProposed }) =>
      keptIds.has(markId) || !isProposed || kind === "skip" || targetIds.has(solves || markId),
  );
}

/** Whether a mark lies in a span, or would divide it. */
function reaches(span: Span<Mark>, { file, at, offset }: Mark): boolean {
  const isAfterStart = at > span.at || (at === span.at && offset >= span.offset);
  return (
    file === span.file && isAfterStart && (at < span.end || (at === span.end && offset < span.endOffset))
  );
}
