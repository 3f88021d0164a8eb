/** The student gets a strong model's reply paragraph by paragraph, with citations that code makes from its labels. */

import { present } from "#base/assert.ts";
import type { ToolCall } from "#engines/language-models/port.ts";
import type { Passage } from "#slices/search/api.ts";
import { type Clearance, outsideSource } from "../explanation/explain.ts";
import { byParagraphs } from "../explanation/output/checked-reply.ts";
import { UnusableReply } from "../explanation/request.ts";
import { withdrawn } from "../explanation/sources.ts";
import { requireNoSolution } from "../hints/giveaways.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import { checkedCitations } from "../pipeline/citations.ts";
import { problemKind, type Tools } from "../pipeline/tools.ts";
import { answerWords } from "../quotation/choose.ts";
import { asShown, cite } from "../quotation/cite.ts";
import { excerptOf, shortened } from "../quotation/excerpts.ts";
import { passageText } from "../quotation/quote.ts";
import type { Lesson } from "./course.ts";
import { declines, forStudent, namedIn, paragraphsOf, quizzes, usesGeneralKnowledge } from "./labels.ts";
import { lessonCall, type Prompt } from "./prompt.ts";

/** Further passages only get a link. */
const quotedMax = 4;
const linkQuoteCharacters = 120;

/**
 * Calls the model once, and shows its reply from the first paragraph with a label. Returns the reply with its labels, or
 * the tools that it calls instead. If it's refused before anything was shown, this returns why. After that, it throws.
 */
export async function* writeReply(
  lesson: Lesson,
  prompt: Prompt,
  clearance: Clearance,
): Chunks<string | readonly ToolCall[] | UnusableReply> {
  const { model, options, desk, quotation } = lesson;
  // The lesson replaces the passages that were shown first. That is expected, so the student is given no reason.
  const restart = { restart: { reason: "" } };
  const { request, grounds } = lessonCall(model, prompt, options.switches);
  let shown = "";
  try {
    // The reply is read on while the check for graded work runs, because that may be waiting for the same model.
    for await (const { text, isWhole, calls } of byParagraphs(model, request, grounds, () =>
      clearance.hasPassed(),
    )) {
      if (calls !== undefined) {
        if (shown !== "") yield restart;
        return calls;
      }
      const hasLabel = namedIn(text).length > 0 || usesGeneralKnowledge(text);
      if (text === shown || !(hasLabel || isWhole)) continue;
      requireAllowed(text, lesson);
      await clearance.passed;
      await desk.requireReadable();
      const sources = await Array.fromAsync(newSources(text, namedIn(shown).length, lesson));
      if (shown === "" && quotation?.quoted.length) yield restart;
      yield* sources;
      yield { explanation: forStudent(text.slice(shown.length), text) };
      shown = text;
    }
    return shown;
  } catch (error) {
    if (shown === "" && error instanceof UnusableReply) return error;
    throw error;
  }
}

/** Throws `UnusableReply` if a text invents a source, solves graded work, or leaves a course that doesn't allow that. */
function requireAllowed(text: string, { options, desk, quotation, done }: Lesson): void {
  // A server that can't read its model's tool calls passes them on as text.
  if (/^\[?\s{0,9}\{\s{0,9}"/.test(text)) throw new UnusableReply("The model didn't get to an answer.");
  const named = namedIn(text);
  if (named.some((at) => desk.sourceAt(at) === undefined))
    throw new UnusableReply("The model didn't name the passages that it used.");
  // Compare only with the passages that were found or cited. A whole course has most words of any task, so a solution would pass
  // as course text.
  const used = [...(quotation?.evidence?.retrieved.passages ?? []), ...desk.passagesAt(named)];
  requireNoSolution(text, used.map(({ heading, markdown }) => `${heading}\n${markdown}`).join("\n"), options);
  const isFounded = named.length > 0 || done.has("own_records") || declines(text) || quizzes(text);
  if (options.switches?.beyond_course === false && (usesGeneralKnowledge(text) || !isFounded))
    throw new UnusableReply("The model's answer wasn't based on the course.");
}

/** The sources that a text names after the first `known`. */
async function* newSources(text: string, known: number, { desk, tools }: Lesson): Chunks {
  for (const [before, at] of [...namedIn(text).entries()].slice(known)) {
    const source = present(desk.sourceAt(at), "a source that was named");
    const number = before + 1;
    const taken = paragraphsOf(text).filter((each) => namedIn(each).includes(at));
    if ("url" in source) yield { outside: outsideSource(source, number) };
    else yield* citePassage(source, { number, question: taken.join("\n") }, tools);
  }
}

/** The passage is highlighted where it's closest to what the reply takes from it. */
async function* citePassage(
  passage: Passage,
  { number, question }: { readonly number: number; readonly question: string },
  tools: Tools,
): Chunks {
  const whole = passage.kind === problemKind ? null : excerptOf(passage, { question });
  const excerpt = whole && shortened(whole, answerWords.most / number);
  const [citation] = excerpt ? await cite({ quoted: [excerpt] }, tools) : [];
  if (excerpt && citation && number <= quotedMax) {
    yield { text: (number === 1 ? "" : "\n\n") + passageText(excerpt, number) };
    yield { citation: { ...asShown(citation, excerpt, null), number } };
    return;
  }
  // A problem or a page of exercises has no sentence to highlight, so its start will do.
  const quote = citation?.quote ?? [...passage.text.trim()].slice(0, linkQuoteCharacters).join("");
  const [link] = await checkedCitations([{ number, role: "source", passage, quote }], tools);
  if (link === undefined) throw withdrawn();
  yield { citation: link };
}
