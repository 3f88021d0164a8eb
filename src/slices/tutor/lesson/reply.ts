/** Passes a strong model's words on to the student, with citations that code makes from its labels. */

import { sharedCount, termsOf } from "#engines/text-analysis/wording.ts";
import { withImagesFrom } from "#shared/place-address.ts";
import type { Passage } from "#slices/search/api.ts";
import { outsideSource } from "../explanation/web.ts";
import type { Chunks, Citation } from "../pipeline/chunks.ts";
import { checkedCitations, hasQuote } from "../pipeline/citations.ts";
import { problemKind } from "../pipeline/tools.ts";
import { excerptOf } from "../quotation/excerpts.ts";
import { passagesIn } from "./desk.ts";
import { labelPattern, labelsIn } from "./labels.ts";
import type { Lesson } from "./lesson.ts";

/** What could be the beginning of a label. */
const openEnd = /(?<!\s)\s*(?:\[(?:(?:M\d{0,4}|S|g[a-z]{0,5})(?::[^\]\n]{0,62})?)?)?$/;
const charactersMax = { quote: 120, citingSentence: 400 };

/** What the student has been sent of a reply. */
export class ShownReply {
  /** As the model wrote it, with its labels. */
  written = "";
  /** The numbers of the citations so far, by label. */
  readonly numbers = new Map<string, number>();
  readonly #lesson: Lesson;
  #hasWords = false;

  constructor(lesson: Lesson) {
    this.#lesson = lesson;
  }

  get hasWords(): boolean {
    return this.#hasWords;
  }

  /** The page that the message names comes first, whole. It needs no model, so the student has it at once. */
  async *showNamedPage(): Chunks {
    const { namedPage: page, desk } = this.#lesson;
    const [label] = desk.add(page ? [page] : []);
    const citation = page && label && (await this.#citation(label, page, ""));
    if (citation)
      yield {
        citation: {
          ...citation,
          readOn: { passageId: page.id, rest: withImagesFrom(page.sourceId, page.markdown) },
        },
      };
  }

  /** Sends what is new in `reply`, which starts with `written`. Throws `UnusableReply` if a source was withdrawn. */
  async *show(reply: string, { isWhole }: { readonly isWhole: boolean }): Chunks {
    const rest = reply.slice(this.written.length);
    const piece = isWhole ? rest.trimEnd() : rest.slice(0, rest.search(openEnd));
    const isDue = isWhole || (!this.#hasWords && piece !== "") || piece.includes("\n\n");
    if (isDue) await this.#lesson.desk.requireReadable();
    for (const { 0: brackets, index } of piece.matchAll(labelPattern))
      for (const label of labelsIn(brackets)) yield* this.#cite(label, this.written + piece.slice(0, index));
    const marked = piece.replaceAll(labelPattern, (brackets) =>
      [...new Set(labelsIn(brackets))]
        .flatMap((label) => this.numbers.get(label) ?? [])
        .map((number) => ` [${number}]`)
        .join(""),
    );
    const explanation = this.#hasWords ? marked : marked.trimStart();
    this.written += piece;
    this.#hasWords ||= explanation !== "";
    if (explanation !== "") yield { explanation };
  }

  /** A label that the model has made up gets no citation, and disappears. */
  async *#cite(label: string, before: string): Chunks {
    const sources = this.numbers.has(label) ? [] : this.#lesson.desk.sourcesOf(label);
    const [first] = sources;
    if (first && "url" in first) {
      this.numbers.set(label, this.numbers.size + 1);
      return yield { outside: outsideSource(first, this.numbers.size) };
    }
    const sentence = before.slice(-charactersMax.citingSentence);
    const fit = ({ text }: Passage) => sharedCount(termsOf(sentence), termsOf(text));
    const [closest] = passagesIn(sources).sort((one, other) => fit(other) - fit(one));
    const citation = closest && (await this.#citation(label, closest, sentence));
    if (citation) yield { citation };
  }

  /** The reader highlights what is closest to the citing sentence. */
  async #citation(label: string, passage: Passage, question: string): Promise<Citation | undefined> {
    const key = passage.kind === problemKind ? "" : (excerptOf(passage, { question })?.key.text ?? "");
    const quote = hasQuote(passage, key)
      ? key
      : [...passage.text.trim()].slice(0, charactersMax.quote).join("");
    const number = this.numbers.size + 1;
    const [citation] = await checkedCitations(
      [{ number, role: "source", passage, quote }],
      this.#lesson.tools,
    );
    if (citation) this.numbers.set(label, number);
    return citation;
  }
}
