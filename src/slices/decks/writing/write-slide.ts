/** Writes one slide of an outline. It always ends with a valid slide, and says what it had to change. */
import { setImmediate } from "node:timers/promises";
import { formulaPattern } from "#base/plain-text.ts";
import { focusOn, taughtTermsOf } from "#engines/prose/focus.ts";
import { statementsOf } from "#engines/prose/statements.ts";
import { shareIn, termsOf } from "#engines/prose/wording.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import type { OutlineEntry } from "../content/outline.ts";
import { Slide, type SlideKind, type SlideRepair } from "../content/slide.ts";
import { needs, slideOfBrief } from "./briefs.ts";
import { briefsFor, quizIn } from "./extracts.ts";
import { slideByModel } from "./slide-by-model.ts";
import { claimsOf, withSources } from "./sources.ts";
import { clipped, passageIdOf, passagesPerSlideMax, type Writer, whyModelFailed } from "./writer.ts";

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

const notesLettersMax = 700;
const foundMax = 4;

/** `again` asks for a different slide than `previous`. */
export async function writeSlide(
  writer: Writer,
  entry: OutlineEntry,
  again?: { readonly previous: Slide; readonly wish: string },
): Promise<WrittenSlide> {
  const { chat } = writer;
  const passages = entry.kind === "cover" ? [] : await passagesFor(writer, entry);
  const kind = entry.kind === "figure" ? "bullets" : entry.kind;
  const repairs = kind === entry.kind ? [] : [asBullets(entry.kind)];
  const plan = {
    ...entry,
    kind,
    passages,
    shown: again ? claimsOf(again.previous).join("\n") : "",
    wish: again?.wish ?? "",
  };
  if (chat !== null && kind !== "cover")
    try {
      const written = await slideByModel(chat, writer, { ...plan, kind, task: taskOf(writer, plan) });
      const { slide, unsupported } = await withSources(written.slide, passages);
      if (slide.sources.length > 0 || passages.length === 0 || kind === "code" || kind === "quiz")
        return { slide, repairs: [...repairs, ...written.repairs, ...warningsAbout(unsupported, writer)] };
      repairs.push({ what: withoutModel, why: "Nothing that the model wrote was found in the materials." });
    } catch (error) {
      repairs.push({ what: withoutModel, why: whyModelFailed(error) });
    }
  const made = await slideFromText(writer, plan);
  if (made === null && again !== undefined)
    return {
      slide: again.previous,
      repairs: [
        ...repairs,
        { what: "Kept the slide as it was", why: "The materials have nothing else for it." },
      ],
    };
  const slide = made ?? (await slideFromText(writer, { ...plan, kind: "bullets" }));
  if (slide === null) {
    const why = entry.brief === "" ? "The outline and the materials have no points for it." : needs[kind];
    return {
      slide: Slide.parse({ title: entry.title, cover: {}, notes: entry.brief }),
      repairs: [...repairs, { what: "Made a title slide", why }],
    };
  }
  if (made === null) repairs.push(asBullets(kind));
  return {
    slide: (await withSources({ ...slide, notes: notesFor(slide, passages) }, passages)).slide,
    repairs,
  };
}

const withoutModel = "Made this slide without the chat model";
const asBullets = (kind: SlideKind): SlideRepair => ({ what: "Made a slide with bullets", why: needs[kind] });

/** Those that the outline names, or else those that fit its words. */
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

function taskOf({ prompt }: Writer, { title, brief, shown, wish }: Plan): string {
  const lines = {
    "The lecture": prompt,
    "Title of the slide": title,
    "It should say": brief,
    "Write it differently than this": clipped(shown, 2_000),
    Wish: wish,
  };
  return Object.entries(lines)
    .flatMap(([name, text]) => (text === "" ? [] : `${name}: ${text}`))
    .join("\n");
}

function warningsAbout(unsupported: readonly string[], { passages }: Writer): SlideRepair[] {
  if (unsupported.length === 0) return [];
  const quoted = unsupported
    .slice(0, 5)
    .map((claim) => `“${clipped(claim, 80)}”`)
    .join(", ");
  const why =
    passages.length === 0
      ? "The chat model wrote it without materials. Check the facts."
      : `This wasn't found in the materials, so check it: ${quoted}`;
  return [{ what: "Left without a source", why }];
}

async function slideFromText({ chat, passages: all, signal }: Writer, plan: Plan): Promise<Slide | null> {
  const { kind, title, brief, passages, shown, wish } = plan;
  const ofBrief = (text: string) => {
    const slide = slideOfBrief({ title, kind, brief: text });
    return slide !== null && (shown === "" || claimsOf(slide).join("\n") !== shown) ? slide : null;
  };
  // A single line that was meant for a model only describes the slide.
  const own = ofBrief(brief);
  if (own !== null && wish === "" && (chat === null || brief.includes("\n"))) return own;
  const found =
    kind === "quiz"
      ? [(await quizIn(all, signal, shown))?.brief ?? ""]
      : briefsFor(kind, passages, `${title} ${wish}`, shown);
  return found.map(ofBrief).find((slide) => slide !== null) ?? own;
}

/** What the materials say beyond the slide. */
function notesFor(slide: Slide, passages: readonly IndexedPassage[]): string {
  if (slide.bullets === undefined) return "";
  const said = claimsOf(slide).map(termsOf);
  let notes = "";
  for (const { text, isRow } of passages.flatMap((passage) => statementsOf(passage))) {
    if (notes.length + text.length > notesLettersMax) break;
    const isNew = said.every((terms) => shareIn(terms, termsOf(text)) < 1);
    if (isNew && !isRow && !text.endsWith(":") && !formulaPattern.test(text)) notes += `${text} `;
  }
  return notes.trim();
}
