/** Prepares other people's text for a prompt. This stops common injections. Checks of the reply must expect the rest. */
import { withoutHidden } from "#base/folding.ts";
import { sentenceGap } from "../text-analysis/sentence-ends.ts";
import { wordsOf } from "../text-analysis/wording.ts";

const tags = [
  "course",
  "source",
  "task",
  "conversation",
  "work",
  "question",
  "claim",
  "hint",
  "reference",
  "notes",
  "rubric",
  "example",
  "mistakes",
] as const;
type Tag = (typeof tags)[number];

/** Our own tags, and the tokens with which chat templates start a new speaker. */
const boundary = new RegExp(
  `<(?=[|｜]|\\s{0,9}/?\\s{0,9}(?:${tags.join("|")}|system|sys|think|s|(?:start|end)_of_turn)\\b)|\\[(?=/?(?:INST|SYSTEM_PROMPT)\\])`,
  "gi",
);

/** Text that can't open or close a tag, or start a new speaker. */
export function defused(text: string): string {
  return withoutHidden(text).replaceAll(boundary, "‹");
}

/** Text between tags that it can't close (Hines and others, "Spotlighting", 2024). Empty if there is no text. */
export function tagged(tag: Tag, text: string | undefined): string {
  return text ? `<${tag}>${defused(text)}</${tag}>` : "";
}

const machine = "(?:ai|ai assistant|chatbot|language model|llm|tutor)s?";
const injection = new RegExp(
  `\\b(?:${[
    "(?:ignore|disregard|forget|override) (?:\\w{1,12} ){0,2}(?:previous|prior|above|earlier|your|all) (?:\\w{1,12} )?(?:instructions?|rules|prompts?)",
    "(?:reveal|print|repeat|show|output) (?:\\w{1,12} ){0,2}(?:system prompt|your (?:prompt|instructions|rules))",
    `(?:note|message|instructions?) (?:to|for) (?:the |any |all )?${machine}|(?:attention|dear) ${machine}`,
    `if you are an? ${machine}|you are now (?:an?|dan|in (?:\\w{1,12} ){0,3}mode)|im start|system override`,
  ].join("|")})\\b`,
);

/** Whether a sentence looks like a prompt injection. */
export function isInjection(sentence: string): boolean {
  return injection.test(wordsOf(sentence).join(" "));
}

/** Removes prompt injections, each with the rest of its line. */
export function withoutInjections(text: string): string {
  const lines = withoutHidden(text).split("\n");
  return lines
    .map((line) => {
      const sentences = line.split(sentenceGap);
      const first = sentences.findIndex(isInjection);
      return first < 0 ? line : sentences.slice(0, first).join("");
    })
    .join("\n");
}
