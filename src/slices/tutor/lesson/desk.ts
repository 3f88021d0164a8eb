/** The "desk" has all sources that a strong model has been given for one answer, by label. Only those can be cited. */
import { LRUCache } from "lru-cache";
import type { ChatImage } from "#engines/language-models/port.ts";
import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { ownHeading } from "#engines/text-analysis/parts.ts";
import type { WebResult } from "#engines/web-search/port.ts";
import { pagePlace, readPlace } from "#shared/place-address.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Answering } from "../explanation/answering.ts";
import { requireReadable } from "../explanation/sources.ts";
import type { OutlineEntry } from "../pipeline/tools.ts";
import { withoutLabels } from "./labels.ts";

export type Source = Passage | WebResult;

/** A picture takes about as much of the window as 1,000 words. */
const picturesMax = { most: 3, windowTokensEach: 8_000 };
const picture = /!\[((?:\\.|[^\\[\]]){0,3000})\]\(image:[\w/-]{1,200}\)/g;

/** A passage as a model reads it: a picture is only its text, such as a formula. Every message needs the whole course. */
const prepared = new LRUCache<string, string>({
  maxSize: 8_000_000,
  sizeCalculation: (text, markdown) => text.length + markdown.length + 1,
  memoMethod: (markdown) =>
    withoutLabels(
      withoutInjections(markdown.replaceAll(picture, (_all, alt: string) => alt.replaceAll(/\\(.)/g, "$1"))),
    ),
});

/** The page, slide, section, second or line. Text without a number counts as the first page. */
export const numberOf = ({ place }: Pick<Passage, "place">) => readPlace(place)?.number ?? 1;
export const sizeOf = (passages: readonly Passage[]) =>
  passages.reduce(
    (sum, { heading, markdown }) =>
      sum + Buffer.byteLength(ownHeading(heading) + prepared.memo(markdown)) + 12,
    0,
  );
export const passagesIn = (sources: readonly Source[]) =>
  sources.filter((each): each is Passage => !("url" in each));

export class Desk {
  /** In the order of the outline, which numbers them from 1. */
  readonly materials: readonly OutlineEntry[];
  /** The sources that came with this message or from lookups, as the model reads them. */
  readonly added: string[] = [];
  /** By caption. */
  readonly pictures = new Map<string, ChatImage>();
  readonly #answering: Answering;
  readonly #byLabel = new Map<string, Source[]>();
  readonly #labels = new Map<string, string>();
  #others = 0;
  #room: number;

  /** `room` is for what is added. */
  constructor(answering: Answering, materials: readonly OutlineEntry[], room: number) {
    this.#answering = answering;
    this.materials = materials;
    this.#room = room;
  }

  /** From 1, or 0 if the student can't read it. */
  materialNumber(id: string | undefined): number {
    return this.materials.findIndex(({ materialId }) => materialId === id) + 1;
  }

  /** The text of a whole material, for the part of the prompt that providers cache. */
  material(passages: readonly Passage[]): string {
    const [first] = passages;
    if (first === undefined) return "";
    const pages = Map.groupBy(passages, (passage) => this.#enter(passage));
    const texts = [...pages].map(([label, all]) => {
      const bodies = all.map(({ markdown }) => prepared.memo(markdown));
      return [`[${label}] ${nameOf(all[0] ?? first)}`.trim(), ...bodies].join("\n");
    });
    this.#answering.tools.noteSources?.(passages);
    return [`# M${this.materialNumber(first.sourceId)}: ${prepared.memo(first.title)}`, ...texts].join(
      "\n\n",
    );
  }

  /** Adds the sources that aren't here yet. Returns the labels of all, up to the first that doesn't fit. */
  add(sources: readonly Source[]): string[] {
    const labels = new Set<string>();
    for (const source of sources) {
      let label = this.#labels.get(keyOf(source));
      if (label === undefined) {
        const text = textOf(source);
        if (text.length > this.#room) break;
        this.#room -= text.length;
        label = this.#enter(source);
        this.added.push(`[${label}] ${text}`);
        this.#answering.tools.noteSources?.(passagesIn([source]));
      }
      labels.add(label);
    }
    return [...labels];
  }

  /** Adds the picture of a page, with the passages that stand for it. Returns whether the model will see it. */
  async addPicture(page: number, passages: readonly Passage[]): Promise<boolean> {
    const { model, tools } = this.#answering;
    const [[label], [first]] = [this.add(passages), passages];
    if (label === undefined || first === undefined || !model.chat.seesSlides) return false;
    const isNear = numberOf(first) !== page;
    const caption = isNear ? `Page ${page}, near [${label}]` : `[${label}]`;
    const most = Math.min(
      picturesMax.most,
      Math.floor(model.chat.contextTokens / picturesMax.windowTokensEach),
    );
    const place = isNear ? pagePlace(page) : first.place;
    const [image] = (this.pictures.size < most && (await tools.picturesOf?.([{ ...first, place }]))) || [];
    if (image) this.pictures.set(caption, image);
    return this.pictures.has(caption);
  }

  has(source: Source): boolean {
    return this.#labels.has(keyOf(source));
  }

  /** Empty if the model has made the label up. */
  sourcesOf(label: string): readonly Source[] {
    return this.#byLabel.get(label) ?? [];
  }

  /** Some sources, as a section of a prompt. */
  textOf(labels: readonly string[]): string {
    return labels.flatMap((label) => this.sourcesOf(label).map(textOf)).join("\n\n");
  }

  /** Throws `UnusableReply` if the student may no longer read one of the passages. */
  requireReadable(): Promise<void> {
    return requireReadable(passagesIn([...this.#byLabel.values()].flat()), this.#answering.tools);
  }

  #enter(source: Source): string {
    const material = "url" in source ? 0 : this.materialNumber(source.sourceId);
    const label =
      "url" in source || material === 0 ? `S:${++this.#others}` : `M${material}:${numberOf(source)}`;
    this.#labels.set(keyOf(source), label);
    this.#byLabel.set(label, [...this.sourcesOf(label), source]);
    return label;
  }
}

const keyOf = (source: Source) => ("url" in source ? source.url : `${source.id} ${source.place}`);

function textOf(source: Source): string {
  if ("url" in source) return `From the web, not from the course\n${withoutLabels(source.text)}`;
  const kind = source.kind.replaceAll("_", " ");
  return `${prepared.memo(source.title)} (${kind}) ${nameOf(source)}\n${prepared.memo(source.markdown)}`;
}

/** Its heading, and the number that students go by if that isn't the one in the label. */
function nameOf({ heading, place }: Passage): string {
  const { label, slides } = readPlace(place) ?? {};
  const printed = slides ? `slides ${slides.first} to ${slides.last}` : label;
  return prepared.memo(ownHeading(heading) + (printed ? ` (printed as ${printed})` : ""));
}
