/** What the model gets to read. */

import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { withoutBold } from "#engines/text-analysis/defined-terms.ts";
import { markdownOf, ownHeading } from "#engines/text-analysis/parts.ts";
import { hasPhrase } from "#engines/text-analysis/wording.ts";
import { plainText } from "#shared/text/plain-text.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import { type AnswerOptions, endorsedAnswerKind, type Tools, webPageKind } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import type { Excerpt } from "../quotation/excerpts.ts";
import type { Answering } from "./answering.ts";
import { orElse, rawReply, UnusableReply } from "./request.ts";

/** For a model with a small window. */
const charactersMax = { question: 2_000, work: 4_000 };

/** Passages as the student sees them, for a small model. The heading says what a list is about. A picture is only its text, such as a formula. */
export function plainSources(excerpts: readonly Excerpt[]): string {
  const texts = excerpts.map(({ passage, parts }) => {
    const written = parts.map((part) =>
      part.markdown.includes("](image:") ? { ...part, markdown: part.text } : part,
    );
    return `${ownHeading(passage.heading) || passage.title}\n${markdownOf(written)}`;
  });
  return withoutInjections(withoutBold(texts.join("\n\n")));
}

/**
 * Whether the model may read these passages, and what the student selected. One that obeys planted instructions only
 * reads what instructors wrote.
 */
export async function mayRead(
  { can, quotesStudents }: Tools,
  excerpts: readonly Excerpt[],
  { selectedText }: Pick<AnswerOptions, "selectedText"> = {},
): Promise<boolean> {
  if (can?.("resist")) return true;
  if (excerpts.some(({ passage }) => [endorsedAnswerKind, webPageKind].includes(passage.kind))) return false;
  if (await quotesStudents?.(excerpts.map(({ passage }) => passage))) return false;
  // A selection can come from any page, such as a classmate's post.
  return (
    !selectedText || excerpts.some(({ passage }) => hasPhrase(plainText(passage.markdown), selectedText))
  );
}

/** The question as the model reads it. People who paste a lot ask at the start or at the end. */
export function questionText(question: string, lengthMax = charactersMax.question): string {
  const half = lengthMax / 2;
  const kept =
    question.length <= lengthMax ? question : `${question.slice(0, half)}\n…\n${question.slice(-half)}`;
  return withoutInjections(kept.toWellFormed());
}

/** What the student selected or attached, as the model reads it. */
export function workText(options: AnswerOptions, lengthMax = charactersMax.work): string {
  const whole = [options.selectedText, options.attachmentText].join("\n\n").trim();
  const rest = whole.length < lengthMax ? "" : "\n(The rest is cut off. Say so if it matters.)";
  return withoutInjections(whole.slice(0, lengthMax).toWellFormed()).trim() + rest;
}

/** The options with a photo's text as the model reads it, which includes handwriting. Of a full page, the start is read. */
export async function* withPhotoRead({ model, tools, options }: Answering): Chunks<AnswerOptions> {
  const { photo } = options;
  if (photo === undefined || !model.chat.seesImages) return options;
  const read = () =>
    rawReply(model, {
      prompt: "read-photo",
      sections: {},
      images: [photo],
      tokensMax: 600,
      thinking: "none",
    });
  const text = yield* orElse("", traced(tools, "read_photo", read));
  return text === "" ? options : { ...options, attachmentText: text };
}

/** Throws `UnusableReply` if a passage was changed or withdrawn. A model can use a passage without naming it. */
export async function requireReadable(passages: readonly Passage[], tools: Tools): Promise<void> {
  const sources = [...new Map(passages.map((each) => [each.sourceId + each.version, each])).values()];
  if ((await tools.stillReadable(sources)).length < sources.length)
    throw new UnusableReply("A material changed while the explanation was being written.");
}
