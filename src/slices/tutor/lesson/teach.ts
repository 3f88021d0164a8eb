/** The path of a strong model. It gets every message that isn't about graded work, and looks up what it needs. */

import { ModelFailure } from "#engines/language-models/port.ts";
import { phrasesIn } from "#engines/text-analysis/wording.ts";
import { translatable } from "#shared/languages.ts";
import { withModel } from "../explanation/answering.ts";
import { restrictedWork, workAskedAbout } from "../hints/recognize.ts";
import { cached } from "../pipeline/cached.ts";
import type { Chunk, Chunks, Verdict } from "../pipeline/chunks.ts";
import { type AnswerOptions, canExplain, type Tools } from "../pipeline/tools.ts";
import { wholeMaterial } from "../quotation/follow-up.ts";
import type { Quotation } from "../quotation/quote.ts";
import { firstReply, hint, hintInstead } from "../quoted-answer.ts";
import { passagesFor } from "./course.ts";
import { giveLesson } from "./lesson.ts";
import type { LessonTools } from "./tools.ts";

const withoutRecords: readonly Chunk[] = [
  { text: "\n\n" },
  {
    text: "The AI model can't see your dates, grades or progress. The settings for this are on your privacy page.",
  },
  { text: "\n\n" },
  { link: { label: translatable("Privacy"), path: "/privacy" } },
];

/** Whether the model gets this path. One that works problems step by step must be able to tell which ones are graded. */
export function canTeach(tools: Tools, options: AnswerOptions): boolean {
  const knowsGradedWork = tools.can?.("graded_work") || restrictedWork(options).length === 0;
  return Boolean(
    canExplain(tools, options) && tools.can?.("resist") && tools.can("tools") && knowsGradedWork,
  );
}

/** Shows the passages that search finds, and then the model's lesson. If that fails, the reply without a model counts. */
export async function* teach(text: string, given: LessonTools, options: AnswerOptions): Chunks<Verdict> {
  // Several parts of an answer need the same material. Before each step, the desk checks that it's still readable.
  const tools = { ...given, browse: cached(given.browse) };
  const kind = await kindOfWork(text, tools, options);
  const known = kind === "other" ? { ...options, gradedWork: [] } : options;
  const { held, result: first } = yield* heldBack(firstReply(text, tools, known));
  if ("work" in first) return yield* hint(first, text, tools, options);
  const { verdict, quotation } = first;
  // Code answers "When is lab 3 due?", and "What's my grade?" if the model may not look that up.
  const showsFacts = verdict.outcome === "school_facts" && Object.keys(tools.ownRecords ?? {}).length === 0;
  // If only consent is missing, the model still helps with the rest, such as a plan.
  if (kind === "graded" || (showsFacts && tools.mayAskConsent === undefined)) {
    yield* held;
    return verdict;
  }

  if (showsFacts) held.push(...withoutRecords);
  const isShown = showsFacts || Boolean(quotation?.quoted.length);
  if (isShown) yield* [...held, { provisional: verdict }];
  const pointedAt = await textPointedAt(quotation, tools, options);
  const result = yield* withModel({ tools, options }, (answering) =>
    giveLesson(answering, { question: text, quotation, pointedAt, showsFacts }, verdict),
  );
  if (result instanceof ModelFailure) {
    const reason = result.message;
    yield* isShown ? [{ retraction: { reason } }] : [{ restart: { reason } }, ...held];
    return verdict;
  }
  if ("work" in result) return yield* hintInstead(result, text, tools, options);
  // The model can't link to a round of practice or to the grades.
  if (!showsFacts) yield* held.filter(({ link }) => link);
  return result;
}

/**
 * Code guesses that "problem 3" is graded work. If the student names a sheet for practice or returned work, or has a
 * problem open, that guess is left to the model's check for graded work in disguise.
 */
async function kindOfWork(
  text: string,
  tools: LessonTools,
  options: AnswerOptions,
): Promise<"graded" | "other" | null> {
  const graded = await workAskedAbout(text, tools, options);
  if (graded === null) return null;
  if (!graded.isGuess) return "graded";
  const problems = (await tools.problems?.()) ?? [];
  const work =
    tools.ownRecords?.my_work || tools.mayAskConsent ? (await tools.schoolFacts("grade")).work : [];
  const names = phrasesIn(text);
  const isPractice = problems.some(({ id, title }) => id === options.problemId || names(title));
  return isPractice || work.some(({ title, grade }) => grade !== null && names(title)) ? "other" : "graded";
}

/** The text of the page that the message names, and of the one that is open. A slide can set graded work in other words. */
async function textPointedAt(
  quotation: Quotation | undefined,
  tools: Tools,
  options: AnswerOptions,
): Promise<string> {
  if (restrictedWork(options).length === 0) return "";
  const { materialId, page = 1 } = options;
  const named = quotation?.evidence === null ? quotation.quoted.map(({ passage }) => passage) : [];
  const open = materialId === undefined ? [] : passagesFor(page, await wholeMaterial(materialId, tools));
  return [...new Set([...named, ...open].map(({ text }) => text))].join("\n");
}

/** Only passes on the stages of a reply, so that no one reads "That isn't part of the course" before the model answers. */
async function* heldBack<Result>(reply: Chunks<Result>): Chunks<{ held: Chunk[]; result: Result }> {
  const held: Chunk[] = [];
  for (;;) {
    const step = await reply.next();
    if (step.done) return { held, result: step.value };
    if (step.value.stage) yield step.value;
    else held.push(step.value);
  }
}
