/** What each stage with a chat model is measured by. Each runs alone, on short excerpts, so a slow model can do it. */
import type { Passage } from "#slices/search/api.ts";
import { reranked, sufficiencyOf } from "#slices/tutor/explanation/assess.ts";
import {
  hypotheticalAnswer,
  merged,
  stepBackQuestion,
  subQuestions,
} from "#slices/tutor/explanation/expand.ts";
import { writtenAnswer } from "#slices/tutor/explanation/explain.ts";
import type { Model } from "#slices/tutor/explanation/request.ts";
import type { SwitchName } from "#slices/tutor/pipeline/stage-names.ts";
import { excerptsOf, shortened } from "#slices/tutor/quotation/excerpts.ts";
import { gate } from "#slices/tutor/quotation/gate.ts";
import { containsAny, substanceOf } from "./answers.ts";
import type { Course } from "./course.ts";
import type { Question } from "./questions.ts";

type Score = number | boolean;
type Case = Awaited<ReturnType<typeof caseOf>>;

export interface StageTrial {
  readonly measure: string;
  /** Questions of these kinds take turns. */
  readonly kinds: readonly Question["kind"][];
  readonly needsAnswers?: true;
  without(given: Case): Score | Promise<Score>;
  with(given: Case, model: Model): Promise<Score>;
}

const excerptWordsMax = 50;
const excerptCharactersMax = 300;

/** A question with what the tutor finds for it without a model. */
export async function caseOf(question: Question, course: Course, title: string) {
  const retrieve = (text: string, expansion?: string) => course.tools().retrieve(text, 10, expansion);
  const retrieved = await retrieve(question.question);
  const { passages, idf } = retrieved;
  const excerpts = passages.map((passage) => {
    const [best] = excerptsOf([passage], {
      question: question.question,
      idf,
    });
    return (
      best
        ? shortened(best, excerptWordsMax)
            .parts.map(({ text }) => text)
            .join(" ")
        : passage.text
    ).slice(0, excerptCharactersMax);
  });
  const search = async (text: string, expansion?: string) => (await retrieve(text, expansion)).passages;
  return { ...question, course, title, retrieved, passages, excerpts, search };
}

function reciprocalRank({ files }: Case, passages: readonly Passage[]): number {
  const at = passages.findIndex(({ sourceId }) => files.includes(sourceId));
  return at < 0 ? 0 : 1 / (at + 1);
}

const ranking = {
  measure: "MRR",
  kinds: ["paraphrase", "answerable"],
  without: (given: Case) => reciprocalRank(given, given.passages),
} as const;

function filesFound({ files }: Case, passages: readonly Passage[]): number {
  return (
    files.filter((file) => passages.slice(0, 5).some(({ sourceId }) => sourceId === file)).length /
    files.length
  );
}

/** Only stages that are a call of their own, and that a set of questions can score. It has no contradictions for the last check. */
export const stageTrials: Readonly<Partial<Record<SwitchName, StageTrial>>> = {
  hyde: {
    ...ranking,
    async with(given, model) {
      const draft = await hypotheticalAnswer(model, given.question, given.title);
      return reciprocalRank(given, await given.search(given.question, draft));
    },
  },
  step_back: {
    ...ranking,
    async with(given, model) {
      const general = await stepBackQuestion(model, given.question, given.title);
      return reciprocalRank(given, merged([given.passages, await given.search(general)]));
    },
  },
  sub_questions: {
    measure: "recall@5",
    kinds: ["multi-part", "answerable"],
    without: (given) => filesFound(given, given.passages),
    async with(given, model) {
      const parts = await subQuestions(model, given.question);
      return filesFound(
        given,
        merged([given.passages, ...(await Promise.all(parts.map((part) => given.search(part))))]),
      );
    },
  },
  rerank: {
    ...ranking,
    async with(given, model) {
      const order = await reranked(model, given.question, given.excerpts.slice(0, 3));
      return reciprocalRank(given, [
        ...order.flatMap((at) => given.passages[at] ?? []),
        ...given.passages.slice(order.length),
      ]);
    },
  },
  judge_evidence: {
    measure: "answers only if answerable",
    kinds: ["answerable", "unanswerable"],
    without: ({ question, retrieved, kind }) =>
      (gate(retrieved, question) === "answer") === (kind === "answerable"),
    async with({ question, excerpts, kind }, model) {
      const sufficiency = await sufficiencyOf(model, { sources: excerpts.slice(0, 2), question });
      return (sufficiency !== "no") === (kind === "answerable");
    },
  },
  write: {
    measure: "has answer",
    kinds: ["answerable"],
    needsAnswers: true,
    without: async ({ course, question, answers }) =>
      containsAny(substanceOf(await course.ask(question)), answers),
    async with({ question, excerpts, answers }, model) {
      const sources = excerpts.slice(0, 2).join("\n\n");
      const written = writtenAnswer(model, { prompt: "explain", sources, question });
      return containsAny((await Array.fromAsync(written)).at(-1) ?? "", answers);
    },
  },
};
