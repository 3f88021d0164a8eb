import { z } from "zod";
import { allow, denyForbidden, denyNotFound, isPerson } from "#kernel/declare/policy.ts";
import { idField, studies, teaches } from "#slices/courses/api.ts";
import {
  announceRegradeRequest,
  openedRequest,
  openRequestRefusals,
  reasonField,
  regradeRequestRefused,
} from "#slices/grading/api.ts";
import { loadKeys } from "#slices/question-bank/api.ts";
import { loadClassRules } from "../accommodations/rules.ts";
import { keysWanted } from "../attempts/questions.ts";
import { answerRows } from "../policy.ts";
import { loadOwnReview } from "../quiz/review.ts";
import { operation } from "../tables.ts";
import { mayRequestFor, requestsOf } from "./requests.ts";

const ownsAnswer = answerRows.policy("is the student who gave the answer", ({ row, access }, { actor }) => {
  if (studies(access) && isPerson(actor, row.student_id)) return allow;
  return teaches(access)
    ? denyForbidden("Students request regrades, and instructors answer them.")
    : denyNotFound("answer");
});

/** Once for each answer, within the quiz's days. */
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
    const { course_id, quiz_id, item_id, attempt_id, student_id: studentId } = answer;
    const attempt = await tx
      .selectFrom("quiz_attempts")
      .selectAll()
      .where("id", "=", attempt_id)
      .executeTakeFirstOrThrow();
    // First, because any other refusal would tell whether the answer was right.
    const isShown =
      (await loadOwnReview(tx, quiz, { studentId, now })).answers &&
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
      requests: await requestsOf(tx, attempt_id),
      now,
    });
    if (!decision.may) throw regradeRequestRefused(decision.why);
    const about = {
      released_at: decision.releasedAt,
      points_hundredths: answer.points_hundredths ?? 0,
      reason,
    };
    const id = newId();
    await tx
      .insertInto("quiz_regrade_requests")
      .values({
        ...{ id, course_id, quiz_id, item_id, attempt_id, answer_id: answer.id, student_id: studentId },
        ...openedRequest(about, { studentId, now }),
      })
      .execute();
    announceRegradeRequest(emit, { courseId: course_id, activityId: quiz_id, studentId });
    return { regradeRequestId: id };
  },
});
