import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { deadlineOf, QuizRules } from "../accommodations/rules.ts";
import { isMonitored } from "../exams/presence.ts";
import { operation } from "../tables.ts";
import { attemptStates, isInSession, loadAttemptState } from "./holder.ts";
import { ownsAttempt } from "./policy.ts";
import { endsAtField, heldFields, nowField } from "./schema.ts";

/** What the page of an open attempt keeps live. It reads no answers, so saving one never repeats it. */
export const getAttemptStatus = operation({
  name: "quizzes.getAttemptStatus",
  summary: "Shows whether your attempt is open in this tab, and how much time is left.",
  kind: "read",
  priority: "high",
  input: z.strictObject(heldFields),
  output: z.object({
    title: z.string(),
    state: z.enum(attemptStates).meta({ id: "AttemptState" }),
    needsPassword: z.boolean().meta({ description: "Whether moving it here takes the quiz's password." }),
    isMonitored: z.boolean().meta({ description: "Whether the people who teach see if you're online." }),
    rules: QuizRules,
    endsAt: endsAtField,
    now: nowField,
  }),
  clockFields: ["now"],
  policy: ownsAttempt,
  async handle(context) {
    const {
      found: { row, parent: quiz },
      actor,
      db,
    } = context;
    const now = exactTime(context.now);
    const { state, rules } = await loadAttemptState(db, { ...context, now });
    const needsPassword = quiz.password !== null && !isInSession(row, actor);
    return {
      title: quiz.title,
      state,
      needsPassword,
      isMonitored: isMonitored(quiz),
      rules,
      endsAt: deadlineOf(rules, row.started_at),
      now,
    };
  },
});
