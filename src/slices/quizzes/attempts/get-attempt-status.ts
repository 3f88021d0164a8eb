import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { staffMessages } from "#contributions/work-limits.ts";
import { gather } from "#kernel/contributions/point.ts";
import { deadlineOf, QuizRules } from "../accommodations/rules.ts";
import { isLocking } from "../exams/lock.ts";
import { isMonitored } from "../exams/presence.ts";
import { messagesFor } from "../exams/proctor.ts";
import { operation } from "../tables.ts";
import { attemptStates, isInSession, loadAttemptState } from "./holder.ts";
import { ownsAttempt } from "./policy.ts";
import { ExamMessage, endsAtField, heldFields, nowField } from "./schema.ts";

/** The live read behind the page of an open attempt. It reads no answers, so saving an answer never makes it run again. */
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
    needsProctor: z.boolean().meta({ description: "Whether that password is a code from a proctor." }),
    messages: z
      .array(ExamMessage)
      .meta({ description: "From staff, oldest first. Empty unless it's open here." }),
    now: nowField,
  }),
  clockFields: ["now"],
  policy: ownsAttempt,
  async handle(context) {
    const {
      found: { row, parent: quiz },
      actor,
      db,
      slices,
    } = context;
    const now = exactTime(context.now);
    const { state, rules } = await loadAttemptState(db, { ...context, now });
    const needsProctor = isLocking(row, quiz, now) && !isInSession(row, actor);
    const needsPassword = needsProctor || (quiz.password !== null && !isInSession(row, actor));
    const messages =
      state !== "open"
        ? []
        : [
            ...(await messagesFor(db, quiz, row.student_id)),
            ...(await gather(isMonitored(quiz) ? staffMessages.of(slices) : [], (load) =>
              load({ database: db, actor }, quiz.course_id, row.started_at),
            )),
          ];
    return {
      title: quiz.title,
      state,
      needsPassword,
      needsProctor,
      messages: messages.toSorted((one, other) => one.at - other.at),
      isMonitored: isMonitored(quiz),
      rules,
      endsAt: deadlineOf(rules, row.started_at),
      now,
    };
  },
});
