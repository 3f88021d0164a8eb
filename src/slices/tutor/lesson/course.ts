/** Tells a strong model where it is: the outline of the course, its text if that is small, and what the student has open. */

import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { readPlace } from "#shared/place-address.ts";
import { materialSubject } from "#slices/materials/api.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Answering } from "../explanation/answering.ts";
import { hasQuote } from "../pipeline/citations.ts";
import type { OutlineEntry } from "../pipeline/tools.ts";
import { wholeMaterial } from "../quotation/follow-up.ts";
import type { Quotation } from "../quotation/quote.ts";
import { Desk, pageName } from "./desk.ts";
import { labelAt } from "./labels.ts";
import type { LessonTools } from "./tools.ts";

/** How much course text a prompt can have. The lower limit fits a model with 4,096 tokens, and the upper one limits the cost of a call. */
const characters = { least: 6_000, most: 64_000 };
/** With formulas and in other languages, this much course text fills about half of the model's context window. The rest is for the conversation and the reply. */
const charactersPerWindowToken = 1.5;
/** How much of the space for course text may go to the whole text, and to the lists of materials and of problem sheets. */
const shares = { wholeText: 0.625, materials: 0.15, sheets: 0.05 };
/** Every question pays for measuring the materials, so a large course only has the lengths of its first ones. */
const measuredMax = { materials: 40, passages: 200 };
const foundMax = 6;

/** A message for the model. */
export interface Asked {
  readonly question: string;
  /** What search found before the model was asked. */
  readonly quotation: Quotation | undefined;
  /** The text of the open or named page, only for the check for graded work. It can have a task that the writer must not read. */
  readonly pointedAt: string;
  /** Whether code has shown the student dates or grades that the model may not read. */
  readonly showsFacts: boolean;
}

/** What all steps and lookups of one answer share. */
export interface Lesson extends Answering, Asked, Course {
  readonly tools: LessonTools;
  /** What has happened that limits later lookups. */
  readonly done: Set<"expansion" | "web_search" | "own_records" | "check_work">;
}

interface Course {
  /** The same for everyone who may read the same, so that providers can cache it. */
  readonly outline: string;
  /** In the order of the outline, which numbers them from 1. */
  readonly materials: readonly OutlineEntry[];
  readonly problems: readonly Passage[];
  readonly desk: Desk;
}

/** The course as this student may read it. */
export async function readCourse(answering: Answering): Promise<Course> {
  const { model, tools, options } = answering;
  const wanted = model.chat.contextTokens * charactersPerWindowToken;
  const room = Math.min(characters.most, Math.max(characters.least, wanted));
  const materials = await tools.outline();
  const problems = (await tools.problems?.()) ?? [];
  const texts = await Array.fromAsync(materials.slice(0, measuredMax.materials), ({ materialId }) =>
    tools.browse(materialId, measuredMax.passages + 1),
  );
  const isSmall =
    texts.length === materials.length &&
    texts.every(isWhole) &&
    sizeOf(texts.flat()) <= shares.wholeText * room;
  const sheets = [...Map.groupBy(problems, ({ title }) => title)];
  const lines = [
    options.courseTitle,
    ...upTo(
      shares.materials * room,
      materials.map((each, at) => `Material ${at + 1}: ${describe(each, texts[at])}`),
    ),
    ...upTo(
      shares.sheets * room,
      sheets.map(
        ([title, all]) => `Practice problems in ${title}: ${all.map(({ heading }) => heading).join(", ")}`,
      ),
    ),
  ];
  // The outline only has titles, so any version of a material will do.
  tools.noteSources?.([
    ...materials.map(({ materialId }) => ({ kind: materialSubject.kind, sourceId: materialId, version: "" })),
    ...sheets.flatMap(([, all]) => all.slice(0, 1)),
  ]);
  const outline = withoutInjections(lines.join("\n"));
  const whole = isSmall ? texts.flat().filter(hasText) : [];
  return { outline, materials, problems, desk: new Desk(answering, { room: room - outline.length, whole }) };
}

/** Puts the open page or problem on the desk, and says what it is. Empty if nothing is open that the student may read. */
export async function addOpenPlace(lesson: Lesson): Promise<string> {
  const { materials, problems, desk, options } = lesson;
  const { materialId, page, problemId } = options;
  const [problem] = desk.add(problems.filter(({ sourceId }) => sourceId === problemId));
  if (problem !== undefined) return `The practice problem ${labelAt(problem)}${currentPart(lesson)}`;
  const material = materials.findIndex((each) => each.materialId === materialId) + 1;
  if (material === 0) return "";
  if (page === undefined) return `Material ${material}`;
  const passages = passagesFor(page, await pagesOf({ material }, lesson));
  const nearest = passages[0]?.place ?? "";
  const found = readPlace(nearest);
  const isOtherPage = found?.kind === "page" && found.number !== page;
  const place = isOtherPage ? `page ${page}, near` : pageName(nearest) || `page ${page}`;
  await desk.addPicture(page, passages);
  return `Material ${material}, ${place} ${desk.add(passages).map(labelAt).join(" ")}`;
}

/**
 * The passages that stand for a place, among `all` of a material.
 * One of a recording or of code runs on from the second or line at which it starts. A page of a PDF
 * has none if it's only a picture, or a step in building up a slide. The next page with text then stands for it, or else
 * the last one.
 */
export function passagesFor(page: number, all: readonly Passage[]): Passage[] {
  const kind = readPlace(all[0]?.place ?? "")?.kind;
  const numbers = all.map(numberOf);
  let start: number | undefined = page;
  if (kind === "time" || kind === "line") start = numbers.findLast((number) => number <= page);
  if (kind === "page") start = numbers.find((number) => number >= page) ?? numbers.at(-1);
  return all.filter((passage) => numberOf(passage) === start);
}

/** The text of a long problem is cut short, and can end before the part that the student has reached. */
function currentPart({ tools }: Lesson): string {
  const part = tools.coach?.parts.find(({ isFinished }) => !isFinished);
  return part?.label ? withoutInjections(`\nTheir first unfinished part is ${part.label}: ${part.text}`) : "";
}

/** Puts what the last reply cited on the desk, as it is now. Search finds none of it for "Make flashcards of that". */
export async function addLastCited(lesson: Lesson): Promise<void> {
  const { materials, problems, desk, options } = lesson;
  if (options.switches?.follow_up === false) return;
  const cited = options.history?.at(-1)?.citations?.filter(({ role }) => role === "source") ?? [];
  desk.add(problems.filter(({ id }) => cited.some(({ sourceId }) => sourceId === id)));
  for (const [materialId, citations] of Map.groupBy(cited, ({ sourceId }) => sourceId)) {
    const material = materials.findIndex((each) => each.materialId === materialId) + 1;
    const passages = await pagesOf({ material }, lesson);
    desk.add(
      passages.filter((each) =>
        citations.some(({ place, quote }) => each.place === place && hasQuote(each, quote)),
      ),
    );
  }
}

/** Puts the best of what search has found on the desk, so that most questions need no lookup. */
export function addFound({ desk, quotation }: Lesson): void {
  const { quoted = [], evidence } = quotation ?? {};
  desk.add([
    ...quoted.map(({ passage }) => passage),
    ...(evidence?.retrieved.passages.slice(0, foundMax) ?? []),
  ]);
}

interface Pages {
  /** Its number in the outline. */
  readonly material: number;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

/** The passages on some pages or slides of a material. Text without a number counts as the first page. */
export async function pagesOf(
  { material, from = 0, to = Infinity }: Pages,
  { materials, tools }: Lesson,
): Promise<Passage[]> {
  const entry = materials[material - 1];
  if (entry === undefined) return [];
  return (await wholeMaterial(entry.materialId, tools)).filter((passage) => {
    const number = numberOf(passage);
    return hasText(passage) && from <= number && number <= to;
  });
}

const numberOf = ({ place }: Passage) => readPlace(place)?.number ?? 1;
/** A passage without text can't be cited. */
const hasText = ({ text }: Passage) => text.trim() !== "";
const isWhole = (passages: readonly Passage[]) => passages.length < measuredMax.passages;
const sizeOf = (passages: readonly Passage[]) =>
  passages.reduce(
    (sum, { title, place, heading, markdown }) => sum + (title + place + heading + markdown).length,
    0,
  );

function describe({ title, within }: OutlineEntry, passages: readonly Passage[] = []): string {
  const path = [...within.toReversed(), title].join(" › ");
  const last = pageName(passages.at(-1)?.place ?? "");
  return last === "" ? path : `${path} (${isWhole(passages) ? "ends with" : "goes on after"} ${last})`;
}

function upTo(charactersMax: number, lines: readonly string[]): string[] {
  let length = 0;
  const kept = lines.filter((line) => {
    length += line.length;
    return length <= charactersMax;
  });
  return kept.length === lines.length ? kept : [...kept, `… and ${lines.length - kept.length} more`];
}
