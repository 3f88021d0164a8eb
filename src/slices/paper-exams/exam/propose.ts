/** Proposes the questions of a blank exam, with the marks that Study finds for problems. An instructor corrects them. Pure. */

import type { PageArea, Strip } from "#engines/documents/cutting/strips.ts";
import type { Box } from "#engines/documents/scans/geometry.ts";
import { wholePage } from "#engines/documents/scans/sheet.ts";
import { boxesIn } from "#shared/questions/answer-boxes.ts";
import { outlineOf, spansOf } from "#shared/sheets/spans.ts";
import { toHundredths } from "#slices/grading/api.ts";
import { findMarks } from "#slices/problems/api.ts";
import { areasMax, boxesMax, questionsMax } from "../schema.ts";
import type { QuestionRow } from "../tables.ts";

export type Proposed = Pick<QuestionRow, "label" | "text" | "hundredths_max" | "areas" | "boxes">;

type Size = { readonly width: number; readonly height: number };

const textLengthMax = 300;
/** The least height of an answer area, in PDF points. A smaller space at the top of a page is only its margin and running head. */
const answerHeightMin = 60;

/** A number in brackets, with a word or alone in square ones, as in "(10 points)" and "[2,5 Punkte]". */
const pointsPattern =
  /[([]\s?(?:\p{L}{1,10}:? )?(\d{1,3}(?:[.,]\d{1,2})?) ?(\p{L})\p{L}{0,9}\.?(?: \p{L}{1,10})?\s?[)\]]|(?<!\S)\[(\d{1,2}(?:[.,]\d)?)\]/gu;

function numbersIn(strips: readonly Strip[]) {
  const matches = strips
    .map(({ text }) => text.slice(0, 300))
    .join(" ")
    .matchAll(pointsPattern);
  return [...matches].map(([, worded, initial = "", bare]) => ({
    initial: initial.toLowerCase(),
    hundredths: toHundredths(Number((worded ?? bare ?? "0").replace(",", "."))),
  }));
}

/** Returns a function for the points in some strips. The word that the exam uses most often means points, in any language. */
function pointsReader(all: readonly Strip[]): (strips: readonly Strip[]) => number {
  const [usual] = [...Map.groupBy(numbersIn(all), ({ initial }) => initial)].sort(
    (one, other) => other[1].length - one[1].length,
  );
  return (strips) => numbersIn(strips).find(({ initial }) => initial === usual?.[0])?.hundredths ?? 0;
}

/** From the first of these strips down to where the next question begins, with the empty pages between. */
function areasFrom(own: readonly Strip[], next: Strip | undefined, pages: readonly Size[]): PageArea[] {
  const { page: first = 1, top: start = 0 } = own[0]?.area ?? {};
  const end = next?.area ?? { page: own.at(-1)?.area?.page ?? first, top: Infinity };
  const areas = pages.slice(first - 1, end.page).map(({ width, height }, at) => {
    const page = first + at;
    const bottom = page === end.page && (end.top > start || at > 0) ? Math.min(height, end.top) : height;
    return { page, left: 0, top: at === 0 ? start : 0, right: width, bottom };
  });
  const isUsed = ({ page, bottom }: PageArea, at: number) =>
    at === 0 || own.some(({ area }) => area?.page === page) || bottom > 3 * answerHeightMin;
  return areas.filter(isUsed).slice(0, areasMax);
}

function hasRoomBefore(strips: readonly Strip[], at: number): boolean {
  const [last, next] = [strips[at - 1]?.area, strips[at]?.area];
  return last?.page !== next?.page || (next?.top ?? 0) - (last?.top ?? 0) > 0.7 * answerHeightMin;
}

/** A line such as "(b): ____" is where students fill in a blank, and begins no part. */
const isBlankToFill = ({ text }: Strip) => /^(?:\(\w{1,4}\):[\s_.…]*)+$/.test(text.slice(0, 200));

/** Parts become questions if they have points of their own. Without any numbers, each page is a question. */
export function proposeQuestions(
  strips: readonly Strip[],
  pages: readonly Size[],
  found: readonly PageArea[],
): Proposed[] {
  const marks = findMarks(strips.map((strip) => (isBlankToFill(strip) ? { ...strip, text: "" } : strip)));
  const outline = outlineOf(spansOf(marks, { problems: strips.length, solutions: 0 }));
  const hundredthsIn = pointsReader(strips);
  const starts = outline.flatMap(({ problem, parts }, place) => {
    const pointsOf = ({ at, end }: { at: number; end: number }) =>
      hundredthsIn(strips.slice(at, Math.max(end, at + 1)));
    const worth = parts.map(pointsOf);
    if (worth.filter((each) => each > 0).length < 2) {
      const all = { at: problem.at, end: outline[place + 1]?.problem.at ?? strips.length };
      return { place, at: problem.at, label: problem.label, hundredths_max: pointsOf(all) };
    }
    return parts.map(({ at, label }, index) => ({
      place,
      at: index === 0 ? problem.at : at,
      label: `${problem.label}${/^\d/.test(label) ? "." : ""}${label}`,
      hundredths_max: worth[index] ?? 0,
    }));
  });
  if (starts.length === 0)
    return pages.map((size, at) => ({
      label: String(at + 1),
      text: "",
      hundredths_max: 0,
      areas: [{ page: at + 1, ...wholePage(size) }],
      boxes: [],
    }));
  return starts.slice(0, questionsMax).map(({ at, place, ...question }, index) => {
    const end = starts[index + 1]?.at ?? strips.length;
    // Parts that follow each other without room to write share the room after the last one.
    const next =
      starts.find((each, other) => other > index && (each.place !== place || hasRoomBefore(strips, each.at)))
        ?.at ?? strips.length;
    const own = strips.slice(at, Math.max(end, at + 1));
    const ownAreas = areasFrom(own, strips[end], pages);
    const boxes = boxesIn(ownAreas[0], found);
    const areas =
      boxes.length > 1 || next === end ? ownAreas : areasFrom(strips.slice(at, next), strips[next], pages);
    const text = own
      .map((strip) => strip.text)
      .join(" ")
      .slice(0, textLengthMax)
      .toWellFormed();
    return { ...question, text, areas, boxes: boxes.length < 2 || boxes.length > boxesMax ? [] : boxes };
  });
}

/**
 * Proposes the box for the student's name: around the lines before the first question that ask for something, or else everything
 * before that question.
 */
export function proposeNameBox(
  strips: readonly Strip[],
  { width, height }: Size,
  questions: readonly Proposed[],
): Box {
  const first = questions[0]?.areas[0];
  const end = Math.max(answerHeightMin, first?.page === 1 ? first.top : height);
  const asking = strips.flatMap(({ text, area }) =>
    area?.page === 1 &&
    area.top < end &&
    /_{4}|\.{6}|…{2}|^[^:]{1,24}:(?:[^:]{1,24}:)?$/.test(text.slice(0, 200))
      ? area
      : [],
  );
  const top = Math.max(0, (asking[0]?.top ?? 0) - answerHeightMin / 3);
  const last = asking.findLast((area) => area.top < top + 3 * answerHeightMin);
  return {
    left: 0,
    top,
    right: width,
    bottom: last === undefined ? end : Math.min(end, last.top + answerHeightMin),
  };
}
