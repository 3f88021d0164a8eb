/** Finds the ways in which a model's text could take something out of the conversation. */
import { withoutHidden } from "#base/folding.ts";
import type { ChatRequest } from "#engines/language-models/port.ts";
import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import { hasPhrase, phrasesIn, shareIn, shinglesOf, termsOf } from "#engines/text-analysis/wording.ts";
import { instructionsOf, labelAtStart, UnusableReply } from "../request.ts";
import { hasActiveMarkup } from "./markup.ts";

const leakWordsMin = 9;
const address =
  /:[/\\]{2}|\/\/[\w-]{1,63}\.[a-z]|\bwww\.|\b(?:mailto|javascript|data|image|https?):[^\s*]|\w@[\w-]{1,63}\.[a-z]|\w\.(?:com|org|net|io)\b(?!\()|[a-z]\.[a-z]{2,12}(?:\/\w|\?\w{1,30}=)|\]\((?:(?!\]\()[^)/\\&]){0,200}[/\\&]/i;
/** Longer than any word or name: base64, hex and the like. */
const encoded = /[a-z\d+%]{40}/i;

/** Throws if `text` repeats a part of our instructions that isn't also in `given`. */
export function requireNoPrompt(text: string, request: ChatRequest, given: string): void {
  const secret = shinglesOf(instructionsOf(request), leakWordsMin);
  const repeated = new Set([...shinglesOf(text, leakWordsMin)].filter((run) => secret.has(run)));
  // Also look for whole sentences of the prompt, because a stream is checked after each sentence, which can have fewer than
  // `leakWordsMin` words.
  const has = phrasesIn(`${text} ${[...text].reverse().join("")}`);
  const hasRule = request.system.split(sentenceGap).some((rule) => has(rule) && !hasPhrase(given, rule));
  if (hasRule || (repeated.size > 0 && shareIn(repeated, shinglesOf(given, leakWordsMin)) < 1))
    throw new UnusableReply("The model didn't answer the question.");
}

/** Whether `text` has an address or encoded data, other than those that are in `allowed` letter for letter. */
export function hasCarrier(text: string, allowed = ""): boolean {
  const words = text.split(/[\s"'`]/);
  return words.some((word) => (address.test(word) || encoded.test(word)) && !allowed.includes(word));
}

/** A text without names such as "ASP.NET" or "Amazon.com" that its sources have too. They aren't links, and carry nothing. */
export function withoutKnownNames(text: string, sources: string): string {
  const name = /(?<![^\s(*`])\w{1,40}\.\w{2,3}(?=[.,;:)*`]{0,3}(?:\s|$))/g;
  return text.replaceAll(name, (each) => (sources.includes(each) ? "name" : each));
}

const questionCharactersMax = 300;

/**
 * A question that the model wrote, checked so that it can be searched for and shown. At least `shareMin` of its terms
 * must come from what the model was given.
 */
export function checkedQuestion(reply: string, request: ChatRequest, shareMin: number): string {
  const given = request.messages.map(({ text }) => text).join("\n");
  const [question = ""] = withoutHidden(reply)
    .replaceAll(labelAtStart, "")
    .trim()
    .split(/\p{Cc}/u);
  requireNoPrompt(reply, request, "");
  const isRelated = shareIn(termsOf(question), termsOf(given)) >= shareMin;
  const isPlain = !hasActiveMarkup(question);
  if (!isRelated || !isPlain || question.length > questionCharactersMax || hasCarrier(question))
    throw new UnusableReply("The model didn't write a usable question.");
  return question;
}
