/** What is proposed once the problems and solutions are marked: figures for whole problems, and final answers. Pure. */
import { readResultKey } from "#shared/quantities/result-key.ts";
import {
  contentOf,
  figureCutBy,
  isBlank,
  outlineOf,
  overlap,
  reachesSolution,
} from "#shared/sheets/spans.ts";
import type { Marker } from "./marker.ts";
import { type Mark, type SheetFiles, spansIn } from "./marks.ts";

/** A figure that a mark would slice goes to the problem beside whose text it begins. */
export function addFigures(marker: Marker, files: SheetFiles): void {
  const marks = marker.marks();
  const spans = spansIn(marks, files).filter(({ file }) => file === "problems");
  const outline = outlineOf(spans);
  const { strips } = files.problems;
  for (const area of new Set(spans.flatMap((span) => figureCutBy(span, files.problems) ?? []))) {
    const top = area.top + (area.bottom - area.top) / 3;
    const at = strips.findIndex(
      (strip) => strip.area !== null && overlap(strip.area, { ...area, top, bottom: top + 1 }),
    );
    const beside = spans.findLast((span) => span.at <= at);
    const owner = outline.find(({ problem, parts }) => [problem, ...parts].some((span) => span === beside));
    const isMarked = marks.some((mark) => mark.file === "problems" && mark.area && overlap(mark.area, area));
    const figure = { file: "problems", at, kind: "figure", area } as const;
    // A printed figure that is mostly beside its question can hang down beside the first lines of a typed solution.
    const middle = (area.top + area.bottom) / 2;
    const isBesideType = strips.every(
      (strip) => !strip.area || !overlap(strip.area, area) || strip.font !== undefined,
    );
    const reach = isBesideType ? { ...area, bottom: middle } : area;
    if (owner !== undefined && !isMarked && !reachesSolution({ ...figure, area: reach }, spans, strips))
      marker.add({ ...figure, solves: owner.problem.markId });
  }
}

const answerCharactersMax = 40;

/** The end of a solution, if that's a result which can be checked. */
export function withProposedAnswers(marks: readonly Mark[], files: SheetFiles): Mark[] {
  const spans = spansIn(marks, files);
  const withParts = outlineOf(spans).flatMap(({ problem, parts }) =>
    parts.length > 0 ? problem.markId : [],
  );
  const solutions = Map.groupBy(
    spans.filter(({ kind }) => kind === "solution"),
    ({ solves }) => solves,
  );
  return marks.map((mark) => {
    if (
      mark.answer !== "" ||
      mark.proposedAnswer !== "" ||
      mark.isAnswerDismissed ||
      withParts.includes(mark.markId)
    )
      return mark;
    const lines = (solutions.get(mark.markId) ?? [])
      .flatMap((span) => contentOf(files[span.file].strips, span))
      .filter((strip) => !isBlank(strip));
    return { ...mark, proposedAnswer: resultOf(lines.map(({ text }) => text)) };
  });
}

/** What follows the last equals sign, or all that follows the label of a solution that has one line. */
function resultOf(lines: readonly string[]): string {
  const last = (lines.at(-1) ?? "").slice(-300).replaceAll("$", "");
  // Two results, as in "x = 1, y = 2", are no single answer.
  const between = last.split(/[=≈]/).slice(1, -1);
  if (between.some((each) => /;|, | \p{L}{1,5} \p{L}/u.test(each))) return "";
  const afterLabel =
    lines.length === 1 ? /^(?:\(?\w{1,3}\)|\p{L}+[^:]{0,12}:|\p{L}+\.) (.+)/u.exec(last)?.[1] : undefined;
  const result = (/[=≈]([^=≈]+)$/.exec(last)?.[1] ?? afterLabel ?? "").trim().replace(/ ?[.,]$/, "");
  if (result === "" || result.length > answerCharactersMax || !/\d/.test(result)) return "";
  const key = readResultKey(result);
  const isNumber = key.kind === "math" && /^[-−]?[\d.,/]+$/.test(result);
  return isNumber || (key.kind === "quantity" && key.quantity.unit !== null) ? result : "";
}
