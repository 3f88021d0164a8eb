import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { courseIdField } from "#slices/courses/api.ts";
import {
  askAgain,
  hasMath,
  ItemResponse,
  isBlank,
  keyRefusals,
  responseProblem,
  scoreInPool,
  unclearRefusals,
} from "#slices/question-bank/api.ts";
import { practiceAnswered } from "../events.ts";
import { practicesInCourse } from "../policy.ts";
import { AnswerResult, positionField, roundIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadRound, loadVariant, practicingOf, requireRoundKeys, resultOf, rowsOfRound } from "./rounds.ts";

/** A longer pause was probably a break, so it doesn't count toward the time per week. */
const durationMsMax = 3 * minuteMs;

const withdrawn = () => new Refusal("question_withdrawn", "This question is no longer in your round.");

/** Only the first answer counts. A second one, such as from another device, gets the result of the first. */
export const answerQuestion = operation({
  name: "practice.answerQuestion",
  summary: "Answers a question of your practice round, and gets the feedback.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    roundId: roundIdField,
    position: positionField,
    response: ItemResponse.nullable().default(null).meta({ description: "Null if you don't know." }),
  }),
  output: AnswerResult,
  policy: practicesInCourse,
  refusals: { ...keyRefusals, ...unclearRefusals, question_withdrawn: "failed_precondition" },
  /** Deciding what the student may see takes many queries, so it stays out of the transaction. */
  async prepare({ read, services: { slices }, ...call }) {
    const asked = await read(async (db) => {
      const { roundId, position, response } = call.input;
      const practicing = practicingOf(db, { ...call, slices });
      const { round, rows } = await loadRound(practicing, roundId);
      const row = rows.find((each) => each.position === position);
      if (row === undefined) throw withdrawn();
      const variant = await loadVariant(practicing, row);
      const problem = response && responseProblem(variant, response);
      if (problem) throw invalidField("response", problem);
      const keys = await requireRoundKeys(practicing, call, rows);
      return { round, variant, solution: keys(variant) };
    });
    return { ...asked, score: await scoreInPool(asked.variant, call.input.response) };
  },
  async handle({ input, facts: { round, score, ...asked }, tx, now, emit, skipAudit }) {
    const { courseId, roundId, position } = input;
    const all = await rowsOfRound(tx, round);
    const row = all.find((each) => each.position === position);
    if (row === undefined) throw withdrawn();
    skipAudit();
    if (row.answered_at !== null) return resultOf(tx, asked, row);
    if (score.fraction === null) throw askAgain(score);

    const shownAt = Math.max(round.started_at, ...all.map(({ answered_at }) => answered_at ?? 0));
    const wasRead =
      hasMath(asked.variant) || [score, ...score.parts].some(({ reading }) => reading !== undefined);
    const answer = {
      response: isBlank(input.response)
        ? null
        : input.response && { ...input.response, ...(wasRead && { score }) },
      credit: Math.max(0, score.fraction),
      answered_at: now,
      duration_ms: Math.min(durationMsMax, Math.max(0, now - shownAt)),
    };
    await tx
      .updateTable("practice_answers")
      .set(answer)
      .where("course_id", "=", courseId)
      .where("round_id", "=", roundId)
      .where("position", "=", position)
      .execute();

    const isMissed = answer.credit < 1 && row.reason !== "retry";
    // In practice, a missed question comes once more at the end. A test has its result for this skill, and moves on.
    if (isMissed && round.kind === "practice")
      await tx
        .insertInto("practice_answers")
        .values({ ...row, position: (all.at(-1)?.position ?? 0) + 1, reason: "retry", seed: row.seed ^ 1 })
        .execute();
    else if (isMissed)
      await tx
        .deleteFrom("practice_answers")
        .where("course_id", "=", courseId)
        .where("round_id", "=", roundId)
        .where("skill_id", "=", row.skill_id)
        .where("answered_at", "is", null)
        .execute();
    emit(practiceAnswered, { courseId, studentId: round.person_id, roundId });
    return resultOf(tx, asked, { ...row, ...answer });
  },
});
