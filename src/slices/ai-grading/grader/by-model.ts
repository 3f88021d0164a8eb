/** Grading with a chat model. It only chooses levels and deductions. Code checks its evidence, compares its runs and adds up the points. */
import { z } from "zod";
import { present } from "#base/assert.ts";
import type { ChatModel } from "#engines/language-models/port.ts";
import { tagged } from "#engines/language-models/untrusted.ts";
import { searchTerms } from "#engines/text-index/ranking/terms.ts";
import {
  type DeductionReply,
  deducted,
  deductionFields,
  listPart,
  majorityOf,
  type Picked,
  pickedIn,
} from "./deductions.ts";
import { type Example, exampleParts } from "./examples.ts";
import { pacer } from "./pace.ts";
import { checkedQuotes, evidenceMax } from "./quotes.ts";
import { concernOf, plainReason, requestFor } from "./request.ts";
import { screen } from "./screen.ts";
import {
  type Answer,
  type Concern,
  type Criterion,
  type Deduction,
  type Grade,
  type GradingTask,
  gradeOf,
  type Level,
  type Proposal,
  pointsFor,
  withheld,
} from "./task.ts";

type Reply = {
  readonly criteria: Readonly<Record<string, { evidence: string[]; reason: string; level: string }>>;
  readonly addressesGrader: boolean;
  readonly isSure: boolean;
} & (DeductionReply | { readonly deductions?: never });

interface Choice {
  readonly criterionId: string;
  readonly level: Level;
  readonly evidence: string[];
  readonly reason: string;
}

/** Runs may differ by this share of full points. */
const spreadMax = 0.2;

/**
 * Proposes for each criterion the median level of several runs, and the deductions that most of them pick. An answer is never its own example, so graded answers can
 * be used to calibrate. Throws `ModelFailure` if the server fails. A reply that can't be used becomes a concern.
 */
export async function proposeByModel(
  model: {
    readonly chat: ChatModel;
    /** For students' work: the same model, for requests with the answers that have these ids. */
    readonly chatWith?: (ids: readonly string[]) => ChatModel;
    readonly signal: AbortSignal;
  },
  {
    task,
    answer,
    examples,
    runs = 3,
  }: {
    readonly task: GradingTask;
    readonly answer: Answer;
    readonly examples: readonly Example[];
    readonly runs?: number | undefined;
  },
): Promise<Proposal> {
  const { signal } = model;
  const screened = screen(task, answer);
  if (screened.text === "") return withheld(screened);
  const { deductions } = task;
  const criteria = task.criteria.length > 0 || deductions ? task.criteria : [overall(task.pointsMax)];
  const gradeFrom = (choices: readonly Choice[], picked: readonly Picked[]): Grade => {
    const { points, levels } =
      criteria.length > 0 ? gradeOf(choices) : { points: task.pointsMax, levels: [] };
    return deducted({ points, levels: task.criteria.length > 0 ? levels : [] }, picked);
  };
  const shown = await exampleParts(
    task,
    examples.filter(({ id }) => id !== answer.id),
    pacer(signal),
  );
  const chat = model.chatWith?.([answer, ...shown].map(({ id }) => id)) ?? model.chat;
  const concerns = new Set<Concern>();
  const usable: { choices: Choice[]; picked: Picked[] }[] = [];
  for (let run = 0; run < runs; run++) {
    // Models favor what comes first or last. A grade that depends on the order shows in the spread.
    const inOrder = <Item>(items: readonly Item[]) => (run % 2 === 0 ? items : items.toReversed());
    const rubric = criteria.map((criterion, at) =>
      [
        `${keyOf(at)}: ${criterion.title}. ${criterion.description}`,
        ...inOrder(criterion.levels.map(levelLine)),
      ].join("\n"),
    );
    const reply = await chat
      .object({
        ...requestFor(deductions ? "deduct" : "grade", task, [
          tagged("rubric", rubric.join("\n")),
          listPart(deductions ?? [], inOrder),
          ...inOrder(shown).map(({ part }) => part),
          tagged("work", screened.text),
        ]),
        schema: replySchema(criteria, deductions),
        tokensMax: 100 + 300 * criteria.length + (deductions ? 1_200 : 0),
        thinking: "high",
        temperature: run === 0 ? 0 : 0.7,
        signal,
      })
      .catch(concernOf);
    if (reply === "too_long") return withheld(screened, reply);
    if (reply === "unusable_reply") {
      concerns.add(reply);
      continue;
    }
    if (reply.addressesGrader) concerns.add("instructions");
    if (!reply.isSure) concerns.add("low_confidence");
    const choices = checkedChoices(reply, criteria, screened.text);
    const said = reply.deductions === undefined ? null : reply;
    // The model found a mistake that has no deduction in the list, so a proposal would be too high. Further runs would only cost money.
    if (said?.hasOtherMistake) return withheld(screened, ...concerns, "other_mistake");
    const picked = said ? pickedIn(said, deductions ?? [], screened.text) : [];
    const isUnproven =
      criteria.length === 0 &&
      gradeFrom([], picked).points > 0 &&
      checkedQuotes(said?.rightParts ?? [], screened.text).length === 0;
    if (choices === null || isUnproven) concerns.add("no_evidence");
    else usable.push({ choices, picked });
  }
  if (usable.length === 0) return withheld(screened, ...concerns);
  const allChoices = usable.flatMap(({ choices }) => choices);
  const medians = [...Map.groupBy(allChoices, ({ criterionId }) => criterionId).values()].map(medianOf);
  const totals = usable.map(({ choices, picked }) => gradeFrom(choices, picked).points);
  const majority = majorityOf(usable.map(({ picked }) => picked));
  const grade = gradeFrom(medians, majority.picked);
  if (
    Math.max(...totals) - Math.min(...totals) > spreadMax * task.pointsMax ||
    // Runs that take the same points off for different reasons have no deduction in common.
    (deductions && grade.points > Math.max(...totals)) ||
    medians.some(({ votes }) => 2 * votes <= usable.length)
  )
    concerns.add("runs_disagree");
  if (grade.points > task.pointsMax / 2 && !sharesATerm(screened.text, task)) concerns.add("low_confidence");
  return {
    ...withheld(screened, ...concerns),
    grade,
    criteria: [
      ...medians.map(({ level, ...choice }) => ({ ...choice, levelId: level.levelId })),
      ...majority.reasons,
    ],
    runs: totals,
  };
}

/** Levels have letters, because a model would mistake numbers for points. */
const letterOf = (at: number) => String.fromCodePoint(65 + at);
const keyOf = (at: number) => `c${at + 1}`;
const levelLine = ({ title, points, description }: Level, at: number) =>
  `  ${letterOf(at)}: ${title} (${points} points). ${description}`;

/** The rubric of a task that has none. */
function overall(pointsMax: number): Criterion {
  const titles =
    pointsMax % 5 === 0
      ? [
          "Wrong or missing",
          "Mostly wrong",
          "Less than half right",
          "More than half right",
          "Mostly right",
          "Right and complete",
        ]
      : ["Wrong or missing", "Mostly wrong", "Half right", "Mostly right", "Right and complete"];
  return {
    criterionId: "overall",
    title: "Overall",
    description: "How well the work does what the task asks.",
    levels: titles.map((title, at) => ({
      levelId: letterOf(at),
      title,
      description: "",
      points: pointsFor(at / (titles.length - 1), pointsMax),
    })),
  };
}

/** The level comes last, so that it follows from the evidence. */
function replySchema(criteria: readonly Criterion[], deductions: readonly Deduction[] | undefined) {
  const choice = ({ levels }: Criterion) =>
    z.object({
      evidence: z.array(z.string()).max(evidenceMax),
      reason: z.string().min(1),
      level: z.enum(levels.map((_level, at) => letterOf(at))),
    });
  const levels = {
    criteria: z.object(Object.fromEntries(criteria.map((criterion, at) => [keyOf(at), choice(criterion)]))),
  };
  const flags = { addressesGrader: z.boolean(), isSure: z.boolean() };
  return z.object({
    ...levels,
    ...(deductions && deductionFields(deductions)),
    ...flags,
  }) as z.ZodType<Reply>;
}

/** Drops quotations that aren't in the text. Null if that leaves points without evidence. */
function checkedChoices(reply: Reply, criteria: readonly Criterion[], text: string): Choice[] | null {
  const choices: Choice[] = [];
  for (const [at, { criterionId, levels }] of criteria.entries()) {
    const said = present(reply.criteria[keyOf(at)], "a choice for each criterion");
    const level = present(
      levels.find((_level, index) => letterOf(index) === said.level),
      "a level for each letter",
    );
    const quotes = checkedQuotes(said.evidence, text);
    if (quotes.length === 0 && levels.some(({ points }) => points < level.points)) return null;
    choices.push({ criterionId, level, evidence: quotes, reason: plainReason(said.reason) });
  }
  return choices;
}

function medianOf(choices: readonly Choice[]): Choice & { readonly votes: number } {
  const middle = choices.toSorted((a, b) => a.level.points - b.level.points)[(choices.length - 1) >> 1];
  const agreeing = choices.filter(({ level }) => level === middle?.level);
  return { ...present(agreeing[0], "a run"), votes: agreeing.length };
}

/**
 * A check that no prompt injection can influence: a good answer has at least one term that is in the model answer but not in the
 * question.
 */
function sharesATerm(text: string, { question, reference }: GradingTask): boolean {
  const wanted = new Set(searchTerms(reference)).difference(new Set(searchTerms(question)));
  return wanted.size === 0 || searchTerms(text).some((term) => wanted.has(term));
}
