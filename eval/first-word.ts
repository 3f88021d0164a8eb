/** How long students wait for the first word of an explanation, with a stand-in for a strong model. */
import { setTimeout } from "node:timers/promises";
import type { Embedder } from "#engines/embedder/port.ts";
import { chatModel } from "#engines/language-models/chat-model.ts";
import type { Complete } from "#engines/language-models/port.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { answer } from "#slices/tutor/answer.ts";
import { agreeableReply, promptOf } from "#slices/tutor/explanation/testing.ts";
import type { Chunk } from "#slices/tutor/pipeline/chunks.ts";
import type { Turn } from "#slices/tutor/pipeline/tools.ts";
import type { Course } from "./course.ts";
import { mean, type Report, table } from "./figures.ts";
import { openCourseOf, type Question, type QuestionSet, readQuestions } from "./questions.ts";

const callMs = 2_000;
/** Students don't wait for each other: the next one starts after this time. */
const gapMs = 400;
/** So that the check for graded work in disguise runs too. */
const gradedWork = [
  { id: "open", title: "Portfolio", text: "Photograph a tulip.", mode: "hints", hintLevel: 0 },
] as const;

/** Calls in a row don't depend on how busy the machine is. Seconds do. */
export async function evaluateFirstWord(set: QuestionSet, embedder: Embedder): Promise<Report> {
  const conversations: Question[][] = [];
  for (const each of await readQuestions(set))
    if (each.kind === "follow-up") conversations.at(-1)?.push(each);
    else if (each.files.length > 0) conversations.push([each]);
  await using course = await openCourseOf(set, embedder);
  const before = process.threadCpuUsage();
  const asking = conversations.map(async (questions, at) => {
    await setTimeout(at * gapMs);
    const history: Turn[] = [];
    return Array.fromAsync(questions, ({ question }) => waitFor(question, course, history));
  });
  const waits = (await Promise.all(asking)).flat();
  const figures = {
    "after 1 call": mean(waits.map((wait) => wait?.calls === 1)),
    "after 2": mean(waits.map((wait) => wait?.calls === 2)),
    "after 3 or more": mean(waits.map((wait) => (wait?.calls ?? 0) > 2)),
    "not explained": mean(waits.map((wait) => wait === null)),
    "within 3 s": mean(waits.map((wait) => wait !== null && wait.ms <= 3_000)),
    "CPU s a question": process.threadCpuUsage(before).user / 1e6 / waits.length,
  };
  return {
    json: { firstWord: figures },
    text: `## ${set.title}: ${waits.length} questions that it answers\n\n${table([figures])}`,
  };
}

/** Null if no explanation came. Adds the turn to `history`. */
async function waitFor(question: string, course: Course, history: Turn[]) {
  let calls = 0;
  const standIn: Complete = async function* ({ messages }, signal) {
    const before = calls;
    await setTimeout(callMs, undefined, { signal });
    calls = Math.max(calls, before + 1);
    const request = { text: messages.at(-1)?.text ?? "" };
    const words = question.replaceAll(/[^\p{L}]+/gu, " ");
    const written = promptOf(request) === "teach" ? `${words} [P1]` : words;
    yield { type: "text", text: agreeableReply(request) ?? written };
    yield { type: "end", isTruncated: false, usage: null };
  };
  const chat = chatModel(standIn, { name: "stand-in", seesImages: false, contextTokens: 128_000 });
  const tools = { ...course.tools(), chat, can: () => true };
  const began = performance.now();
  const chunks: Chunk[] = [];
  let wait: { calls: number; ms: number } | null = null;
  for await (const chunk of answer(question, tools, { courseTitle: "Course", history, gradedWork })) {
    chunks.push(chunk);
    if (chunk.explanation !== undefined) wait ??= { calls, ms: performance.now() - began };
  }
  const whole = wholeAnswer(chunks);
  history.push({ ...whole, question, answer: whole.text });
  return wait;
}
