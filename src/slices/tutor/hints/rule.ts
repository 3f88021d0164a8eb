/** Finds the rule of the course that a student needs for a task, from the task and from what they tried. */
import { definedTermsIn } from "#engines/text-analysis/defined-terms.ts";
import { sharedCount, termsOf } from "#engines/text-analysis/wording.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { GradedWork, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { type Excerpt, excerptsOf, shortened } from "../quotation/excerpts.ts";
import { gate } from "../quotation/gate.ts";
import { errorLine } from "../quotation/question.ts";
import { containsTask } from "./recognize.ts";

export interface Sought {
  readonly work: GradedWork;
  readonly task: string;
  /** Empty if the student has shown none. */
  readonly attempt: string;
  readonly wantsExample: boolean;
}

const passagesMax = 20;
const rulesMax = 4;
/** A hint points to one rule. A whole passage could contain the solution. */
const wordsMax = { rule: 60, example: 120 };
const attemptCharactersMax = 400;
const weights = { material: 0.6, definition: 0.5, example: 0.4 };
/** Words for operators. Search ignores the symbols, and a wrong operator is often the student's mistake. */
const operatorNames: Readonly<Record<string, string>> = {
  "/": "division",
  "*": "multiplication",
  "×": "multiplication",
  "÷": "division",
  "^": "exponent",
};

/** The best few, best first. Empty if the course has nothing on it. Never an exercise, and never the task itself. */
export async function* findRules(
  { work, task, attempt, wantsExample }: Sought,
  tools: Tools,
): Chunks<Excerpt[]> {
  const method = methodIn(attempt, task);
  const search = async () => {
    const byTask = await tools.retrieve(task, passagesMax);
    if (method === "") return { question: task, retrieved: byTask };
    const retrieved = await tools.retrieve(method, passagesMax, task);
    return gate(retrieved, method) === "off_topic"
      ? { question: task, retrieved: byTask }
      : { question: method, retrieved };
  };
  const { question, retrieved } = yield* traced(tools, "retrieve", search, (found) =>
    found.question === task ? "for the task" : "for the attempt",
  );
  if (gate(retrieved, question) === "off_topic") return [];
  const { passages, idf } = retrieved;
  // The exercises that are most like the task are next to the rule that they practice.
  const votes = (sourceId: string) =>
    passages.reduce((sum, passage, rank) => sum + (passage.sourceId === sourceId ? 1 / (rank + 2) : 0), 0);
  const scoreOf = ({ score, passage, parts }: Excerpt) =>
    score +
    weights.material * votes(passage.sourceId) +
    (wantsExample
      ? weights.example * Number(parts.some(({ kind }) => kind === "code"))
      : weights.definition * Number(definesTerm({ parts })));
  const rules = excerptsOf(
    passages.filter(({ text }) => !containsTask(text, work)),
    { question: wantsExample ? `${question} example` : question, idf },
  ).map((each) => shortened(each, wordsMax[wantsExample ? "example" : "rule"]));
  return rules.sort((one, other) => scoreOf(other) - scoreOf(one)).slice(0, rulesMax);
}

/** Whether an excerpt introduces a term. Anything else may be an exercise or an aside that only looks like the task. */
export function definesTerm({ parts }: Pick<Excerpt, "parts">): boolean {
  return parts.some(({ markdown }) => definedTermsIn(markdown).some(({ isMarked }) => isMarked));
}

/**
 * What an attempt says about the method. The task's own words ("minutes", "age") only find other stories about the same
 * things, and its numbers find nothing.
 */
function methodIn(attempt: string, task: string): string {
  const error = errorLine(attempt);
  if (error !== undefined) return error.replace(/^.{1,60}?:(?= \w)|'\w{1,60}'$/g, "");
  const story = termsOf(task);
  const words = attempt.slice(0, attemptCharactersMax).match(/[\p{L}_]{2,40}|[/*×÷^]{1,2}/gu) ?? [];
  const own = words.filter((word) => sharedCount(termsOf(word), story) === 0 && word !== "//");
  return own.map((word) => operatorNames[word] ?? word).join(" ");
}
