import { z } from "zod";
import { admitDevice } from "../exams/device.ts";
import { operation } from "../tables.ts";
import { awaitsLastAnswers, finishAttempt, gradesOfFinishing, submittedAtOf } from "./finish.ts";
import { heldRefusals, loadAttemptState, refusalIn } from "./holder.ts";
import { type NewScores, saveScores } from "./key-scores.ts";
import { ownsAttempt } from "./policy.ts";
import { heldFields } from "./schema.ts";
import { scoreBeforeSubmitting } from "./unscored-answers.ts";

/** Ends an attempt with the answers that are saved. Submitting again changes nothing. If its time is up, the result can take a minute. */
export const submitAttempt = operation({
  name: "quizzes.submitAttempt",
  summary: "Submits your attempt with its saved answers.",
  kind: "command",
  hasDeadline: true,
  queue: "attempts",
  input: z.strictObject(heldFields),
  output: z.object({ submittedAt: z.int().meta({ description: "Milliseconds UTC." }) }),
  policy: ownsAttempt,
  refusals: { attempt_elsewhere: heldRefusals.attempt_elsewhere },
  preparesOnDemand: true,
  prepare: ({ read, input }): Promise<NewScores[] | undefined> =>
    scoreBeforeSubmitting(read, input.attemptId),
  announcesGrades: ({ found: { row, parent }, ...school }) =>
    gradesOfFinishing(school, parent, row.student_id),
  async handle(context) {
    const { state, rules } = await loadAttemptState(context.tx, await admitDevice(context));
    if (state === "elsewhere") throw refusalIn(state);
    const { tx, facts, found, now } = context;
    if (await awaitsLastAnswers(context, found.parent, found.row, rules))
      return { submittedAt: submittedAtOf(found.row, rules, now) };
    for (const scores of facts ?? []) await saveScores(tx, scores);
    return {
      submittedAt: await finishAttempt(context, found.row, rules, { canPrepare: facts === undefined }),
    };
  },
});
