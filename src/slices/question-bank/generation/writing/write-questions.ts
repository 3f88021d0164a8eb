/** Writes questions with the chat model as long as that works, and makes the rest from the text. */

import { cosine } from "#engines/embedder/port.ts";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import type { Asked } from "../../stored-values.ts";
import { askAbout } from "./by-model.ts";
import { type Flaw, repeatsAmong } from "./checks.ts";
import { excerptsInTurn } from "./excerpts.ts";
import { questionsFromText } from "./from-text.ts";
import { problemsPerCall, sectionsInTurn, writeProblems } from "./problems.ts";
import type { Question, Writing } from "./question.ts";

export type Outcome =
  | { readonly kind: "question"; readonly question: Question; readonly model: string | null }
  | { readonly kind: "dropped"; readonly flaw: Flaw }
  | { readonly kind: "modelLost"; readonly reason: "down" | "limit_reached" };

interface Order {
  readonly count: number;
  /** Whether the model has shown that it can work with whole sections. */
  readonly isStrong?: boolean;
}

/** This limit and the next one cap what a bad model can cost. */
const triesPerQuestion = 3;
const dropsInRowMax = 6;
/** From this cosine, two questions with their keys ask the same in other words. */
const repeatCosine = 0.95;
/** How many problems are written about each topic, if the text has enough topics. */
const problemsPerTopic = 3;
const comparedMax = 50;

/** Ends after `count` questions, or when the passages have no more. */
export async function* writeQuestions(
  writing: Writing,
  { chat, ...order }: Order & { readonly chat: ChatModel | null },
): AsyncGenerator<Outcome, void> {
  const { count } = order;
  if (count <= 0) return;
  const asked = [...writing.asked];
  const isEnoughWith = (question: Question) => asked.push(question) >= writing.asked.length + count;
  if (chat !== null)
    for await (const outcome of byModel(chat, { ...writing, asked }, order)) {
      yield outcome;
      if (outcome.kind === "question" && isEnoughWith(outcome.question)) return;
    }
  for await (const question of questionsFromText({ ...writing, asked })) {
    yield { kind: "question", question, model: null };
    if (isEnoughWith(question)) return;
  }
}

async function* byModel(chat: ChatModel, writing: Writing, order: Order): AsyncGenerator<Outcome, void> {
  const calls = await callsFor(chat, writing, order);
  const isNew = await newAmong(writing);
  async function outcomeOf(question: Question | Flaw): Promise<Outcome> {
    if (typeof question === "string") return { kind: "dropped", flaw: question };
    if (!(await isNew(question))) return { kind: "dropped", flaw: "repeated" };
    return { kind: "question", question, model: chat.name };
  }
  for (let tries = 0, drops = 0; tries < order.count * triesPerQuestion && drops < dropsInRowMax; tries++) {
    const written = await calls[tries % calls.length]?.().catch((error) => [outcomeOfFailure(error)]);
    for (const each of written ?? []) {
      const outcome = typeof each === "object" && "kind" in each ? each : await outcomeOf(each);
      yield outcome;
      if (outcome.kind === "modelLost") return;
      drops = outcome.kind === "dropped" ? drops + 1 : 0;
    }
  }
}

/** A call for each part of the text. One can come up again, and should then give other questions. */
async function callsFor(
  chat: ChatModel,
  writing: Writing,
  { count, isStrong }: Order,
): Promise<(() => Promise<(Question | Flaw)[]>)[]> {
  if (!isStrong)
    return (await excerptsInTurn(writing, count)).map((excerpt) => async () => [
      await askAbout(chat, excerpt, { signal: writing.signal, temperature: 0.3 }),
    ]);
  const wanted = Math.ceil(count / problemsPerTopic);
  const sections = await sectionsInTurn(writing, wanted);
  const each = Math.min(problemsPerCall, Math.ceil(count / Math.min(wanted, sections.length)));
  return sections.map((section) => () => writeProblems(chat, section, { ...writing, count: each }));
}

function outcomeOfFailure(error: unknown): Outcome {
  if (!(error instanceof ModelFailure)) throw error;
  if (["malformed", "endless", "cut_off"].includes(error.kind))
    return { kind: "dropped", flaw: "unreadable" };
  return { kind: "modelLost", reason: error.kind === "not_allowed" ? "limit_reached" : "down" };
}

/** Returns a function that is false for a repeated question. Add each one that you keep to `asked`. */
export async function newAmong(writing: Pick<Writing, "asked" | "embedder">) {
  const repeats = await repeatsAmong(writing.asked);
  const isParaphrase = paraphrasesIn(writing);
  return async (question: Question): Promise<boolean> => {
    if (repeats.has(question) || (await isParaphrase(question))) return false;
    repeats.add(question);
    return true;
  };
}

function paraphrasesIn({ asked, embedder }: Pick<Writing, "asked" | "embedder">) {
  const vectors = new Map<Asked, Float32Array | undefined>();
  return async (question: Question): Promise<boolean> => {
    const others = asked.slice(-comparedMax);
    const missing = [question, ...others].filter((each) => !vectors.has(each));
    const embedded = await embedder.embed(
      missing.map(({ text, key }) => `${text} ${key}`),
      "index",
    );
    for (const [at, each] of missing.entries()) vectors.set(each, embedded?.[at]);
    const own = vectors.get(question);
    return others
      .map((other) => vectors.get(other))
      .some((other) => own && other && cosine(own, other) >= repeatCosine);
  };
}
