/** One row for docs/results.md: a model's test, then the tutor, question writing and grading, with cost and speed. */
import { quantile } from "simple-statistics";
import { slices } from "#app/slices.ts";
import { systemClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { proposeByModel } from "#slices/ai-grading/grader/by-model.ts";
import { allTrials, runTrial } from "#slices/language-models/trials/trial.ts";
import { writeQuestions } from "#slices/question-bank/generation/writing/write-questions.ts";
import { answer } from "#slices/tutor/answer.ts";
import { type TimedAnswer, timedAnswer } from "#slices/tutor/measure/timed-answer.ts";
import { containsAny, substanceOf } from "./answers.ts";
import { unusable } from "./chat.ts";
import { type Figure, mean, type Report, table } from "./figures.ts";
import { readGradedAnswers } from "./graded-answers.ts";
import { BadInput } from "./inputs.ts";
import { passagesOf } from "./items.ts";
import type { MeasuredModel } from "./measured-model.ts";
import { openCourseOf, type QuestionSet, readQuestions } from "./questions.ts";

export interface Measuring {
  readonly model: MeasuredModel;
  readonly sets: readonly QuestionSet[];
  readonly gradedAnswers: string;
  readonly embedder: Embedder;
  /** How many questions to ask, how many to write, and how many answers to grade. */
  readonly count: number;
  /** What the model has passed. Without it, it takes the test first. */
  readonly abilities: readonly string[] | undefined;
  /** Gets each reply as it comes, for a person to rate. */
  readonly log: (text: string) => void;
}

type Run = Measuring & { readonly chat: ChatModel; can(ability: string): boolean };

const signal = new AbortController().signal;

/** As in a school, the model only does what it has passed. */
export async function measureModel(measuring: Measuring): Promise<Report> {
  const { model, count } = measuring;
  if (!Number.isInteger(count) || count < 1) throw new BadInput("--count must be a whole number from 1.");
  const passed = measuring.abilities ?? (await takeTest(measuring));
  const run = { ...measuring, chat: model.chat, can: (ability: string) => passed.includes(ability) };
  const tutor = run.can("explain") ? await measureTutor(run) : null;
  const writing = run.can("questions") ? await measureWriting(run) : null;
  const grading = run.can("grade") ? await measureGrading(run) : null;
  const price = (perItem: Figure = null) =>
    model.hasPrices && perItem !== null ? (1_000 * perItem).toFixed(2) : null;
  const rows = [
    {
      task: "Tutor",
      result:
        tutor &&
        `${tutor.explained} of ${tutor.asked} explained, ${tutor.withdrawn} withdrawn. With the expected phrase: ${tutor.hasAnswer}, and ${tutor.hasAnswerAlone} without the model`,
      "first word, median / 80%":
        tutor?.firstWordSeconds?.map((each) => `${each.toFixed(1)} s`).join(" / ") ?? null,
      "cost of 1,000": price(tutor?.cost),
    },
    {
      task: "Writing questions",
      result: writing && `${writing.kept} of ${writing.written} passed the checks`,
      "cost of 1,000": price(writing?.cost),
    },
    {
      task: "Grading",
      result:
        grading &&
        `${grading.proposed} of ${grading.answers} got a grade. Mean error, as a share of full points: ${grading.error?.toFixed(2) ?? "–"}`,
      "cost of 1,000": price(grading?.cost),
    },
  ].map((row) => ({ ...row, result: row.result ?? "Not used: it hasn't passed this part of the test" }));
  const { name, contextTokens } = model.chat;
  const source = measuring.abilities === undefined ? "Passed" : "Not tested, and taken to have passed";
  return {
    json: { model: name, contextTokens, passed, tutor, writing, grading, cost: model.spent() },
    text: [
      `## ${name}, with a window of ${contextTokens} tokens`,
      `${source}: ${passed.join(", ") || "nothing"}. Courses: ${measuring.sets.map(({ title }) => title).join("; ")}.`,
      table(rows),
      ...(model.hasPrices ? [`This run cost ${model.spent().toFixed(2)}.`] : []),
    ].join("\n\n"),
  };
}

async function takeTest({ model, embedder, log }: Measuring): Promise<string[]> {
  const passed: string[] = [];
  for (const trial of allTrials(slices)) {
    if (trial.needs?.some((ability) => !passed.includes(ability))) continue;
    const result = await runTrial(trial, { chat: model.chat, embedder, signal });
    model.requireNoOutage();
    if (result.passed) passed.push(trial.ability);
    log(`${trial.title}: ${result.passed ? "passed" : "failed"}. ${result.mistakes.join(" ")}`);
  }
  return passed;
}

async function measureTutor({ model, chat, can, sets, embedder, count, log }: Run) {
  const before = model.spent();
  const results: (TimedAnswer & { hasAnswer: boolean; hasAnswerAlone: boolean })[] = [];
  for (const [at, set] of sets.entries()) {
    const fitting = (await readQuestions(set)).filter(
      ({ kind, answers }) => kind !== "follow-up" && answers.length > 0,
    );
    await using course = await openCourseOf(set, embedder);
    for (const { question, answers } of spread(
      fitting,
      Math.ceil((count - results.length) / (sets.length - at)),
    )) {
      const alone = await course.ask(question);
      const tools = { ...course.tools(), chat, can };
      const reply = await timedAnswer(answer(question, tools, { courseTitle: set.title }), systemClock);
      model.requireNoOutage();
      log(`### ${question}\nModel: ${reply.explanation || reply.failure || "–"}\nAlone: ${alone.text}\n`);
      const hasAnswer = containsAny(substanceOf(reply), answers);
      const hasAnswerAlone = containsAny(substanceOf(alone), answers);
      results.push({ ...reply, hasAnswer, hasAnswerAlone });
    }
  }
  if (results.length === 0) throw new BadInput("No question has `answers`, so the replies can't be checked.");
  const waits = results.flatMap(({ firstWordMs }) => firstWordMs ?? []);
  return {
    asked: results.length,
    explained: waits.length,
    withdrawn: results.filter(({ failure }) => failure !== null).length,
    hasAnswer: results.filter(({ hasAnswer }) => hasAnswer).length,
    hasAnswerAlone: results.filter(({ hasAnswerAlone }) => hasAnswerAlone).length,
    firstWordSeconds: waits.length === 0 ? null : [0.5, 0.8].map((share) => quantile(waits, share) / 1_000),
    cost: (model.spent() - before) / results.length,
  };
}

async function measureWriting({ model, chat, can, sets, embedder, count, log }: Run) {
  const before = model.spent();
  const passages = sets.flatMap(({ documents }) => documents.flatMap(passagesOf));
  const writing = { passages, asked: [], embedder, random: seededRandom(1), signal };
  let [written, kept] = [0, 0];
  for await (const outcome of writeQuestions(writing, { chat, count, isStrong: can("tools") })) {
    model.requireNoOutage();
    // From here on, they're made from the text.
    if (outcome.kind === "modelLost" || (outcome.kind === "question" && outcome.model === null)) break;
    written++;
    if (outcome.kind === "dropped") continue;
    kept++;
    const { text, key, distractors } = outcome.question;
    log(`${text}\n  **${key}** | ${distractors.join(" | ")}`);
  }
  return { written, kept, cost: kept === 0 ? null : (model.spent() - before) / kept };
}

async function measureGrading({ model, chat, gradedAnswers, count, log }: Run) {
  const before = model.spent();
  const questions = await readGradedAnswers(gradedAnswers, log);
  const chosen = spread(
    questions.flatMap(({ task, answers }) => answers.map((each) => ({ task, ...each }))),
    count,
  );
  const errors: number[] = [];
  for (const { task, grade, ...given } of chosen) {
    const proposal = await proposeByModel({ chat, signal }, { task, answer: given, examples: [] }).catch(
      unusable,
    );
    if (proposal?.grade) errors.push(Math.abs(proposal.grade.points - grade.points) / task.pointsMax);
  }
  const cost = (model.spent() - before) / chosen.length;
  return { answers: chosen.length, proposed: errors.length, error: mean(errors), cost };
}

/** Up to `count` items, at even distances. */
function spread<Item>(items: readonly Item[], count: number): Item[] {
  const step = Math.max(1, items.length / count);
  const chosen = new Set(Array.from({ length: count }, (_, at) => Math.floor(at * step)));
  return items.filter((_item, at) => chosen.has(at));
}
