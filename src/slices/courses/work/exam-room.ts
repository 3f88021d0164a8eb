/** During an exam in a room, everything is refused except what is `openInExamRoom`. */

import { type ExamLock, examLocks } from "#contributions/work-limits.ts";
import { accessGuards, type GuardedQuestion, sliceOf } from "#kernel/access/guards.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { both, denyForbidden } from "#kernel/declare/policy.ts";

/** The exam that locks the person who is signed in, or their browser. */
export async function examLockOf(
  question: Omit<GuardedQuestion, "input" | "slices"> & { readonly slices: Contributors },
): Promise<ExamLock | null> {
  const [find] = examLocks.of(question.slices);
  return find === undefined || question.actor.kind === "system" ? null : find({ ...question, input: {} });
}

export const examRoomGuard = accessGuards(async (decision, question, name) => {
  if (!decision.allowed) return decision;
  const lock = await examLockOf(question);
  if (lock === null) return decision;
  const { found, courseIds } = decision;
  const rule = sliceOf(question, name)?.openInExamRoom?.find(({ only }) =>
    only.some((each) => each.name === name),
  );
  const isOpen =
    rule !== undefined &&
    (lock.isHere || rule.alsoFor !== undefined) &&
    (lock.hasAttempt || !rule.needsAttempt) &&
    (rule.alsoFor === "other_sign_ins_and_courses" || courseIds.every((id) => id === lock.courseId)) &&
    (rule.when?.(found, question) ?? true) &&
    (await (rule.during?.(lock.activityIds, found, question) ?? true));
  return isOpen ? decision : both(decision, { ...denyForbidden(lock.message), code: "closed_book" });
});
