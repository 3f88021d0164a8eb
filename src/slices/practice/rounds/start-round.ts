import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, idField } from "#slices/courses/api.ts";
import { fitTogether } from "#slices/question-bank/api.ts";
import { openExtract } from "../extracts/extracts.ts";
import { roundWriter } from "../extracts/wording.ts";
import { practicesInCourse } from "../policy.ts";
import type { Practicing } from "../questions/catalog.ts";
import { loadStudent } from "../questions/student.ts";
import { RoundKind, roundsPerDayMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { chooseQuestions, type RoundWish, recentAnswers, slotsFor } from "./choose-questions.ts";
import { practicingOf } from "./rounds.ts";

/** The questions are chosen before the transaction. That is safe, because each is checked again whenever it's shown. */
export const startRound = operation({
  name: "practice.startRound",
  summary: "Starts a short round of practice questions.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    kind: RoundKind.default("practice"),
    skillId: idField("a skill to practice or test out of").optional(),
  }),
  output: z.object({ roundId: z.string() }),
  policy: practicesInCourse,
  refusals: {
    nothing_to_practice: "failed_precondition",
    too_many_rounds: "failed_precondition",
  },
  prepare({ read, services: { slices }, random, ...call }) {
    if (call.input.kind === "test_out" && call.input.skillId === undefined)
      throw invalidField("skillId", "Choose the skill to test out of.");
    const newSeed = () => Buffer.from(random(4)).readUInt32BE() >>> 1;
    return read(async (db) => newQuestions(practicingOf(db, { ...call, slices }), call.input, newSeed));
  },
  async handle({ input, facts: { studentId, questions }, tx, now, newId, skipAudit }) {
    const own = { course_id: input.courseId, person_id: studentId };
    const today = await tx
      .selectFrom("practice_rounds")
      .select(({ fn }) => fn.countAll().as("count"))
      .where("course_id", "=", own.course_id)
      .where("person_id", "=", studentId)
      .where("started_at", ">", now - dayMs)
      .executeTakeFirstOrThrow();
    if (Number(today.count) >= roundsPerDayMax)
      throw new Refusal(
        "too_many_rounds",
        `You've started ${roundsPerDayMax} rounds in one day. Continue tomorrow.`,
      );
    const roundId = newId();
    const skillId = input.kind === "placement" ? null : (input.skillId ?? null);
    await tx
      .insertInto("practice_rounds")
      .values({ ...own, id: roundId, kind: input.kind, skill_id: skillId, started_at: now })
      .execute();
    await tx
      .insertInto("practice_answers")
      .values(
        questions.map((each, position) => ({ ...own, ...each, round_id: roundId, position, duration_ms: 0 })),
      )
      .execute();
    skipAudit();
    return { roundId };
  },
});

async function newQuestions(practicing: Practicing, wish: RoundWish, newSeed: () => number) {
  const { db, courseId, studentId } = practicing;
  const student = await loadStudent(practicing);
  const recent = await recentAnswers(practicing);
  const slots = slotsFor(student, recent, wish);
  const chosen = chooseQuestions(slots, { questions: student.questions, recent, seed: newSeed() });
  const items = () =>
    chosen.flatMap(({ question: { id, version } }) => (version === null ? [] : { itemId: id, version }));
  while (chosen.length > 1 && !(await fitTogether(db, items()))) chosen.pop();
  const questions = [];
  const cards = chosen.some(({ question }) => question.extract !== null) ? await student.catalog.cards() : [];
  const write = roundWriter(cards.map(({ id }) => id));
  for (const { skillId, reason, question } of chosen) {
    const content = question.extract && write(await openExtract(db, courseId, question.extract), newSeed());
    // A short round is better than a bad question.
    if (question.extract !== null && content === null) continue;
    questions.push({
      question_id: question.id,
      item_version: question.version,
      content,
      seed: newSeed(),
      skill_id: skillId,
      reason,
    });
  }
  if (questions.length === 0)
    throw new Refusal(
      "nothing_to_practice",
      wish.kind === "practice"
        ? "There are no practice questions for this yet."
        : "There aren't enough practice questions for this yet.",
    );
  return { studentId, questions };
}
