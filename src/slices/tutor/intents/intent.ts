/** Recognizes what a student wants, from the example sentences in `intents.examples.txt`. */
import { fileURLToPath } from "node:url";
import { createClassifier } from "#engines/classifier/classifier.ts";
import { readExamples } from "#engines/classifier/examples.ts";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { searchTerms } from "#slices/search/api.ts";
import { type Message, schoolTopics, type Tools, type Wish, wishes } from "../pipeline/tools.ts";
import { plainQuestion } from "../quotation/evidence.ts";
import { gate } from "../quotation/gate.ts";
import { errorLine, refersBack, subjectTerms } from "../quotation/question.ts";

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

const followUps = ["simpler", "example", "more"] as const;
const intents = [...wishes, ...schoolTopics, ...smallTalk];
export type Intent = (typeof intents)[number];

const examples = new URL("./intents.examples.txt", import.meta.url);
export const intentClassifier = createClassifier(examples, intents);

/**
 * The classifier's probability thresholds. A subject question that is mistaken for another intent gets no answer, so in doubt a
 * message counts as one.
 */
const thresholds = { likely: 0.4, smallTalk: 0.6, sure: 0.85 };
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
  if (line.length > charactersMax || /^\w{1,40}\(\)\W?$/.test(line) || errorLine(message) !== undefined)
    return "answer";
  if (wordsOf(line).length === 0) return /[👍🙏👌]/u.test(line) ? "thanks" : "answer";
  const listed = listedIntent(line);
  if (listed !== undefined) return listed;
  const [probabilities] = await intentClassifier.classify(tools.embedder, [line]);
  const probability = (intent: Intent) => probabilities?.[intent] ?? 0;
  const best = intents.reduce((one, other) => (probability(other) > probability(one) ? other : one));
  if (best === "answer" || probability(best) < thresholds.likely) return "answer";
  if (isOneOf(wishes, best)) return best;
  if (!hasNewTerm(line, termsFor([best])) || probability(best) >= thresholds.sure) return best;
  // "When is the parallax lab due?" names its work. Small talk has nothing to name.
  if (isOneOf(smallTalk, best) && probability(best) < thresholds.smallTalk) return "answer";
  // No list of examples knows that this course teaches "due process" or "earliest deadline first".
  const retrieved = await tools.retrieve(line, 1);
  return retrieved.coverage >= coverageMin && gate(retrieved, line) === "answer" ? "answer" : best;
}

let labelsByWords: ReadonlyMap<string, string> | undefined;

/** The classifier generalizes, so it can get one of its own examples wrong. Adding a message must always fix it. */
function listedIntent(line: string): Intent | undefined {
  const key = (text: string) => wordsOf(text).join(" ");
  labelsByWords ??= new Map(
    readExamples(fileURLToPath(examples)).map(({ text, label }) => [key(text), label]),
  );
  const label = labelsByWords.get(key(line));
  return intents.find((intent) => intent === label);
}

export function isOneOf<Some extends Intent>(some: readonly Some[], intent: Intent): intent is Some {
  return some.some((each) => each === intent);
}

/** Separates the topic from the words that make the wish. Those are the words of its examples. */
export function readMessage(text: string, wish: Wish): Message {
  if (wish === "answer" || wish === "check") return { ...plainQuestion(text), wish };
  // Students mix these: "another example, but simpler".
  const known = termsFor(isOneOf(followUps, wish) ? followUps : [wish]);
  const words = text.split(/\s+/);
  // The "for" of "for loop" is part of the topic.
  const isTopic = (word: string, at: number) =>
    hasNewTerm(word, known) ||
    /^[=<>+*/%]/.test(word) ||
    (searchTerms(word).length === 0 && searchTerms(`${word} ${words[at + 1] ?? ""}`).includes(word));
  const kept = words.slice(Math.max(0, words.findIndex(isTopic)), words.findLastIndex(isTopic) + 1);
  const topic = kept.join(" ").replaceAll(/[“”]|[?.!,]$/g, "");
  // "Explain tides" is close to "Explain tides simply", but has no word that asks for more than an answer.
  const isPlain =
    topic !== "" && subjectTerms(text).length === subjectTerms(topic).length && !refersBack(text);
  return isPlain && (wish === "simpler" || wish === "more") ? plainQuestion(text) : { text, wish, topic };
}

function hasNewTerm(text: string, known: ReadonlySet<string>): boolean {
  return searchTerms(text).some((term) => !known.has(term));
}

const vocabularies = new Map<string, ReadonlySet<string>>();

/** The stems in the examples of these intents, without the topics in braces. */
function termsFor(labels: readonly string[]): ReadonlySet<string> {
  const read = () =>
    readExamples(fileURLToPath(examples))
      .filter(({ label }) => labels.includes(label))
      .flatMap(({ text }) => searchTerms(text.replaceAll(/\{[^{}]{0,99}\}/g, "")));
  const words = vocabularies.get(labels.join()) ?? new Set(read());
  vocabularies.set(labels.join(), words);
  return words;
}
