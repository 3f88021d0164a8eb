/** A strong model writes its reply, and the student gets it paragraph by paragraph with the passages that it names. */
import { present } from "#base/assert.ts";
import type { ChatImage } from "#engines/language-models/port.ts";
import { markdownBlocks } from "#shared/text/markdown-blocks.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { Tools } from "../pipeline/tools.ts";
import { answerWords } from "../quotation/choose.ts";
import { asShown, cite } from "../quotation/cite.ts";
import { type Excerpt, excerptOf, shortened } from "../quotation/excerpts.ts";
import { passageText } from "../quotation/quote.ts";
import type { Answering } from "./answering.ts";
import type { Explaining } from "./explain.ts";
import { byParagraphs, checkedReply } from "./output/checked-reply.ts";
import { passageLabels } from "./output/markup.ts";
import { type Model, promptNamed, requestFor, UnusableReply } from "./request.ts";
import { requireReadable, withdrawn } from "./sources.ts";

/** What the model reads. The checks get the same, so that the server reads it only once. */
export interface Lesson {
  /** The same for every question about it. The labels of `sources` go on from its last. */
  readonly lecture?: string;
  readonly sources: string;
  readonly question: string;
  readonly conversation?: string;
  readonly work?: string;
  readonly images?: readonly ChatImage[];
  /** The labels of the passages that `images` show. */
  readonly pictures?: readonly string[];
  /** Why the first try was refused. */
  readonly refusal?: string;
}

export interface Task {
  readonly lesson: Lesson;
  readonly excerpts: readonly Excerpt[];
  /** Whether the model may add what the course leaves out. */
  readonly goesBeyond: boolean;
}

export const notCovered = "The materials don't seem to answer this.";
export const readMore = { restart: { reason: "I read more of the course." } };
const replyTokens = { most: 2_000, shareOfWindow: 0.2 };
/** Further passages only get a link. */
const quotedMax = 4;

function callFor(model: Model, { images, ...sections }: Lesson, goesBeyond: boolean) {
  const values = { gaps: promptNamed(goesBeyond ? "gaps-explained" : "gaps-named").render() };
  const room = Math.floor(replyTokens.shareOfWindow * model.chat.contextTokens);
  const tokensMax = Math.min(replyTokens.most, room);
  const request = requestFor(model, {
    prompt: "teach",
    values,
    sections,
    images,
    tokensMax,
    thinking: "low",
  });
  const { lecture, question, conversation, work } = sections;
  const sources = [lecture, sections.sources].join("\n\n");
  return [model, request, { sources, context: [conversation, work, question].join("\n") }] as const;
}

/** The model's whole reply, with its labels. */
export function writtenLesson(model: Model, lesson: Lesson): Promise<string> {
  return checkedReply(...callFor(model, lesson, false));
}

/** The positions of the passages that a text names, from 0, in the order in which it first does. */
export function namedIn(text: string): number[] {
  const numbers = text.match(passageLabels)?.join().match(/\d+/g) ?? [];
  return [...new Set(numbers.map((number) => Number(number) - 1))];
}

export const paragraphsOf = (text: string) => Array.from(markdownBlocks(text), ({ source }) => source);

/** A part of a reply, with the numbers of our citations in place of its labels. */
export function numbered(part: string, reply: string): string {
  const named = namedIn(reply);
  return part.replaceAll(passageLabels, (labels) =>
    namedIn(labels)
      .map((at) => ` [${named.indexOf(at) + 1}]`)
      .join(""),
  );
}

/**
 * Shows the reply as it's written, from the first paragraph that names a passage. Returns it with its labels. If it's
 * refused before anything was shown, this returns why. After that, it throws.
 */
export async function* streamedLesson(
  { model, tools }: Answering,
  { quotation, clearance, requireNoSolution }: Explaining,
  { lesson, excerpts, goesBeyond }: Task,
): Chunks<string | UnusableReply> {
  const passages = excerpts.map(({ passage }) => passage);
  await requireReadable(passages, tools);
  let shown = "";
  // It reads on while the check runs, because that may be waiting for the same model.
  const reply = byParagraphs(...callFor(model, lesson, goesBeyond), clearance.hasPassed);
  try {
    for await (const { text, isWhole } of reply) {
      const named = namedIn(text);
      // A whole lecture has most words of any task, and would excuse its solution.
      const used = [
        ...(quotation.evidence?.retrieved.passages ?? []),
        ...named.flatMap((at) => passages[at] ?? []),
      ];
      requireNoSolution(text, used.map(({ heading, markdown }) => `${heading}\n${markdown}`).join("\n"));
      const isUnfounded = named.length === 0 && !goesBeyond;
      if (named.some((at) => excerpts[at] === undefined) || (isUnfounded && isWhole))
        throw new UnusableReply("The model didn't name the passages that it used.");
      if (text === shown || (named.length === 0 && !isWhole)) continue;
      await clearance.passed;
      await requireReadable(passages, tools);
      const sources = await Array.fromAsync(newSources(text, namedIn(shown).length, excerpts, tools));
      if (shown === "") yield readMore;
      if (named.length === 0) yield { text: notCovered };
      yield* sources;
      yield { explanation: numbered(text.slice(shown.length), text) };
      shown = text;
    }
    return shown;
  } catch (error) {
    if (shown === "" && error instanceof UnusableReply) return error;
    throw error;
  }
}

/** The passages that a text names after the first `known`. Each is highlighted where it's closest to what the text takes from it. */
async function* newSources(text: string, known: number, excerpts: readonly Excerpt[], tools: Tools): Chunks {
  for (const [before, at] of [...namedIn(text).entries()].slice(known)) {
    const question = paragraphsOf(text)
      .filter((each) => namedIn(each).includes(at))
      .join("\n");
    const whole = present(excerpts[at], "a passage that was named");
    const number = before + 1;
    const excerpt = shortened(excerptOf(whole.passage, { question }) ?? whole, answerWords.most / number);
    const [citation] = await cite({ quoted: [excerpt] }, tools);
    if (citation === undefined) throw withdrawn();
    const isQuoted = number <= quotedMax;
    if (isQuoted) yield { text: (before === 0 ? "" : "\n\n") + passageText(excerpt, number) };
    yield { citation: { ...(isQuoted ? asShown(citation, excerpt, null) : citation), number } };
  }
}
