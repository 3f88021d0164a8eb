/** Where the questions of a new game come from, and whether playing them would give away an exam. */
import { z } from "zod";
import type { Asking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, idField } from "#slices/courses/api.ts";
import {
  type Confirmation,
  currentItems,
  fitTogether,
  imageIdsIn,
  isConfirmed,
  itemIdField,
  listedItems,
  usesOfItems,
} from "#slices/question-bank/api.ts";
import { drawQuiz, drawRefusals, examsInProgress } from "#slices/quizzes/api.ts";
import { isItem, isPlayable } from "../rules/questions.ts";
import { gameIdField, questionsMax } from "../schema.ts";
import type { FrozenItem, FrozenQuestion } from "../stored-values.ts";
import { gameById, itemIdsIn } from "./games.ts";

type Bytes = (count: number) => Uint8Array;

export const GameSource = z.strictObject({
  courseId: courseIdField,
  quizId: idField("a quiz to play").optional(),
  itemIds: z
    .array(itemIdField)
    .max(questionsMax)
    .default([])
    .meta({ description: "Or questions of the bank, in order." }),
  replayOf: gameIdField.optional().meta({ description: "Or an earlier game, to play its questions again." }),
});
type GameSource = z.output<typeof GameSource>;

export const sourceRefusals = drawRefusals;

export interface Chosen {
  /** The title of the quiz or the earlier game that the questions come from, or null. */
  readonly title: string | null;
  readonly questions: FrozenQuestion[];
  /** The titles of items that a game can't ask. */
  readonly skipped: string[];
}

/** Freezes the newest version of each item that the source names. */
export async function chooseQuestions(
  database: Database,
  source: GameSource,
  random: Bytes,
): Promise<Chosen> {
  const { title, wanted } = await readSource(database, source, random);
  const itemIds = wanted.filter((each) => typeof each === "string");
  const listed = await listedItems(database, source.courseId, itemIds);
  if (!(await fitTogether(database, [...listed.values()])))
    throw new Refusal("quiz_too_large", "These questions are too long together. Choose fewer.");
  const items = await currentItems(database, source.courseId, itemIds);
  const chosen: Chosen = { title, questions: [], skipped: [] };
  for (const each of wanted) {
    if (typeof each !== "string") {
      chosen.questions.push(each);
      continue;
    }
    const item = items.get(each);
    if (item === undefined) throw new Refusal("not_found", "One of these questions isn't in the course.");
    const { itemId, version, content } = item;
    const seed = Buffer.from(random(4)).readUInt32BE();
    const frozen: FrozenItem = { itemId, version, seed, imageIds: imageIdsIn(content) };
    if (isPlayable(content) && chosen.questions.length < questionsMax) chosen.questions.push(frozen);
    else chosen.skipped.push(item.title || item.excerpt);
  }
  return chosen;
}

/** The ids of the items, and the polls of an earlier game. */
async function readSource(
  database: Database,
  { courseId, quizId, itemIds, replayOf }: GameSource,
  random: Bytes,
): Promise<{ title: string | null; wanted: (string | FrozenQuestion)[] }> {
  if ([quizId, replayOf, itemIds[0]].filter((given) => given !== undefined).length > 1)
    throw invalidField("quizId", "Choose a quiz, some questions or an earlier game, but only one of them.");
  if (quizId !== undefined) {
    const quiz = await drawQuiz(database, { courseId, quizId }, random);
    if (quiz === null) throw new Refusal("not_found", "This quiz isn't in the course.");
    return { title: quiz.title, wanted: quiz.itemIds };
  }
  if (replayOf === undefined) return { title: null, wanted: [...new Set(itemIds)] };
  const game = await gameById(database, replayOf);
  if (game?.course_id !== courseId) throw new Refusal("not_found", "This game isn't in the course.");
  return {
    title: game.title,
    wanted: game.questions.map((each) => (isItem(each) ? each.itemId : each)),
  };
}

/** Titles of graded work. */
export interface ExamsAtRisk {
  readonly inProgress: string[];
  readonly upcoming: string[];
}

interface PlannedGame extends Pick<Asking, "slices" | "now"> {
  readonly id?: string;
  readonly courseId: string;
  readonly questions: readonly FrozenQuestion[];
  /** Leaves out the upcoming work that the host knows of. */
  readonly confirmed?: Confirmation;
}

/** The graded work whose answers these questions would reveal, drafts included. */
export async function examsAtRisk(
  database: Database,
  { id, courseId, questions, now, slices, confirmed = { at: 0 } }: PlannedGame,
): Promise<ExamsAtRisk & { readonly upcomingIds: string[] }> {
  const itemIds = itemIdsIn(questions);
  const uses = await usesOfItems({ database, slices, now }, courseId, itemIds);
  const upcoming = uses.filter((use) => use.id !== id && !isConfirmed(use, confirmed));
  return {
    inProgress: await examsInProgress(database, { courseId, itemIds, now }),
    upcoming: upcoming.map(({ title }) => title),
    upcomingIds: upcoming.map((use) => use.id),
  };
}

export const examRefusals = {
  exam_in_progress: "failed_precondition",
  reveals_exam: "failed_precondition",
} as const;

/**
 * Refuses while someone is taking a graded quiz that the game would reveal. If students can only take it later, an instructor
 * decides.
 */
export function requireNoExam(
  { inProgress: [running], upcoming: [upcoming] }: ExamsAtRisk,
  { revealsExam, isInstructor }: { readonly revealsExam: boolean; readonly isInstructor: boolean },
): void {
  if (running !== undefined)
    throw new Refusal(
      "exam_in_progress",
      `Students are answering some of these questions in “${running}” right now. Wait until they have finished.`,
    );
  if (upcoming !== undefined && !revealsExam)
    throw new Refusal(
      "reveals_exam",
      `The game would reveal answers to “${upcoming}”, a graded quiz that students can still take.`,
    );
  if (upcoming !== undefined && !isInstructor)
    throw new Refusal("forbidden", "Only instructors of the course can do this.");
}
