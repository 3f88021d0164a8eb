/** A row for each stage that needs a chat model: the same questions with and without it. */

import type { Embedder } from "#engines/embedder/port.ts";
import { chatUrl } from "#engines/language-models/addresses.ts";
import { type ChatModel, ModelFailure } from "#engines/language-models/port.ts";
import type { ChatServer } from "#engines/language-models/providers.ts";
import { serverModel } from "#engines/language-models/server-model.ts";
import { caseOf, type StageTrial, stageTrials } from "./chat-stages.ts";
import { mean, type Report, table } from "./figures.ts";
import { BadInput } from "./inputs.ts";
import { openCourseOf, type Question, type QuestionSet, readQuestions } from "./questions.ts";

export interface ChatOptions {
  readonly modelUrl?: string;
  readonly model: string;
  /** Questions for each stage. */
  readonly count: number;
  readonly stage?: readonly string[];
}

/** Prints each result to stderr as it comes. An unusable reply scores as without the stage. */
export async function evaluateChat(
  set: QuestionSet,
  embedder: Embedder,
  options: ChatOptions,
): Promise<Report> {
  const { count } = options;
  if (!Number.isInteger(count) || count < 1) throw new BadInput("--count must be a whole number from 1.");
  const chat = chatOf(options);
  const model = { chat, signal: new AbortController().signal };
  const questions = await readQuestions(set);
  await using course = await openCourseOf(set, embedder);
  const rows = [];
  for (const [stage, trial] of Object.entries(stageTrials)) {
    if (options.stage?.includes(stage) === false) continue;
    const results = [];
    for (const [at, question] of questionsFor(trial, questions).slice(0, count).entries()) {
      const given = await caseOf(question, course, set.title);
      const without = Number(await trial.without(given));
      const began = performance.now();
      const score = await trial.with(given, model).then(Number, unusable);
      const seconds = (performance.now() - began) / 1_000;
      results.push({ without, score, seconds });
      console.error(
        `${stage} ${at + 1}: ${without.toFixed(2)} → ${score?.toFixed(2) ?? "unusable"}, ${seconds.toFixed(1)} s, ${question.question}`,
      );
    }
    rows.push({
      stage,
      measure: trial.measure,
      questions: results.length,
      without: mean(results.map(({ without }) => without)),
      with: mean(results.map(({ score, without }) => score ?? without)),
      unusable: mean(results.map(({ score }) => score === null)),
      seconds: mean(results.map(({ seconds }) => seconds)),
    });
  }
  const shown = table(rows.map((row) => ({ ...row, questions: String(row.questions) })));
  return { json: { stages: rows }, text: `## ${set.title}, with ${chat.name}\n\n${shown}` };
}

/** The model that the options name. */
export function chatOf(options: ChatOptions): ChatModel {
  return serverModel(serverOf(options), { firstChunkMs: 300_000 });
}

/** The server or provider that the options name. */
export function serverOf({ modelUrl = "", model }: ChatOptions): ChatServer {
  const url = chatUrl(modelUrl);
  if (url === null) throw new BadInput("--model-url must look like http://localhost:11434/v1.");
  return { url, model, key: process.env.MODEL_KEY || null };
}

/** In the order of the file, with the kinds taking turns. */
function questionsFor({ kinds, needsAnswers }: StageTrial, all: readonly Question[]): Question[] {
  const fitting = all.filter(({ answers }) => !needsAnswers || answers.length > 0);
  const lists = kinds.map((kind) => fitting.filter((each) => each.kind === kind));
  return fitting.flatMap((_question, at) => lists.flatMap((list) => list[at] ?? []));
}

/** Null for a bad reply. A server that fails ends the run. */
export function unusable(error: unknown): null {
  if (!(error instanceof ModelFailure)) throw error;
  if (["malformed", "endless", "cut_off", "too_long"].includes(error.kind)) return null;
  throw new BadInput(`${error.message} Check --model-url, --model and MODEL_KEY. ${error.detail}`);
}
