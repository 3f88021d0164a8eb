/** One question from a small chat model, and the checks that it must pass. Small models follow an example better than a schema. */

import type { ChatMessage, ChatModel } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { defused } from "#engines/language-models/untrusted.ts";
import { capitalized } from "#engines/text-analysis/statements.ts";
import { denies, numbersIn } from "#engines/text-analysis/support.ts";
import { sharedCount, shareIn, termsOf } from "#engines/text-analysis/wording.ts";
import { markdownToShortText, plainShortText } from "#shared/text/short-text.ts";
import { type Flaw, flawOf } from "./checks.ts";
import type { Excerpt } from "./excerpts.ts";
import { listsOptions, pointsElsewhere, unmarkedOptions, visibleText } from "./model-text.ts";
import { distractorCount, distractorsMin, type Question } from "./question.ts";

/** The share of the key's own terms that its source must have. */
const supportMin = 0.5;

const userSays = (...paragraphs: string[]): ChatMessage => ({
  role: "user",
  text: defused(paragraphs.join("\n\n")),
});

/** Asked for a story or a calculation, a small model leaves the text and gets its own key wrong. */
const forms = {
  effect: {
    opening: "What happens when",
    text: "A fuse is a thin wire that melts and breaks the circuit once the current gets too strong.",
    reply: [
      "Question: What happens when too much current flows through a fuse?",
      "Correct: It melts, and the current stops",
      "False: It cools, and the current goes on",
      "False: It stores the current for later",
      "False: It sends the current backward",
    ],
  },
  reason: {
    opening: "Why",
    text: "Ice floats in a lake because water expands as it freezes and so becomes less dense.",
    reply: [
      "Question: Why does ice float in a lake?",
      "Correct: It is less dense than water",
      "False: It is colder than the water",
      "False: It is pushed up by the waves",
      "False: It is held up by trapped salt",
    ],
  },
};

/** The example comes first and is always the same, so that a server reads it only once. */
function messagesAbout(excerpt: Excerpt): ChatMessage[] {
  const { opening, text, reply } = forms[excerpt.givesReason ? "reason" : "effect"];
  const instruction = `Ask a "${opening}" question that this text answers. Give the correct answer from the text, and three false answers that contradict it. Each answer has at most eight words.`;
  return [
    userSays(text, instruction),
    { role: "assistant", text: reply.join("\n") },
    userSays(excerpt.text, instruction),
  ];
}

/** The part of a request that names one of the prompts. */
export function request(name: string, signal: AbortSignal) {
  const prompt = loadPrompt(new URL(`prompts/${name}.md`, import.meta.url));
  return { prompt: prompt.id, system: prompt.render(), signal };
}

/** A question about an excerpt that has passed all checks of its text, or what is wrong with it. Throws `ModelFailure`. */
export async function askAbout(
  chat: ChatModel,
  excerpt: Excerpt,
  { signal, temperature }: { readonly signal: AbortSignal; readonly temperature: number },
): Promise<Question | Flaw> {
  const reply = await chat.text({
    ...request("write-question", signal),
    messages: messagesAbout(excerpt),
    tokensMax: 200,
    thinking: "low",
    temperature,
  });
  const written = readReply(reply);
  if (written === null) return "unreadable";
  const { text, key } = written;
  if (listsOptions.test(text)) return "guessable";
  // Small models miscalculate, and then confirm their mistake. So the correct answer may only have numbers that are in the excerpt.
  const isCalculated = numbersIn(key).some((number) => !numbersIn(excerpt.text).includes(number));
  const quote = closest(`${text} ${key}`, excerpt.quotes);
  if (quote === null || isCalculated || pointsElsewhere([text, key, ...written.wrong], excerpt.text))
    return "unsupported";
  // A wrong answer that only adds to the key, or leaves something out of it, is often right too.
  const wrong = [...new Set(written.wrong)].filter(
    (option) => !contains(option, key) && !contains(key, option),
  );
  if (wrong.length < distractorsMin) return "disputed";
  const distractors = wrong.slice(0, distractorCount);
  const question = {
    text,
    key,
    distractors,
    explanation: excerpt.text,
    quote,
    passage: excerpt.passage,
    isGap: false,
  };
  return flawOf(question) ?? (followsSource(question, excerpt.text) ? question : "disputed");
}

/** The first question of a reply. Whatever comes before or after it is left out. */
function readReply(reply: string): { text: string; key: string; wrong: string[] } | null {
  const labeled = visibleText(reply).replaceAll(/^\W{0,4}(Question|Correct|False)\**:\**/gm, "$1:");
  const [, text = "", key = "", rest = ""] =
    /^Question:(.{1,800}?)^Correct:([^\n]{1,300})\n(.*?)(?:^Question:|$(?!\n))/ms.exec(labeled) ?? [];
  const wrong = Array.from(rest.matchAll(/^False:(.{1,300})$/gm), ([, option = ""]) => option);
  const [right = "", ...others] = unmarkedOptions([key, ...wrong].map(withoutBecause)).map(
    markdownToShortText,
  );
  const isWhole =
    text.trim() !== "" && right !== "" && others.length >= distractorsMin && !others.includes("");
  return isWhole ? { text: text.trim(), key: right, wrong: others } : null;
}

/** Models start only the key with "Because", which gives it away. */
function withoutBecause(option: string): string {
  return option.replace(/^ ?Because (?!of )(.*)/, (_, rest: string) => capitalized(rest));
}

/** Whether one option starts with all the words of another. */
function contains(long: string, short: string): boolean {
  const words = (option: string) => `${plainShortText(option).toLowerCase().replaceAll(",", "")} `;
  return words(long).startsWith(words(short));
}

/** The text that shares the most terms with another, and at least two. */
function closest(text: string, candidates: readonly string[]): string | null {
  const shared = candidates.map((each) => sharedCount(termsOf(text), termsOf(each)));
  return candidates[shared.indexOf(Math.max(2, ...shared))] ?? null;
}

/** Whether the source has the words of the key, and more of them than of any wrong option. Asked again, a model only repeats its mistake. */
function followsSource({ text, key, distractors }: Question, source: string): boolean {
  const support = (option: string) =>
    denies(option, source) || denies(source, option)
      ? 0
      : shareIn(termsOf(option).difference(termsOf(text)), termsOf(source));
  return support(key) >= supportMin && distractors.every((option) => support(option) < support(key));
}
