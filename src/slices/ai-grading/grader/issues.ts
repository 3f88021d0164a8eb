/** Finds the mistakes that recur. Each answer that is counted has a quotation, so no count is a model's guess. */
import { z } from "zod";
import type { ChatModel } from "#engines/language-models/port.ts";
import { isInjection, tagged } from "#engines/language-models/untrusted.ts";
import { sentenceGap } from "#engines/text-analysis/sentence-ends.ts";
import type { Issue } from "../stored-values.ts";
import { type AnswerSpace, answerSpace, type OnProgress, type Point, similarity } from "./answer-space.ts";
import { nearest } from "./groups.ts";
import { type Pause, pacer } from "./pace.ts";
import { quoteFinder, quoteOf, tokensIn, wordsIn } from "./quotes.ts";
import { concernOf, plainLine, requestFor } from "./request.ts";
import type { Grades } from "./task.ts";

export interface Issues {
  /** The most frequent first. */
  readonly issues: Issue[];
  /** The ids of the answers that the counts leave out. */
  readonly unread: string[];
}

interface Models {
  /** Null if this answer may not be sent. */
  chatFor(id: string): Promise<ChatModel | null>;
  readonly signal: AbortSignal;
}

const issuesMax = 20;
const titleCharactersMax = 120;
const byCount = (issues: Iterable<Issue>) =>
  [...issues].sort((a, b) => b.examples.length - a.examples.length);

/** Mistakes in at least two answers. Without a chat model, only answers with a given or proposed grade are read. */
export async function findIssues(
  space: AnswerSpace,
  grades: Grades,
  models: Models | null,
  onProgress?: OnProgress,
): Promise<Issues> {
  const { issues, unread } =
    models === null
      ? await bySentences(space, grades, onProgress)
      : await byModel(space, grades, models, onProgress);
  return {
    issues: byCount(issues)
      .filter(({ examples }) => examples.length >= 2)
      .slice(0, issuesMax),
    unread: [...space.setAside.keys(), ...unread],
  };
}

const Mistakes = z.object({
  mistakes: z.array(z.object({ quote: z.string(), title: z.string(), description: z.string() })).max(3),
});

/** Reads one answer at a time, with the titles so far, so that the same mistake gets the same title. */
async function byModel(
  space: AnswerSpace,
  grades: Grades,
  { chatFor, signal }: Models,
  onProgress?: OnProgress,
): Promise<Issues> {
  const { task } = space;
  const found = new Map<string, Issue>();
  const unread: string[] = [];
  for (const { id, text, at } of space.points) {
    await onProgress?.(at);
    if (grades.get(id)?.points === task.pointsMax) continue;
    // The model gets the most frequent mistakes and also the newest, which need a chance to become frequent.
    const known = new Set([
      ...byCount(found.values()).slice(0, issuesMax),
      ...[...found.values()].slice(-issuesMax),
    ]);
    const parts = [tagged("mistakes", [...known].map(({ title }) => title).join("\n")), tagged("work", text)];
    const chat = await chatFor(id);
    const reply = await chat
      ?.object({
        ...requestFor("mistakes", task, parts),
        schema: Mistakes,
        tokensMax: 600,
        thinking: "low",
        signal,
      })
      .catch(concernOf);
    if (typeof reply !== "object") {
      unread.push(id);
      continue;
    }
    const find = quoteFinder(text);
    for (const mistake of reply.mistakes) {
      const [quote, title] = [find(mistake.quote), plainLine(mistake.title, titleCharactersMax)];
      const key = wordsIn(title).join(" ");
      if (quote === null || key === "" || isInjection(key)) continue;
      const issue = found.get(key) ?? {
        title,
        description: plainLine(mistake.description, 400),
        examples: [],
      };
      if (issue.examples.at(-1)?.id !== id) issue.examples.push({ id, quote });
      found.set(key, issue);
    }
  }
  return { issues: [...found.values()], unread };
}

/** Answers below this share of full points have a mistake worth finding. */
const weakBelow = 0.65;
const sentencesMax = { weak: 1_500, strong: 500 };
const similarityMin = 0.42;
/** A sentence of a strong answer outweighs this many of weak ones. */
const strongWeight = 3;

const clauseGap = /[,;] (?:(?:and|but|while|whereas) )?| (?:and|but|while|whereas) /i;
const bare = (text: string) => text.toLowerCase().replace(/[.!]$/, "");

/** Half-right answers repeat a part of a strong sentence: one clause, often without a last word like "entirely". */
function statementsIn(sentence: string): string[] {
  const clauses = [sentence, ...sentence.split(clauseGap)].map(bare);
  return clauses.flatMap((each) => [each, each.replace(/ \S+$/, "")]);
}

/** What several weak answers say and strong ones hardly do. It can't tell what they leave out. */
async function bySentences(space: AnswerSpace, grades: Grades, onProgress?: OnProgress): Promise<Issues> {
  const { task, embedder, signal } = space;
  const pause = pacer(signal);
  const sentencesOf = (text: string) =>
    text
      .split(sentenceGap)
      .map((each) => each.trim())
      .filter((each) => /[\p{L}\p{N}]/u.test(each));
  const strong = new Set(sentencesOf(`${task.reference}\n${task.question}`));
  const weak: { id: string; text: string }[] = [];
  const unread: string[] = [];
  for (const { id, text } of space.points) {
    const [grade, sentences] = [grades.get(id), sentencesOf(text)];
    if (grade !== undefined && grade.points >= weakBelow * task.pointsMax)
      for (const each of sentences) strong.add(each);
    else if (grade === undefined || weak.length + sentences.length > sentencesMax.weak) unread.push(id);
    else weak.push(...sentences.map((each) => ({ id, text: each })));
    await pause();
  }
  const accepted = new Set([...strong].flatMap(statementsIn));
  const texts = [
    ...weak.filter(({ text }) => !accepted.has(bare(text))),
    ...strong
      .values()
      .take(sentencesMax.strong)
      .map((text) => ({ id: "", text })),
  ];
  const { points } = await answerSpace(embedder, task, texts, {
    signal,
    onProgress: (done) => onProgress?.(Math.floor((done / texts.length) * space.points.length)),
  });
  return { issues: await clustersOf(points, pause), unread };
}

/**
 * Clusters similar sentences of weak answers. Sentences of strong answers have an empty id. A cluster only grows as long as few
 * of those fall into it.
 */
async function clustersOf(sentences: readonly Point[], pause: Pause): Promise<Issue[]> {
  const left = new Set(sentences);
  function around(center: Point) {
    const close = [...left].filter(
      (each) => similarity(center, each) >= similarityMin && each.decisive === center.decisive,
    );
    const near = nearest(center, close, close.length);
    let [worth, best, size] = [0, 0, 0];
    for (const [at, each] of near.entries()) {
      worth += similarity(center, each) * (each.id === "" ? -strongWeight : 1);
      if (worth > best) [best, size] = [worth, at + 1];
    }
    return { worth: best, members: [center, ...near.slice(0, size).filter(({ id }) => id !== "")] };
  }
  const centers: { center: Point; worth: number }[] = [];
  for (const center of sentences.filter(({ id }) => id !== "")) {
    centers.push({ center, worth: around(center).worth });
    await pause();
  }
  const issues: Issue[] = [];
  for (const { center } of centers.sort((a, b) => b.worth - a.worth)) {
    if (!left.has(center)) continue;
    const quotes = new Map<string, string>();
    for (const member of around(center).members) {
      left.delete(member);
      if (!quotes.has(member.id)) quotes.set(member.id, quoteOf(member.text, tokensIn(member.text)));
      await pause();
    }
    issues.push({
      title: plainLine(center.text, titleCharactersMax),
      description: "",
      examples: [...quotes].map(([id, quote]) => ({ id, quote })),
    });
  }
  return issues;
}
