/** Plays an instructor who grades the answers that the product offers first, and compares its proposals for the others. */
import { basename } from "node:path";
import type { Embedder } from "#engines/embedder/port.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { agreementOf } from "#slices/ai-grading/grader/agreement.ts";
import { answerSpace } from "#slices/ai-grading/grader/answer-space.ts";
import { proposeByModel } from "#slices/ai-grading/grader/by-model.ts";
import { estimateGrades, gradeFirst } from "#slices/ai-grading/grader/by-neighbors.ts";
import { groupAnswers } from "#slices/ai-grading/grader/groups.ts";
import type { Proposal } from "#slices/ai-grading/grader/task.ts";
import { unusable } from "./chat.ts";
import { mean, type Report, table } from "./figures.ts";
import { readGradedAnswers } from "./graded-answers.ts";
import { BadInput } from "./inputs.ts";

export interface GradingOptions {
  readonly chat: ChatModel | null;
  /** How often the chat model grades each answer. */
  readonly runs?: number | undefined;
  /** The most answers of each question to measure. */
  readonly limit?: number | undefined;
  readonly warn: (line: string) => void;
}

interface Result {
  readonly given: number;
  readonly proposal: Proposal | null | undefined;
}

const gradedCounts = [0, 3, 8, 12];

/** The grader only ever gets the scores of the answers that it asked for. */
export async function evaluateGrading(
  file: string,
  embedder: Embedder,
  { chat, runs, limit, warn }: GradingOptions,
): Promise<Report> {
  if ([runs, limit].some((each = 1) => !Number.isInteger(each) || each < 1))
    throw new BadInput("--runs and --limit must be whole numbers from 1.");
  const questions = await readGradedAnswers(file, warn);
  const steps = gradedCounts.map((graded) => ({ graded, results: [] as Result[] }));
  const groupErrors: number[] = [];
  const { signal } = new AbortController();
  for (const [at, { task, answers }] of questions.entries()) {
    const space = await answerSpace(
      embedder,
      task,
      answers.map(({ id, text }) => ({ id, text })),
    );
    const offered = await gradeFirst(space, [], Math.max(...gradedCounts));
    for (const { graded, results } of steps) {
      const examples = answers.filter(({ id }) => offered.slice(0, graded).includes(id));
      const estimates = await estimateGrades(space, new Map(examples.map(({ id, grade }) => [id, grade])));
      for (const { grade, ...answer } of answers.filter((each) => !examples.includes(each)).slice(0, limit)) {
        const proposal = chat
          ? await proposeByModel({ chat, signal }, { task, answer, examples, runs }).catch(unusable)
          : estimates.get(answer.id);
        results.push({ given: grade.points, proposal });
      }
      if (chat) warn(`Question ${at + 1} of ${questions.length}, after ${graded} grades: done`);
    }
    const points = new Map(answers.map(({ id, grade }) => [id, grade.points]));
    for (const group of await groupAnswers(space)) {
      const [first = 0, ...others] = group.map((id) => points.get(id) ?? 0);
      groupErrors.push(...others.map((each) => Math.abs(each - first)));
    }
  }
  const scores = questions.flatMap(({ answers }) => answers.map(({ grade }) => grade.points));
  const scale = [...new Set(scores)].sort((a, b) => a - b);
  const rows = steps.map(({ graded, results }) => ({ graded: String(graded), ...figuresOf(results, scale) }));
  for (const { graded, answers, withheld } of rows) {
    if (withheld !== "0")
      warn(`After ${graded} grades, ${withheld} of ${answers} answers got no proposal and aren't measured.`);
    if (answers === "0") warn(`No question has more than ${graded} answers, so those figures are null.`);
  }
  return {
    json: Object.fromEntries(
      rows.map(({ graded, pearson, kappa, error }) => [graded, { pearson, kappa, error }]),
    ),
    text: [
      `## Grading ${basename(file)}, ${chat ? `with ${chat.name}` : "without a chat model"}`,
      `${scores.length} answers to ${questions.length} questions. Full points: ${scale.at(-1)}.`,
      table(rows),
      `Groups save ${groupErrors.length} grades, with an error of ${(mean(groupErrors) ?? 0).toFixed(3)}.`,
    ].join("\n\n"),
  };
}

function figuresOf(results: readonly Result[], scale: readonly number[]) {
  const pairs = results.flatMap(({ given, proposal }) =>
    proposal?.grade
      ? [{ given, proposed: proposal.grade.points, isSure: proposal.concerns.length === 0 }]
      : [],
  );
  const nearestScore = (points: number) =>
    scale.reduce((best, each) => (Math.abs(each - points) < Math.abs(best - points) ? each : best));
  const { pearson, error, meanDifference } = agreementOf(pairs);
  const { kappa, exact } = agreementOf(
    pairs.map(({ given, proposed }) => ({ given, proposed: nearestScore(proposed) })),
  );
  return {
    answers: String(results.length),
    withheld: String(results.length - pairs.length),
    pearson,
    kappa,
    error,
    exact,
    difference: meanDifference,
    sure: mean(pairs.map(({ isSure }) => isSure)),
    "error if sure": agreementOf(pairs.filter(({ isSure }) => isSure)).error,
  };
}
