/** A strong model reads a whole topic and writes problems with feedback. Code finds the source of each key, and a person checks it. */
import { z } from "zod";
import { topicsOf } from "#engines/guide/topics.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { defused } from "#engines/language-models/untrusted.ts";
import { spread } from "#engines/text-analysis/focus.ts";
import { teachingPartsOf } from "#engines/text-analysis/statements.ts";
import { sourceTextOf, supportFor } from "#engines/text-analysis/support.ts";
import { markdownToShortText } from "#shared/text/short-text.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { request } from "./by-model.ts";
import { type Flaw, flawOf } from "./checks.ts";
import { listsOptions, pointsElsewhere, unmarkedOptions, visibleText } from "./model-text.ts";
import { distractorCount, distractorsMin, type Question, type Writing } from "./question.ts";

export const problemsPerCall = 5;
/** About 3,000 words. */
const sectionCharactersMax = 18_000;
const tokensPerProblem = 500;
const listedMax = 20;

export const Problem = z.object({
  source: z.string().max(1_000),
  question: z.string().max(1_500),
  explanation: z.string().max(1_500),
  correct: z.string().max(300),
  wrong: z
    .array(z.object({ answer: z.string().max(300), feedback: z.string().max(500) }))
    .min(distractorsMin)
    .max(5),
});
const Reply = z.object({
  problems: z
    .array(Problem)
    .min(1)
    .max(2 * problemsPerCall),
});

/** The passages of each topic: first `count` of them from all over the text, and those that have a question already last. */
export async function sectionsInTurn(
  { passages, asked }: Writing,
  count: number,
): Promise<IndexedPassage[][]> {
  const topics = (await topicsOf(passages)).map(({ sections }) =>
    sections.flatMap((section) => section.passages),
  );
  const all = (topics.length > 0 ? topics : [passages]).flatMap((topic) => {
    let length = 0;
    const teaching = topic.filter((passage) => teachingPartsOf(passage).length > 0);
    const chunks = Map.groupBy(teaching, ({ markdown }) => {
      length += markdown.length;
      return Math.floor(length / sectionCharactersMax);
    });
    return [...chunks.values()];
  });
  const quotes = asked.slice(-listedMax).flatMap(({ quote }) => quote || []);
  const fresh = all.filter(
    (section) => !section.some(({ text }) => quotes.some((quote) => text.includes(quote))),
  );
  return [...new Set([...spread(fresh, count), ...fresh, ...all])];
}

/** Problems about a section, or what is wrong with each. Throws `ModelFailure`. */
export async function writeProblems(
  chat: ChatModel,
  section: readonly IndexedPassage[],
  { count, asked, signal }: Pick<Writing, "asked" | "signal"> & { readonly count: number },
): Promise<(Question | Flaw)[]> {
  const source = section.map(sourceTextOf).join("\n\n");
  const used = asked
    .filter(({ quote }) => quote !== "" && section.some(({ text }) => text.includes(quote)))
    .slice(-listedMax);
  const task = [`(problems to write: ${count})`, ...used.map(({ text }) => `(already asked: ${text})`)].join(
    "\n",
  );
  const { problems } = await chat.object({
    ...request("write-problems", signal),
    messages: [{ role: "user", text: defused(`${source}\n\n${task}`) }],
    schema: Reply,
    tokensMax: (count + 1) * tokensPerProblem,
    thinking: "high",
    temperature: 0.3,
  });
  return problems.map((problem) => checked(problem, section, source));
}

/** The question with the words that support its key, or what is wrong with it. */
export function checked(
  problem: z.output<typeof Problem>,
  section: readonly IndexedPassage[],
  source: string,
): Question | Flaw {
  const wrong = problem.wrong.slice(0, distractorCount);
  const [text, explanation] = [visibleText(problem.question), visibleText(problem.explanation)];
  const [key = "", ...distractors] = unmarkedOptions([
    problem.correct,
    ...wrong.map(({ answer }) => answer),
  ]).map(markdownToShortText);
  if ([text, key, ...distractors].includes("")) return "unreadable";
  if (listsOptions.test(text)) return "guessable";
  const feedback = new Map(distractors.map((option, at) => [option, visibleText(wrong[at]?.feedback ?? "")]));
  const support = supportFor(problem.source, section, "quoted");
  if (
    support === null ||
    pointsElsewhere([text, key, explanation, ...distractors, ...feedback.values()], source)
  )
    return "unsupported";
  const question = { ...support, text, key, distractors, feedback, explanation, isGap: false };
  return flawOf(question) ?? question;
}
