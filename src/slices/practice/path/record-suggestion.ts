import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { isPersonalized } from "#slices/skills/api.ts";
import { practicesInCourse } from "../policy.ts";
import { operation } from "../tables.ts";
import { StepOutcome, StepReason } from "./next-steps.ts";

const perDayMax = 200;

/** Keeps one row per step and day. With personalization off, it only keeps what is needed to postpone a step. */
export const recordSuggestion = operation({
  name: "practice.recordSuggestion",
  summary: "Records that a next step was shown to you, or that you started or postponed it.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    stepId: z
      .string()
      .regex(/^[a-z]{1,20}(?::[\w-]{1,64})?$/, "Use the id from getNextStep.")
      .meta({ description: "From `getNextStep`." }),
    reason: StepReason,
    outcome: StepOutcome.meta({ description: "`shown` also undoes `postponed`." }),
  }),
  output: z.object({}),
  policy: practicesInCourse,
  refusals: { too_many_suggestions: "failed_precondition" },
  async handle({ input: { courseId, stepId, reason, outcome }, actor, tx, now, skipAudit }) {
    const { personId } = personOf(actor);
    const day = Math.floor(now / dayMs);
    skipAudit();
    if (outcome !== "postponed") {
      await tx
        .deleteFrom("practice_suggestions")
        .where("course_id", "=", courseId)
        .where("person_id", "=", personId)
        .where("step_id", "=", stepId)
        .where("outcome", "=", "postponed")
        .where("updated_at", ">", now - dayMs)
        .execute();
      if (!(await isPersonalized(tx, personId))) return {};
    }
    const today = await tx
      .selectFrom("practice_suggestions")
      .select(["step_id", "outcome"])
      .where("course_id", "=", courseId)
      .where("person_id", "=", personId)
      .where("day", "=", day)
      .execute();
    const isKnown = today.some((row) => row.step_id === stepId);
    if (isKnown && outcome === "shown") return {};
    if (!isKnown && today.length >= perDayMax)
      throw new Refusal("too_many_suggestions", "That's all the suggestions for today. Continue tomorrow.");
    const changes = { reason, outcome, updated_at: now };
    await tx
      .insertInto("practice_suggestions")
      .values({ course_id: courseId, person_id: personId, day, step_id: stepId, ...changes })
      .onConflict((conflict) =>
        conflict.columns(["course_id", "person_id", "day", "step_id"]).doUpdateSet(changes),
      )
      .execute();
    return {};
  },
});
