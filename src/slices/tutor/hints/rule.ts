/** Finds the rule of the course that a student needs for a task, from the task and from what they tried. */
import { definedTermsIn } from "#engines/prose/defined-terms.ts";
import type { Pieces } from "../pipeline/pieces.ts";
import type { GradedWork, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { type Excerpt, excerptsOf } from "../quotation/excerpts.ts";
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
const attemptCharactersMax = 400;
const weights = { material: 0.6, definition: 0.2, operator: 0.3, example: 0.4 };

/** Null if the course has nothing on it. Never an exercise, and never the task itself. */
export async function* findRule({ work, task, attempt, wantsExample }: Sought, tools: Tools): Pieces<Excerpt | null> {
  const tried = errorLine(attempt) ?? attempt.slice(0, attemptCharactersMax);
  const question = `${tried}\n${task}`.trim();
  const search = () => tools.retrieve(question, passagesMax);
  const retrieved = yield* traced(tools, "retrieve", search, ({ passages }) => `${passages.length} passages`);
  if (gate(retrieved, question) === "off_topic") return null;
  const { passages, idf } = retrieved;
  // The exercises that are most like the task are next to the rule that they practice.
  const votes = (sourceId: string) =>
    passages.reduce((sum, passage, rank) => sum + (passage.sourceId === sourceId ? 1 / (rank + 2) : 0), 0);
  const operators = operatorsIn(attempt);
  const scoreOf = ({ score, passage, parts }: Excerpt) => {
    const markdown = parts.map((part) => part.markdown).join(" ");
    const prose = parts.flatMap((part) => (part.kind === "code" ? [] : part.markdown));
    return (
      score +
      weights.material * votes(passage.sourceId) +
      (wantsExample
        ? weights.example * Number(markdown.includes("```"))
        : weights.definition * Number(prose.some((each) => definedTermsIn(each).some(({ isMarked }) => isMarked))) +
          weights.operator * Number(operatorsIn(prose.join(" ")).some((each) => operators.includes(each))))
    );
  };
  const rules = excerptsOf(
    passages.filter(({ text }) => !containsTask(text, work)),
    { question: wantsExample ? `${question} example` : question, idf },
  ).filter(({ isFiller }) => !isFiller);
  return rules.sort((one, other) => scoreOf(other) - scoreOf(one))[0] ?? null;
}

/** Search can't see `/`, but it's often the mistake. Every attempt has `=`. */
function operatorsIn(text: string): string[] {
  const found = text.match(/(?<=[ `(])[-+*/%<>=!]{1,2}(?=[ `)])/g) ?? [];
  return found.filter((operator) => operator !== "=" && operator !== "-");
}
