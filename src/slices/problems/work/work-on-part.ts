/** What a student does on a part: answer it, take its hint, reveal its solution and rate themselves. None needs a model. */

import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext, PrepareContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  answerLanguageField,
  askAgain,
  matchResultInPool,
  unclearRefusals,
} from "#slices/question-bank/api.ts";
import { answerLengthMax } from "../marks/marks.ts";
import { worksInCourse } from "../policy.ts";
import { partIdField } from "../schema.ts";
import type { PartWork } from "../stored-values.ts";
import type { ProblemsTables } from "../tables.ts";
import { operation } from "../tables.ts";
import { changePart, latestAttempt, nextAttempt, saveAttempt, stepCountOf } from "./attempts.ts";
import { problemFields } from "./get-problem.ts";
import { requireOpenProblem } from "./open-problems.ts";

const answersMax = 12;
/** For a right answer that took help or several tries. */
const helpedCredit = 0.5;

const partFields = { ...problemFields, partId: partIdField };
const common = { kind: "command", policy: worksInCourse } as const;

/** Finding out what is withheld takes many queries, so it stays out of the transaction. */
function prepare({
  read,
  services: { slices },
  actor,
  now,
  input,
}: PrepareContext<ProblemsTables, Record<"courseId" | "problemId", string>>) {
  const key = { course_id: input.courseId, person_id: personOf(actor).personId, problem_id: input.problemId };
  return read(async (database) => {
    const { parts } = (await requireOpenProblem({ database, actor, now, slices }, input)).row;
    return { key, parts };
  });
}

type Context = CommandContext<
  ProblemsTables,
  { readonly partId: number },
  Awaited<ReturnType<typeof prepare>>
>;

function change(context: Context, changes: Parameters<typeof changePart>[2]): Promise<PartWork> {
  context.skipAudit();
  return changePart(context, { ...context.facts, partId: context.input.partId }, changes);
}

const tryFirst = { try_first: "failed_precondition" } as const;

function requireTry({ hasTried }: PartWork): void {
  if (!hasTried) throw new Refusal("try_first", "Try it yourself first, or say that you're stuck.");
}

export const answerPart = operation({
  ...common,
  name: "problems.answerPart",
  summary: "Records your try at a part of a problem, and checks your answer if the part has a key.",
  input: z.strictObject({
    ...partFields,
    answer: z
      .string()
      .trim()
      .max(answerLengthMax)
      .default("")
      .meta({ description: "Empty if you have worked on paper." }),
    isStuck: z.boolean().default(false),
    language: answerLanguageField,
  }),
  output: z.object({ isRight: z.boolean().nullable().meta({ description: "Null if nothing was checked." }) }),
  refusals: unclearRefusals,
  async prepare(context) {
    const { answer, partId, language } = context.input;
    const facts = await prepare(context);
    const { answer: key = "", text = "" } = facts.parts.find((part) => part.partId === partId) ?? {};
    const match =
      key === "" || answer === "" ? null : await matchResultInPool({ key, text }, answer, language);
    if (match?.credit === null) throw askAgain(match);
    return { ...facts, isRight: match && match.credit === 1, reading: match?.reading ?? "" };
  },
  async handle(context) {
    const {
      input: { answer, isStuck },
      facts: { isRight, reading },
    } = context;
    await change(context, (work, part) => {
      // Once the answer is on the screen, typing it proves nothing.
      if (work.credit !== null || (work.hasTried && work.stepsShown >= stepCountOf(part))) return {};
      const wasHelped = work.answers.length > 0 || work.hasHint || work.hasCoaching || work.stepsShown > 0;
      const kept = work.answers.slice(0, answersMax - 1);
      const readings = [...kept.map((_, at) => work.readings?.[at] ?? ""), reading];
      return {
        hasTried: true,
        isStuck: work.isStuck || isStuck,
        ...(answer !== "" && { answers: [...kept, answer], readings }),
        credit: isRight ? (wasHelped ? helpedCredit : 1) : null,
      };
    });
    return { isRight };
  },
});

export const takeHint = operation({
  ...common,
  name: "problems.takeHint",
  summary: "Reveals the instructor's hint for a part of a problem.",
  input: z.strictObject(partFields),
  output: z.object({}),
  prepare,
  async handle(context) {
    await change(context, (_work, { hint }) => ({ hasHint: hint !== "" }));
    return {};
  },
});

export const revealSteps = operation({
  ...common,
  name: "problems.revealSteps",
  summary: "Reveals the solution to a part of a problem up to a step, once you have tried it.",
  input: z.strictObject({
    ...partFields,
    upTo: z.int().min(1).max(100).meta({ description: "How many steps to show in all." }),
  }),
  output: z.object({}),
  refusals: tryFirst,
  prepare,
  async handle(context) {
    await change(context, (work, part) => {
      requireTry(work);
      return { stepsShown: Math.max(work.stepsShown, Math.min(context.input.upTo, stepCountOf(part))) };
    });
    return {};
  },
});

const credits = { right: 1, partly: helpedCredit, missed: 0 };

/** Only the first rating counts. */
export const ratePart = operation({
  ...common,
  name: "problems.ratePart",
  summary:
    "Says how your work on a part compares with its solution, which decides when the problem comes back.",
  input: z.strictObject({
    ...partFields,
    rating: z.enum(["right", "partly", "missed"]).meta({ id: "ProblemRating" }),
    wrongStep: z
      .int()
      .min(0)
      .max(100)
      .default(0)
      .meta({ description: "The step at which you went wrong or got stuck, from 1." }),
  }),
  output: z.object({}),
  refusals: tryFirst,
  prepare,
  async handle(context) {
    const { rating, wrongStep } = context.input;
    await change(context, (work, part) => {
      requireTry(work);
      if (work.credit !== null) return {};
      const wasWrong = part.answer !== "" && work.answers.length > 0;
      const credit = Math.min(
        credits[rating],
        wasWrong || work.isStuck || work.hasHint || work.hasCoaching ? helpedCredit : 1,
      );
      return {
        credit,
        isSelfRated: true,
        wrongStep: rating === "right" ? 0 : Math.min(wrongStep, work.stepsShown),
      };
    });
    return {};
  },
});

/** A script could otherwise fill the store. */
const attemptsMax = 50;

export const restartProblem = operation({
  ...common,
  name: "problems.restartProblem",
  summary: "Hides the solution of a problem that you have finished, so that you can work on it again.",
  input: z.strictObject(problemFields),
  output: z.object({}),
  refusals: { too_many_attempts: "failed_precondition" },
  prepare,
  async handle({ tx, now, facts: { key }, skipAudit }) {
    skipAudit();
    const latest = await latestAttempt(tx, key);
    if (latest === undefined || latest.finished_at === null) return {};
    if (latest.number >= attemptsMax)
      throw new Refusal(
        "too_many_attempts",
        `You've worked on this problem ${attemptsMax} times. Try another one.`,
      );
    await saveAttempt(tx, nextAttempt(key, latest, now));
    return {};
  },
});
