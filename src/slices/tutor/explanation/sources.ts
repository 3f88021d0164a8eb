/** What the model gets to read. */

import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { withoutBold } from "#engines/text-analysis/defined-terms.ts";
import { markdownOf, ownHeading } from "#engines/text-analysis/parts.ts";
import { hasPhrase } from "#engines/text-analysis/wording.ts";
import { plainText } from "#shared/text/plain-text.ts";
import type { Passage } from "#slices/search/api.ts";
import type { Chunk } from "../pipeline/chunks.ts";
import { type AnswerOptions, endorsedAnswerKind, type Tools, webPageKind } from "../pipeline/tools.ts";
import type { Excerpt } from "../quotation/excerpts.ts";
import { passageLabels } from "./output/markup.ts";
import { UnusableReply } from "./request.ts";

const charactersMax = { question: 2_000, selection: 1_000, attachment: 3_000 };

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

/** Texts as a strong model reads them, each with a label by which it can name it. `before` have a label already. */
export function labeledSources(texts: readonly string[], before = 0): string {
  return texts
    .map((text, at) => `[P${before + at + 1}] ${withoutInjections(text).replaceAll(passageLabels, " ")}`)
    .join("\n\n");
}

/** The question as the model reads it. People who paste a lot ask at the start or at the end. */
export function questionText(question: string): string {
  const half = charactersMax.question / 2;
  return withoutInjections(
    question.length <= 2 * half ? question : `${question.slice(0, half)}\n…\n${question.slice(-half)}`,
  );
}

/** What the student selected or attached, as the model reads it. */
export function workText({ selectedText = "", attachmentText = "" }: AnswerOptions): string {
  const parts = [
    selectedText.slice(0, charactersMax.selection),
    attachmentText.slice(0, charactersMax.attachment),
  ];
  return withoutInjections(parts.join("\n\n")).trim();
}

/** Tells the student if the model didn't get all of their file. */
export function* attachmentNote({ attachmentText = "" }: AnswerOptions): Generator<Chunk> {
  if (attachmentText.length > charactersMax.attachment)
    yield {
      explanation: "\n\nI only read the start of your file. To ask about a later part, paste it here.",
    };
}

export const withdrawn = () =>
  new UnusableReply("A material changed while the explanation was being written.");

/** Throws `UnusableReply` if a passage was changed or withdrawn. A model can use a passage without naming it. */
export async function requireReadable(passages: readonly Passage[], tools: Tools): Promise<void> {
  if ((await tools.stillReadable(passages)).length < passages.length) throw withdrawn();
}
