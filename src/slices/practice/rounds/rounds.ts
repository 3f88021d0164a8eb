/** Loads a person's rounds, and turns their rows into questions and results. */

import { present } from "#base/assert.ts";
import type { Time } from "#base/time.ts";
import { isToldToOthers } from "#kernel/access/view.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { InCourse } from "#slices/courses/api.ts";
import {
  hasMath,
  type ItemSolution,
  imagesFor,
  itemVersions,
  keysReserved,
  loadKeys,
  scoreWithoutMath,
  type Variant,
  variantOf,
} from "#slices/question-bank/api.ts";
import { loadCatalog, type Practicing } from "../questions/catalog.ts";
import type { AnswerResult } from "../schema.ts";
import type { PracticeAnswersTable, PracticeRoundsTable } from "../tables.ts";

interface Call {
  readonly actor: Actor;
  readonly now: Time;
  readonly slices: Contributors;
  readonly input: { readonly courseId: string };
}

/** The caller in the course. */
export function practicingOf(
  db: Practicing["db"],
  { actor, now, slices, input: { courseId } }: Call,
): Practicing {
  return {
    db,
    slices,
    courseId,
    studentId: personOf(actor).personId,
    now,
    isForGraders: isToldToOthers(actor),
  };
}

/**
 * A round of the student, with the questions that they may still see. One that has left practice is withdrawn, unless
 * they have answered it: they know its key, and a gap in the round would tell them what is in the exam. Questions from
 * a material that has been hidden are always left out.
 */
export async function loadRound(practicing: Practicing, roundId: string) {
  const { db, courseId, studentId } = practicing;
  const round = await db
    .selectFrom("practice_rounds")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("id", "=", roundId)
    .where("person_id", "=", studentId)
    .executeTakeFirst();
  if (round === undefined) throw new Refusal("not_found", "You have no practice round with this id.");
  const all = await rowsOfRound(db, round);
  const catalog = await loadCatalog(practicing);
  const answered = all.filter(({ answered_at }) => answered_at !== null);
  const idsOf = (rows: readonly PracticeAnswersTable[]) => rows.map(({ question_id }) => question_id);
  const questions = new Map((await catalog.questions(idsOf(all))).map((question) => [question.id, question]));
  const gone = answered.filter(({ question_id }) => !questions.has(question_id));
  for (const { question_id: id, item_version: version } of gone)
    if (version !== null) questions.set(id, { id, version, extract: null });
  for (const extract of gone.length === 0 ? [] : await catalog.generated(idsOf(gone)))
    questions.set(extract.id, { id: extract.id, version: null, extract });
  return { round, catalog, questions, rows: all.filter(({ question_id }) => questions.has(question_id)) };
}

/**
 * Returns the answer keys for a round. Refuses while the student has graded work open that asks one of these questions. Upcoming
 * graded work causes no refusal: it only withdraws the unanswered questions.
 */
export async function requireRoundKeys(
  { db, now, slices }: Practicing,
  { actor, found }: { readonly actor: Actor; readonly found: InCourse },
  rows: readonly PracticeAnswersTable[],
) {
  const itemIds = rows.filter((row) => row.item_version !== null).map((row) => row.question_id);
  const round = { ...found, id: "", itemIds, isGraded: false, confirmed: { at: Infinity } };
  const keys = await loadKeys({ database: db, actor, now, slices }, round);
  if (keys === null) throw keysReserved();
  return keys;
}

/** All questions of a round, in order. */
export function rowsOfRound(
  db: Practicing["db"],
  round: PracticeRoundsTable,
): Promise<PracticeAnswersTable[]> {
  return db
    .selectFrom("practice_answers")
    .selectAll()
    .where("course_id", "=", round.course_id)
    .where("round_id", "=", round.id)
    .orderBy("position")
    .execute();
}

/** The question as this student gets it, with its key. */
export async function loadVariant({ db }: Practicing, row: PracticeAnswersTable): Promise<Variant> {
  if (row.item_version === null) return variantOf(present(row.content, "an extract is copied"), row.seed);
  const [item] = await itemVersions(db, [{ itemId: row.question_id, version: row.item_version }]);
  return variantOf(present(item, "one was asked for").content, row.seed);
}

/** The feedback for a question that has been answered. */
export async function resultOf(
  db: Practicing["db"],
  { variant, solution }: { readonly variant: Variant; readonly solution: ItemSolution },
  row: PracticeAnswersTable,
): Promise<AnswerResult> {
  const response = row.response && withoutScore(row.response);
  const score = row.response?.score ?? (hasMath(variant) ? undefined : scoreWithoutMath(variant, response));
  // An answer keeps the credit that it got, so feedback that would contradict it is left out.
  const agrees =
    typeof score?.fraction === "number" && Math.abs(Math.max(0, score.fraction) - (row.credit ?? 0)) < 1e-6;
  const feedback = { score: agrees ? score : { fraction: row.credit, parts: [], feedback: "" }, solution };
  return { response, ...feedback, images: await imagesFor(db, row.course_id, feedback) };
}

const withoutScore = ({ score: _score, ...response }: NonNullable<PracticeAnswersTable["response"]>) =>
  response;
