/**
 * The "desk" holds all sources that a strong model has been given for one answer. Each source gets a label, and together they
 * have a size limit.
 */
import type { ChatImage } from "#engines/language-models/port.ts";
import type { WebResult } from "#engines/web-search/port.ts";
import { isSlide, pagePlace, readPlace, withImagesFrom } from "#shared/place-address.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Answering } from "../explanation/answering.ts";
import { labeledSources, requireReadable } from "../explanation/sources.ts";
import { taskFinder } from "../hints/giveaways.ts";
import { restrictedWork } from "../hints/recognize.ts";
import { labelAt } from "./labels.ts";

export type Source = Passage | WebResult;

interface Picture {
  readonly image: ChatImage;
  readonly caption: string;
  /** The positions of the passages that it belongs to. */
  readonly positions: readonly number[];
}

/** Labels have three digits. */
const sourcesMax = 999;
/** A picture takes about as much of the window as 1,000 words. */
const pictures = { most: 3, windowTokensEach: 8_000 };
const withheldTask = "(This is the task of graded work that is still open. Don't help to solve it.)";

export class Desk {
  readonly #answering: Answering;
  readonly #isTask: (text: string) => boolean;
  readonly #entries: { readonly source: Source; readonly key: string; readonly text: string }[] = [];
  /** By material and page. */
  readonly #pictures = new Map<string, Picture>();
  /** How many entries, from the start, are the whole text of the course. */
  readonly #wholeLength: number;
  #charactersLeft: number;

  constructor(answering: Answering, { room, whole }: { room: number; whole: readonly Passage[] }) {
    this.#answering = answering;
    this.#isTask = taskFinder(answering.options);
    this.#charactersLeft = room;
    this.add(whole);
    this.#wholeLength = this.#entries.length;
  }

  /** Returns the positions of the sources, up to the first that doesn't fit. One that is here already keeps its position. */
  add(sources: readonly Source[]): number[] {
    const positions: number[] = [];
    for (const source of sources) {
      const key = "url" in source ? source.url : `${source.id} ${source.place}`;
      let at = this.#entries.findIndex((entry) => entry.key === key);
      if (at < 0) {
        const text = this.#textOf(source);
        if (text.length > this.#charactersLeft || this.#entries.length === sourcesMax) break;
        this.#charactersLeft -= text.length;
        at = this.#entries.length;
        this.#entries.push({ source, key, text: labeledSources([text], at) });
      }
      positions.push(at);
    }
    this.#answering.tools.noteSources?.(this.passagesAt(positions));
    return positions;
  }

  /** Adds the picture of a page, with the passages that stand for it. Returns whether the model will see it. */
  async addPicture(page: number, passages: readonly Passage[]): Promise<boolean> {
    const { model, tools, options } = this.#answering;
    const positions = this.add(passages);
    const [first] = this.passagesAt(positions);
    if (first === undefined || !model.chat.seesSlides || passages.some(({ text }) => this.#isTask(text)))
      return false;
    const place = readPlace(first.place)?.number === page ? first.place : pagePlace(page);
    // Code can't tell whether a page without text is the task itself, which the writer must not get.
    if (place !== first.place && restrictedWork(options).length > 0) return false;
    const most = Math.min(pictures.most, Math.floor(model.chat.contextTokens / pictures.windowTokensEach));
    const [image] = (this.#pictures.size < most && (await tools.picturesOf?.([{ ...first, place }]))) || [];
    const labels = positions.map(labelAt).join(" ");
    const caption = place === first.place ? labels : `Page ${page}, near ${labels}`;
    const key = `${first.sourceId} ${page}`;
    if (image) this.#pictures.set(key, { image, caption, positions });
    return this.#pictures.has(key);
  }

  /** Undefined if the model has made the label up. */
  sourceAt(at: number): Source | undefined {
    return this.#entries[at]?.source;
  }

  /** Those of these sources that are from the course. */
  passagesAt(positions: readonly number[]): Passage[] {
    return positions.flatMap((at) => this.sourceAt(at) ?? []).flatMap((each) => ("url" in each ? [] : each));
  }

  /** Throws `UnusableReply` if the student may no longer read one of the passages. */
  requireReadable(): Promise<void> {
    return requireReadable(this.passagesAt([...this.#entries.keys()]), this.#answering.tools);
  }

  /** Everything, as sections of a prompt. */
  sections() {
    const all = [...this.#entries.keys()];
    return {
      ...this.sectionsFor(all),
      wholeText: this.sectionsFor(all.slice(0, this.#wholeLength)).sources,
      sources: this.sectionsFor(all.slice(this.#wholeLength)).sources,
    };
  }

  /** Some sources with their pictures, as sections of a prompt. */
  sectionsFor(positions: readonly number[]) {
    const shown = [...this.#pictures.values()].filter((picture) =>
      picture.positions.some((at) => positions.includes(at)),
    );
    return {
      sources: positions.flatMap((at) => this.#entries[at]?.text ?? []).join("\n\n"),
      pictures: shown.map(({ caption }) => caption),
      images: shown.map(({ image }) => image),
    };
  }

  #textOf(source: Source): string {
    if ("url" in source) return `From the web, not from the course\n${source.text}`;
    const { title, heading, place, sourceId, markdown, text } = source;
    const path = new Set([title, pageName(place), ...heading.split(" › ")].filter((each) => each !== ""));
    return `${[...path].join(" › ")}\n${this.#isTask(text) ? withheldTask : withImagesFrom(sourceId, markdown)}`;
  }
}

/** Such as "slide 18", with the number that lookups take. Empty if the place has none. */
export function pageName(place: string): string {
  const found = readPlace(place);
  if (found === null) return "";
  const units = { page: "page", slide: "slide", heading: "section", time: "second", line: "line" };
  const name = `${isSlide(place) ? "slide" : units[found.kind]} ${found.number}`;
  if (found.slides)
    return `${name} (has slide ${[...new Set([found.slides.first, found.slides.last])].join(" to ")})`;
  return found.label === undefined ? name : `${name} (printed as ${found.label})`;
}
