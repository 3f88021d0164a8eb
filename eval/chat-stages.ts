/** What each stage with a chat model is measured by. Each runs alone, on short excerpts, so a slow model can do it. */
import type { Passage } from "#slices/search/api.ts";
import { meaningsOf, reranked, sufficiencyOf, unsupportedClaims } from "#slices/tutor/explanation/assess.ts";
import {
  hypotheticalAnswer,
  merged,
  stepBackQuestion,
  subQuestions,
} from "#slices/tutor/explanation/expand.ts";
import { writtenAnswer } from "#slices/tutor/explanation/explain.ts";
import type { Model } from "#slices/tutor/explanation/request.ts";
import { memoryOf, standaloneQuestion } from "#slices/tutor/explanation/understand.ts";
import type { SwitchName } from "#slices/tutor/pipeline/stage-names.ts";
import type { Turn } from "#slices/tutor/pipeline/tools.ts";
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

/** A question with what the tutor finds for it without a model. `at` counts the questions of a stage. */
export async function caseOf(question: Question, at: number, course: Course, title: string) {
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
  return { ...question, at, course, title, retrieved, passages, excerpts, search };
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

const followUp = "Can you explain that in more detail?";
const historyOf = ({ question }: Case): Turn[] => [
  { question, answer: "", verdict: { outcome: "quoted", offersInstructor: false } },
];

async function quotesRightFile({ course, files }: Case, question: string, history: Turn[] = []) {
  const { citations } = await course.ask(question, undefined, { history });
  return files.includes(citations[0]?.sourceId ?? "");
}

/** The web search is missing, because its results change every day, and so is what the course has no answer for. */
export const stageTrials: Readonly<Record<Exclude<SwitchName, "web_search" | "beyond_course">, StageTrial>> =
  {
    follow_up: {
      measure: "right file",
      kinds: ranking.kinds,
      without: (given) => quotesRightFile(given, followUp, historyOf(given)),
      with: async (given, model) =>
        quotesRightFile(
          given,
          await standaloneQuestion(model, followUp, memoryOf({ history: historyOf(given) })),
        ),
    },
    clarify: {
      measure: "asks back only if ambiguous",
      kinds: ["ambiguous", "answerable"],
      without: async ({ course, question, kind }) =>
        (await course.ask(question)).choices.length > 0 === (kind === "ambiguous"),
      async with({ question, passages, kind }, model) {
        const headings = new Set(passages.map(({ heading, title }) => heading || title));
        const meanings = await meaningsOf(model, question, [...headings].slice(0, 4));
        return meanings.length > 0 === (kind === "ambiguous");
      },
    },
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
    // Every other claim comes from another passage.
    judge_answer: {
      measure: "flags only if unsupported",
      kinds: ranking.kinds,
      without: ({ at }) => at % 2 === 0,
      async with({ at, excerpts }, model) {
        const claims = at % 2 === 0 ? excerpts.slice(0, 1) : excerpts.slice(-1);
        return (await unsupportedClaims(model, claims, { sources: excerpts.slice(0, 1) })).length === at % 2;
      },
    },
  };
