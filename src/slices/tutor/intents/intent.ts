/** Recognizes what a student wants, from the example sentences in `intents.examples.txt`. */
import { fileURLToPath } from "node:url";
import { createClassifier } from "#engines/classifier/classifier.ts";
import { readExamples } from "#engines/classifier/examples.ts";
import { wordsOf } from "#engines/prose/wording.ts";
import { searchTerms } from "#slices/search/api.ts";
import { type Message, schoolTopics, type Tools, type Wish, wishes } from "../pipeline/tools.ts";
import { gate } from "../quotation/gate.ts";
import { errorLine } from "../quotation/question.ts";

export const smallTalk = [
  "greeting",
  "thanks",
  "overview",
  "unhelpful",
  "doubt",
  "privacy",
  "account",
  "lost",
] as const;
export type SmallTalk = (typeof smallTalk)[number];

const intents = [...wishes, ...schoolTopics, ...smallTalk];
export type Intent = (typeof intents)[number];

const examples = new URL("./intents.examples.txt", import.meta.url);
export const intentClassifier = createClassifier(examples, intents);

/** Probabilities. A question that is taken for something else gets no answer, so doubt counts for the subject. */
const thresholds = { likely: 0.4, sure: 0.85 };
/** A longer line is about the subject. */
const charactersMax = 200;
/** How much of a message one passage must have, for the course to be about it. */
const coverageMin = 0.9;

/** What a message asks for. Only its first line counts, because code or an error may be pasted below it. */
export async function recognizeIntent(
  message: string,
  tools: Pick<Tools, "embedder" | "retrieve">,
): Promise<Intent> {
  const [line = ""] = message.split("\n");
  if (line.length > charactersMax || /^\w{1,40}\(\)\W?$/.test(line) || errorLine(message) !== undefined) return "answer";
  if (wordsOf(line).length === 0) return /[👍🙏👌]/u.test(line) ? "thanks" : "answer";
  const [probabilities] = await intentClassifier.classify(tools.embedder, [line]);
  const probability = (intent: Intent) => probabilities?.[intent] ?? 0;
  const best = intents.reduce((one, other) => (probability(other) > probability(one) ? other : one));
  if (best === "answer" || probability(best) < thresholds.likely) return "answer";
  if (isOneOf(wishes, best) || probability(best) >= thresholds.sure) return best;
  // No list of examples knows that this course teaches "due process" or "earliest deadline first".
  const retrieved = await tools.retrieve(line, 1);
  const isTaught =
    searchTerms(line).length > 1 && retrieved.coverage >= coverageMin && gate(retrieved, line) === "answer";
  return isTaught ? "answer" : best;
}

export function isOneOf<Some extends Intent>(some: readonly Some[], intent: Intent): intent is Some {
  return some.some((each) => each === intent);
}

let wishWords: ReadonlyMap<string, ReadonlySet<string>> | undefined;

/** Separates the topic from the words that make the wish. Those are the words of its examples, outside the braces. */
export function readMessage(text: string, wish: Wish): Message {
  if (wish === "answer" || wish === "check") return { text, wish, topic: text };
  wishWords ??= readWishWords();
  const known = wishWords.get(wish);
  const words = text.split(/\s+/);
  // The "for" of "for loop" is part of the topic.
  const isTopic = (word: string, at: number) =>
    wordsOf(word).some((each) => !known?.has(each)) ||
    /^[=<>+*/%]/.test(word) ||
    (searchTerms(word).length === 0 && searchTerms(`${word} ${words[at + 1] ?? ""}`).includes(word));
  const topic = words.slice(Math.max(0, words.findIndex(isTopic)), words.findLastIndex(isTopic) + 1);
  return { text, wish, topic: topic.join(" ").replace(/[?.!,]$/, "") };
}

function readWishWords(): Map<string, Set<string>> {
  const all = readExamples(fileURLToPath(examples));
  const wordsWithoutTopics = (labels: readonly string[]) =>
    new Set(
      all
        .filter(({ label }) => labels.includes(label))
        .flatMap(({ text }) => wordsOf(text.replaceAll(/\{.*?\}/g, ""))),
    );
  // Students mix these: "another example, but simpler".
  const followUps = ["simpler", "example", "more"];
  return new Map(wishes.map((wish) => [wish, wordsWithoutTopics(followUps.includes(wish) ? followUps : [wish])]));
}
