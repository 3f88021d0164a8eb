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
import { subjectTurns } from "./context.ts";
import { allPartsOf, type Excerpt } from "./excerpts.ts";
import { wholeMaterial } from "./follow-up.ts";
import { reply } from "./nothing-found.ts";
import { bestNamed, hasOtherNumber, mentionOf, type NamedPlace, numberIn } from "./place-names.ts";
import { citationChunks, passagesText, type Quotation } from "./quote.ts";

interface Asked extends NamedPlace {
  readonly text: string;
  /** "Problem 3" can be graded work too. Then only the name of a sheet opens a practice problem. */
  readonly mayBeGraded: boolean;
}

const materialsMax = 20;
const choicesMax = 6;

/** Null, without a reply, if the student can read no such place. If there are several, it asks which. */
export async function* openPlace(
  asked: Asked,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Quotation | null> {
  const find = asked.kind === "problem" ? findProblems : findPages;
  const passages = yield* traced(tools, "retrieve", () => find(asked, tools, options));
  const sources = distinct(passages, ({ title }) => title).slice(0, choicesMax);
  tools.noteSources?.(sources);
  if (sources.length > 1) {
    const verdict = yield* reply("asked_back", "This comes up in several places. Which one do you mean?");
    for (const { title } of sources) yield { choice: { label: title, question: `${title}: ${asked.text}` } };
    return { verdict, citations: [], quoted: [], evidence: null };
  }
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

/** Looks in the material that is named, or else in the one that is open or was quoted last, or else in all. */
async function findPages(asked: Asked, tools: Tools, options: AnswerOptions): Promise<Passage[]> {
  const last = subjectTurns(options).at(-1)?.citations?.[0];
  const outline = withDistinctTitles(await tools.outline());
  const current = outline.filter(({ materialId }) => materialId === (options.materialId ?? last?.sourceId));
  if (asked.number === undefined) {
    const passages = current[0] ? await wholeMaterial(current[0].materialId, tools) : [];
    const isShown = ({ sourceId, place }: Passage) =>
      options.page === undefined
        ? sourceId === last?.sourceId && place === last.place
        : readPlace(place)?.number === options.page;
    return withoutPageNumbers(passages.filter(isPage).filter(isShown));
  }
  // A material's own title counts for more than its module's.
  const named = bestNamed(outline, ({ title, within }) =>
    Math.max(mentionOf(title, asked), ...within.map((each) => mentionOf(each, asked) - 0.5)),
  );
  const materials = [named, current].find(({ length }) => length > 0) ?? outline;
  const pages = await Array.fromAsync(materials.slice(0, materialsMax), async ({ materialId, title }) => {
    const all = (await wholeMaterial(materialId, tools)).filter(isPage).map((each) => ({ ...each, title }));
    return withoutPageNumbers(pagesNumbered(asked, all));
  });
  return pages.flat();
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

/** A passage with nothing left out. Empty if it has no text. */
export function wholeExcerpt(passage: Passage): Excerpt[] {
  const parts = allPartsOf(passage);
  const key = parts.find(({ text }) => text !== "");
  return key ? [{ passage, parts, key, score: 1 }] : [];
}
