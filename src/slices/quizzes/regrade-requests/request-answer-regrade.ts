import { z } from "zod";
import { allow, denyForbidden, denyNotFound, isPerson } from "#kernel/declare/policy.ts";
import { loadOverriddenAt } from "#slices/activities/api.ts";
import { idField, studies, teaches } from "#slices/courses/api.ts";
import {
  announceRegradeRequest,
  openRequest,
  openRequestRefusals,
  reasonField,
  regradeRequestRefused,
  requestsAbout,
} from "#slices/grading/api.ts";
import { loadKeys } from "#slices/question-bank/api.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import { placeOf } from "../attempts/attempts.ts";
import { keysWanted } from "../attempts/questions.ts";
import { answerRows } from "../policy.ts";
import { loadOwnReview } from "../quiz/review.ts";
import { operation } from "../tables.ts";
import { mayRequestFor } from "./requests.ts";

const ownsAnswer = answerRows.policy("is the student who gave the answer", ({ row, access }, { actor }) => {
  if (studies(access) && isPerson(actor, row.student_id)) return allow;
  return teaches(access)
    ? denyForbidden("Students request regrades, and instructors answer them.")
    : denyNotFound("answer");
});

/** A student can ask once for each answer, within the number of days that the quiz allows. */
export const requestAnswerRegrade = operation({
  name: "quizzes.requestAnswerRegrade",
  summary: "Requests a regrade of one of your answers in a quiz.",
  kind: "command",
  audience: "staff",
  input: z.strictObject({ answerId: idField("the answer"), reason: reasonField.min(1) }),
  output: z.object({ regradeRequestId: z.string() }),
  policy: ownsAnswer,
  refusals: openRequestRefusals,
  async handle({ input: { reason }, found, actor, tx, slices, now, newId, emit }) {
    const { row: answer, parent: quiz } = found;
    const { course_id, quiz_id, attempt_id, student_id: studentId } = answer;
    const attempt = await tx
      .selectFrom("quiz_attempts")
      .selectAll()
      .where("id", "=", attempt_id)
      .executeTakeFirstOrThrow();
    // First, because any other refusal would tell whether the answer was right.
    const isShown =
      (await loadOwnReview({ database: tx, slices, now }, quiz, studentId)).answers &&
      (await loadKeys(
        { database: tx, actor, now, slices },
        await keysWanted(tx, { ...found, row: attempt }),
      )) !== null;
    if (!isShown) throw regradeRequestRefused("not_released");
    const rules = await loadClassRules(tx, [course_id]);
    const decision = mayRequestFor(answer, {
      quiz,
      attempt,
      rules,
      requests: await requestsAbout(tx, { work_id: attempt_id }),
      overriddenAt: await loadOverriddenAt({ database: tx, slices, now }, quiz, studentId),
      now,
    });
    if (!decision.may) throw regradeRequestRefused(decision.why);
    const { id } = await openRequest(
      { tx, now, newId },
      {
        ...placeOf(answer),
        target_id: answer.id,
        released_at: decision.releasedAt,
        points_hundredths: answer.points_hundredths ?? 0,
        reason,
      },
    );
    announceRegradeRequest(emit, { courseId: course_id, activityId: quiz_id, studentId });
    return { regradeRequestId: id };
  },
});
