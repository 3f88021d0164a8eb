/** Writes one slide of an outline. It always ends with a valid slide, and says what it had to change. */

import { setImmediate } from "node:timers/promises";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import { focusOn, taughtTermsOf } from "#engines/text-analysis/focus.ts";
import { statementsOf } from "#engines/text-analysis/statements.ts";
import { shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import { formulaPattern } from "#shared/text/plain-text.ts";
import { plainShortText } from "#shared/text/short-text.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { passageIdOf } from "#slices/search/api.ts";
import type { OutlineEntry } from "../content/outline.ts";
import { captionLengthMax, listedPoints, Slide, type SlideKind, type SlideRepair } from "../content/slide.ts";
import { needs, slideOfBrief } from "./briefs.ts";
import { formats, shortenPoints, writeBrief } from "./by-model.ts";
import { briefsFor, quizIn } from "./extracts.ts";
import { needsFigure } from "./figures.ts";
import { claimsOf, withSources } from "./sources.ts";
import { clipped, guideTermsOf, passagesPerSlideMax, type Writer, whyModelFailed } from "./writer.ts";

export interface WrittenSlide {
  readonly slide: Slide;
  readonly repairs: SlideRepair[];
}

interface Plan extends OutlineEntry {
  readonly passages: readonly IndexedPassage[];
  /** What the slide said until now. */
  readonly shown: string;
  readonly wish: string;
}

const notesLengthMax = 700;
const foundMax = 4;

/** `again` asks for a different slide than `previous`. */
export async function writeSlide(
  writer: Writer,
  entry: OutlineEntry,
  again?: { readonly previous: Slide; readonly wish: string },
): Promise<WrittenSlide> {
  const passages = entry.kind === "cover" ? [] : await passagesFor(writer, entry);
  const figure = figureSlide(entry, passages);
  if (figure !== undefined) return { slide: figure, repairs: [] };
  const kind = entry.kind === "figure" ? "bullets" : entry.kind;
  const repairs = kind === entry.kind ? [] : [asBullets(entry.kind)];
  const shown = again ? claimsOf(again.previous).join("\n") : "";
  const plan = { ...entry, kind, passages, shown, wish: again?.wish ?? "" };
  const made = await slideFromText(writer, plan);
  // After a failure, the model isn't asked again for this slide.
  let { chat } = writer;
  if (chat !== null && kind in formats && (made === null || plan.wish !== ""))
    try {
      const written = await slideByModel(chat, writer, plan);
      return { ...written, repairs: [...repairs, ...written.repairs] };
    } catch (error) {
      repairs.push({ what: withoutModel, why: whyModelFailed(error) });
      chat = null;
    }
  if (made === null && again !== undefined) {
    repairs.push({ what: "Kept the slide as it was", why: "The materials have nothing else for it." });
    return { slide: again.previous, repairs };
  }
  let slide = made ?? (await slideFromText(writer, { ...plan, kind: "bullets" }));
  if (slide === null) {
    const why = entry.brief === "" ? "The outline and the materials have no points for it." : needs[kind];
    repairs.push({ what: "Made a title slide", why });
    return { slide: Slide.parse({ title: entry.title, cover: {}, notes: entry.brief }), repairs };
  }
  if (made === null) repairs.push(asBullets(kind));
  const sourced = await withSources(slide, passages);
  slide = sourced.slide;
  // An outline that someone typed, and the authors' objectives, keep their words and need no source.
  const isFromMaterials = entry.passageIds.length > 0;
  if (writer.isStrong && isFromMaterials) repairs.push(...warningsAbout(sourced.unsupported, writer));
  try {
    if (chat !== null && !writer.isStrong && isFromMaterials) slide = await shortened(chat, writer, slide);
  } catch (error) {
    repairs.push({ what: withoutModel, why: whyModelFailed(error) });
  }
  return { slide: Slide.safeParse({ ...slide, notes: notesFor(slide, passages) }).data ?? slide, repairs };
}

/** Undefined unless the entry is a figure whose image the deck has. */
function figureSlide(
  { title, kind, brief, figure }: OutlineEntry,
  passages: readonly IndexedPassage[],
): Slide | undefined {
  if (kind !== "figure" || figure === undefined) return undefined;
  const { materialId, imageId, alt } = figure;
  const { title: source = "", place = "" } = passages.find(({ sourceId }) => sourceId === materialId) ?? {};
  return Slide.safeParse({
    title,
    figure: { imageId, alt, caption: clipped(brief.replaceAll("\n", " "), captionLengthMax) },
    sources: [{ statement: "", materialId, title: clipped(source, 300), place, quote: "" }],
  }).data;
}

/** The model only changes the words of points. Their order, examples and sources stay. */
async function shortened(chat: ChatModel, { signal }: Writer, slide: Slide): Promise<Slide> {
  const ours = listedPoints(slide);
  const texts = await shortenPoints(
    { chat, signal },
    ours.map(({ text }) => text),
  );
  const points = ours.map((point, at) => ({ ...point, text: texts[at] ?? point.text }));
  if (slide.code) return { ...slide, code: { ...slide.code, points } };
  return slide.bullets ? { ...slide, bullets: { ...slide.bullets, points } } : slide;
}

/**
 * Has the model write the slide, if the instructor asked for a change or the materials have nothing. Throws `ModelFailure`, also
 * if the reply makes no slide.
 */
async function slideByModel(chat: ChatModel, writer: Writer, plan: Plan): Promise<WrittenSlide> {
  const brief = await writeBrief(
    { chat, signal: writer.signal },
    { ...plan, wishes: wishesOf(writer, plan) },
  );
  const written = slideOfBrief({ ...plan, brief });
  if (written === null) throw new ModelFailure("malformed");
  const { slide, unsupported } = await withSources(written, plan.passages);
  return { slide, repairs: warningsAbout(unsupported, writer) };
}

const withoutModel = "Made this slide without the chat model";
const asBullets = (kind: SlideKind): SlideRepair => ({ what: "Made a slide with bullets", why: needs[kind] });

/** The passages for a slide: the ones that its outline entry names, or else the ones that match the entry's words. */
async function passagesFor(
  { passages, signal }: Writer,
  { passageIds, title, brief }: OutlineEntry,
): Promise<IndexedPassage[]> {
  const named =
    passageIds.length === 0 ? [] : passages.filter((each) => passageIds.includes(passageIdOf(each)));
  if (named.length > 0) return named.slice(0, passagesPerSlideMax);
  const wanted = termsOf(`${title} ${brief}`);
  const titled = new Set(await focusOn(passages, title));
  const scored = [];
  for (const passage of passages) {
    await setImmediate();
    signal.throwIfAborted();
    scored.push({
      passage,
      score: shareIn(wanted, taughtTermsOf(passage)) + 0.5 * Number(titled.has(passage)),
    });
  }
  const best = scored
    .filter(({ score }) => score > 0.5)
    .sort((a, b) => b.score - a.score)
    .slice(0, foundMax);
  return scored.filter((each) => best.includes(each)).map(({ passage }) => passage);
}

function wishesOf({ prompt }: Writer, { brief, shown, wish }: Plan): string {
  const lines = {
    "The lecture": prompt,
    "It says so far": clipped(shown || brief, 1_000),
    "The instructor wants": wish,
  };
  return Object.entries(lines)
    .flatMap(([name, text]) => (text === "" ? [] : `${name}: ${text}`))
    .join("\n");
}

/** Tells the instructor about statements that have no source. */
export function warningsAbout(
  unsupported: readonly string[],
  { passages }: Pick<Writer, "passages">,
): SlideRepair[] {
  if (unsupported.length === 0) return [];
  const quoted = unsupported
    .slice(0, 5)
    .map((claim) => `“${clipped(claim, 80)}”`)
    .join(", ");
  const why =
    passages.length === 0
      ? "The chat model wrote it without materials. Check the facts."
      : `No passage says this in similar words, so check it: ${quoted}`;
  return [{ what: "Left without a source", why }];
}

async function slideFromText(writer: Writer, plan: Plan): Promise<Slide | null> {
  const { kind, title, brief, passages, shown, wish } = plan;
  const ofBrief = (text: string) => {
    const slide = slideOfBrief({ title, kind, brief: text });
    return slide !== null && (shown === "" || claimsOf(slide).join("\n") !== shown) ? slide : null;
  };
  const own = ofBrief(brief);
  if (own !== null && wish === "") return own;
  const found =
    kind === "quiz"
      ? [(await quizIn(writer, shown))?.brief ?? ""]
      : briefsFor(
          kind,
          {
            title: `${title} ${wish}`,
            passages,
            terms: await guideTermsOf({ ...writer, passages }),
            recap: [],
          },
          shown,
        );
  return found.map(ofBrief).find((slide) => slide !== null) ?? own;
}

/** The sentences that the slide trims or leaves out. One that draws on many places, such as a summary, needs none. */
function notesFor(slide: Slide, passages: readonly IndexedPassage[]): string {
  const cited = passages.filter(({ sourceId, place }) =>
    slide.sources.some((source) => source.materialId === sourceId && source.place === place),
  );
  const said = plainShortText(
    listedPoints(slide)
      .map(({ text }) => text)
      .join("\n"),
  );
  if (said === "" || new Set(cited.map(({ heading }) => heading)).size > 3) return "";
  let notes = "";
  for (const { text, isRow } of cited.flatMap((passage) => statementsOf(passage))) {
    if (notes.length + text.length > notesLengthMax) break;
    const isNew = !said.includes(text.slice(0, -1));
    if (isNew && !needsFigure(text, passages) && !isRow && !text.endsWith(":") && !formulaPattern.test(text))
      notes += `${text} `;
  }
  return notes.trim();
}
