/** Opens the slide, page or practice problem that a message names, without a search. */

import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { ownHeading } from "#engines/text-analysis/parts.ts";
import { isSlide, readPlace } from "#shared/place-address.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { AnswerOptions, OutlineEntry, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { distinct } from "./choose.ts";
import { cite } from "./cite.ts";
import { currentMaterial, subjectTurns } from "./context.ts";
import { wholeExcerpt } from "./excerpts.ts";
import { wholeMaterial } from "./follow-up.ts";
import { reply } from "./nothing-found.ts";
import {
  bestNamed,
  hasOtherNumber,
  materialsNamedIn,
  mentionOf,
  type NamedPlace,
  numberIn,
  placeNamedIn,
} from "./place-names.ts";
import { citationChunks, passagesText, type Quotation } from "./quote.ts";

interface Asked extends NamedPlace {
  readonly text: string;
  /** "Problem 3" can be graded work too. Then only the name of a sheet opens a practice problem. */
  readonly mayBeGraded: boolean;
}

const materialsMax = 20;
const choicesMax = 6;

/**
 * If it can't tell which place is meant, it asks. Null, without a reply, if the student can read no such page or problem,
 * because those numbers can be from a book.
 */
export async function* openPlace(
  asked: Asked,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Quotation | null> {
  const find = asked.kind === "problem" ? findProblems : findPages;
  const passages = yield* traced(tools, "retrieve", () => find(asked, tools, options));
  const sources = distinct(passages, ({ title }) => title);
  tools.noteSources?.(sources.slice(0, 1));
  if (sources.length > 1)
    return yield* askBack("This comes up in several places. Which one do you mean?", sources, asked, tools);
  if (sources.length === 0 && asked.kind === "slide") return yield* askWhichSlide(asked, tools);
  const quoted = passages.filter(({ sourceId }) => sourceId === sources[0]?.sourceId).flatMap(wholeExcerpt);
  const citations = await cite({ quoted }, tools);
  const [first] = citations;
  if (first === undefined || citations.length < quoted.length) return null;
  const { number, path } = first;
  const title = asMarkdown(first.title);
  if (asked.kind !== "problem") {
    yield { text: passagesText(quoted, `Here it is, from “${title}” [${number}]:`) };
    yield* citationChunks(citations, quoted, null);
  } else {
    // A problem isn't quoted, because its extracted text can garble formulas and has no figures. The problem's page shows the original.
    yield { text: `I found that problem in “${title}” [${number}]. Open it to work on it step by step.` };
    yield* [{ citation: first }, { link: { label: "Open the problem", path } }];
  }
  // A follow-up needs a topic, and "slide 18" is none.
  const searchedFor = (asked.kind !== "problem" && ownHeading(first.heading)) || first.title;
  return {
    verdict: { outcome: "quoted", offersInstructor: false, searchedFor },
    citations,
    quoted,
    evidence: null,
  };
}

/** Offers the materials that have a slide with that number. */
async function* askWhichSlide(asked: Asked, tools: Tools): Chunks<Quotation> {
  const outline = asked.number === undefined ? [] : withDistinctTitles(await tools.outline());
  const others = distinct(await numberedIn(outline, asked, tools), ({ title }) => title);
  const question =
    asked.step === 0
      ? "I can't tell which slide you mean. What is its number, and which material is it in?"
      : "I can't find such a slide from here. Which one do you mean? Tell me its number.";
  return yield* askBack(question, others, asked, tools);
}

async function* askBack(
  question: string,
  sources: readonly Passage[],
  { text }: Asked,
  tools: Tools,
): Chunks<Quotation> {
  const offered = sources.slice(0, choicesMax);
  tools.noteSources?.(offered);
  const verdict = yield* reply("asked_back", question);
  for (const { title } of offered) yield { choice: { label: title, question: `${title}: ${text}` } };
  return { verdict, citations: [], quoted: [], evidence: null };
}

/**
 * The passages of the page that a message names: in the material that it names, or else in the current one, or else in all.
 * Empty if it names a material that can't be identified.
 */
async function findPages(
  asked: NamedPlace & Pick<Asked, "text">,
  tools: Tools,
  options: AnswerOptions,
): Promise<Passage[]> {
  const outline = withDistinctTitles(await tools.outline());
  const current = currentMaterial(outline, options);
  if (asked.number === undefined) return nearCurrentPage(asked, current[0], tools, options);
  const chosen = outline.filter(({ title }) => asked.text.startsWith(`${title}: `));
  if (chosen.length > 0) return numberedIn(chosen, asked, tools);
  const named = materialsNamedIn(asked.rest, outline);
  if (asked.namesMaterial) return numberedIn(named, asked, tools);
  // In "Why do the forces on slide 4 cancel?", "forces" is the topic, even if a material has that title.
  const clearly = named.filter(({ title }) => mentionOf(title, asked) > 1);
  return numberedIn([clearly, current, named].find(({ length }) => length > 0) ?? outline, asked, tools);
}

async function numberedIn(materials: readonly OutlineEntry[], asked: NamedPlace, tools: Tools) {
  const pages = await Array.fromAsync(materials.slice(0, materialsMax), async ({ materialId, title }) => {
    const all = (await wholeMaterial(materialId, tools)).filter(isPage).map((each) => ({ ...each, title }));
    return withoutPageNumbers(pagesNumbered(asked, all));
  });
  return pages.flat();
}

/** "This slide" is the open one, or else the last reply's. "Next slide" goes on from one that the last reply has opened. */
async function nearCurrentPage(
  { step }: NamedPlace,
  current: OutlineEntry | undefined,
  tools: Tools,
  options: AnswerOptions,
): Promise<Passage[]> {
  const turn = subjectTurns(options).at(-1);
  const cited = turn?.citations?.[0];
  const goesOn = step !== 0 && cited !== undefined && placeNamedIn(turn?.question ?? "") !== null;
  const materialId = goesOn ? cited.sourceId : current?.materialId;
  const citedPage = cited?.sourceId === materialId ? readPlace(cited?.place ?? "")?.number : undefined;
  const from = goesOn ? citedPage : (options.page ?? citedPage);
  if (materialId === undefined || from === undefined) return [];
  const pages = (await wholeMaterial(materialId, tools)).filter(isPage);
  const numberOf = ({ place }: Passage) => readPlace(place)?.number ?? 0;
  // A page can have no passage, such as a step in building up a slide.
  const ahead = pages.map(numberOf).filter((number) => Math.sign(number - from) === step);
  const wanted = ahead.at(step < 0 ? -1 : 0);
  return withoutPageNumbers(pages.filter((each) => numberOf(each) === wanted));
}

/** Students go by the number that is printed. With several slides on a page, its position isn't a slide's number. */
function pagesNumbered({ kind, number }: NamedPlace, all: readonly Passage[]): Passage[] {
  const wanted = Number(number);
  if (kind === "slide" && all.some(({ place }) => readPlace(place)?.slides))
    return [...Map.groupBy(all, ({ place }) => place).values()].flatMap((page) => fromSlide(wanted, page));
  const printed = all.filter(({ place }) => readPlace(place)?.label === number);
  return printed.length > 0 ? printed : all.filter(({ place }) => readPlace(place)?.number === wanted);
}

/**
 * The passages of a page, starting with those of one slide. Empty if it isn't on that page. It starts after the number of
 * the slide before, or else at its share of the passages. That can be wrong, so the others follow.
 */
function fromSlide(wanted: number, page: readonly Passage[]): Passage[] {
  const slides = readPlace(page[0]?.place ?? "")?.slides;
  if (slides === undefined || wanted < slides.first || wanted > slides.last) return [];
  const share = (wanted - slides.first) / (slides.last - slides.first + 1);
  const texts = withoutPageNumbers(page);
  const end = page.findIndex(({ text }) => text.trim().split("\n").at(-1) === String(wanted - 1));
  const next = share > 0 && end >= 0 ? texts.findIndex((each) => page.indexOf(each) > end) : -1;
  const start = next > 0 ? next : Math.floor(share * texts.length);
  return [...texts.slice(start), ...texts.slice(0, start)];
}

/** A passage that is only a number stays if there is no other, because it still shows the page. */
function withoutPageNumbers(passages: readonly Passage[]): Passage[] {
  const others = passages.filter(({ text }) => !/^\d{1,4}$/.test(text.trim()));
  return others.length > 0 ? others : passages.slice(0, 1);
}

/** Every week can have its "Slides". Such materials get their module's title too, or else a number. */
function withDistinctTitles(outline: readonly OutlineEntry[]): OutlineEntry[] {
  const byTitle = Map.groupBy(outline, ({ title }) => title);
  return outline.map((entry) => {
    const same = byTitle.get(entry.title) ?? [];
    if (same.length === 1) return entry;
    const modules = new Set(same.flatMap(({ within }) => within.slice(0, 1)));
    const suffix = modules.size === same.length ? entry.within[0] : same.indexOf(entry) + 1;
    return { ...entry, title: `${entry.title} (${suffix})` };
  });
}

/** Looks on the sheet that is named, or else on that of the open problem, or else on all. */
async function findProblems(asked: Asked, tools: Tools, { problemId }: AnswerOptions): Promise<Passage[]> {
  const all = (await tools.problems?.()) ?? [];
  const withNumber = (some: readonly Passage[]) =>
    some.filter(({ heading }) => numberIn(heading) === asked.number);
  const named = bestNamed(all, ({ title }) => mentionOf(title, asked));
  if (asked.mayBeGraded) return withNumber(named.filter(({ title }) => mentionOf(title, asked) > 1));
  if (named.length > 0 || hasOtherNumber(asked)) return withNumber(named);
  const open = all.find(({ id }) => id === problemId);
  return withNumber(open ? all.filter(({ title }) => title === open.title) : all);
}

const isPage = ({ place }: Passage) => isSlide(place) || readPlace(place)?.kind === "page";
