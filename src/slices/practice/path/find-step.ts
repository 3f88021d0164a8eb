/** Finds a student's next step, and plans as few of their courses as it can. */

import { hasCome, startOfToday } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { seesPrivateRows } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { shownEvidenceByCourse } from "#slices/skills/api.ts";
import { dueDatesByCourse } from "../flashcards/deck.ts";
import type { Attending } from "../questions/catalog.ts";
import { recentAnswersByCourse } from "../rounds/choose-questions.ts";
import { practiceRulesOf } from "../rules/rules.ts";
import { examsByCourse } from "../study/exams.ts";
import type { Studying } from "../study/topics.ts";
import { type OwnPractice, studySteps, workSteps } from "./course-steps.ts";
import { type Aims, firstStep, isUrgent, type NextStep } from "./next-steps.ts";

/**
 * An urgent step comes first, from any course. Otherwise the courses take turns, and the first that has a step gives it.
 * `studying` is what was loaded about the course whose turn it is, for callers that need it too.
 */
export async function findStep(
  attending: Attending,
  actor: Actor,
  { personalized, ...aims }: Aims & { readonly personalized: boolean },
): Promise<{ readonly step: NextStep | null; readonly studying?: Studying | undefined }> {
  if (attending.courseIds.length === 0) return { step: null };
  const isLocked = !seesPrivateRows(actor);
  const postponed = isLocked ? [] : await loadPostponed(attending);
  const isOpen = ({ courseId, stepId }: NextStep) =>
    !postponed.some((row) => row.course_id === courseId && row.step_id === stepId);
  const firstOf = (steps: readonly NextStep[]) => firstStep(steps.filter(isOpen), aims);

  const due = firstOf(await workSteps(attending));
  if (due !== null) return { step: due };

  const own: OwnPractice = {
    evidence: await shownEvidenceByCourse(attending.db, { ...attending, studentIds: [attending.studentId] }),
    recent: await recentAnswersByCourse(attending),
    dueDates: isLocked ? null : await dueDatesByCourse(attending),
    exams: isLocked ? null : await examsByCourse(attending),
  };
  const turns = inTurns(attending, (courseId) => [
    ...postponed.flatMap((row) => (row.course_id === courseId ? row.updated_at : [])),
    personalized ? (own.recent.get(courseId)?.[0]?.answered_at ?? 0) : 0,
  ]);
  const plan = (courseIds: readonly string[]) => studySteps({ ...attending, courseIds }, actor, own);
  // Urgent steps can only be compared once all courses that may have one are planned.
  const leading: string[] = [];
  for (const courseId of turns)
    if (courseId === turns[0] || (await mayBeUrgent(attending, courseId, own))) leading.push(courseId);
  const plans = await Array.fromAsync(plan(leading));
  let step = firstOf(plans.flatMap(({ steps }) => steps.filter(isUrgent)));
  const others = plan(turns.filter((courseId) => !leading.includes(courseId)));
  for (const courseId of turns)
    step ??= firstOf((plans[leading.indexOf(courseId)] ?? (await others.next()).value)?.steps ?? []);
  return { step, studying: plans[0]?.studying };
}

/**
 * Each day starts with the next course, so a course that the student ignores can't hide the others. One in which they
 * have practiced or postponed a step today goes to the end.
 */
function inTurns({ courseIds, now }: Attending, actedAt: (courseId: string) => readonly number[]): string[] {
  const today = startOfToday(now);
  const first = (today / dayMs) % courseIds.length;
  const lastAt = (courseId: string) => Math.max(today - 1, ...actedAt(courseId));
  return [...courseIds.slice(first), ...courseIds.slice(0, first)].sort(
    (one, other) => lastAt(one) - lastAt(other),
  );
}

/** Apart from due work, only a plan for an exam or a pinned skill makes a step urgent. */
async function mayBeUrgent({ db }: Attending, courseId: string, { exams }: OwnPractice): Promise<boolean> {
  return exams?.has(courseId) || (await practiceRulesOf(db, courseId)).pinned.size > 0;
}

/** "Not now" lasts for a day. For placement it's final, since the Practice page still offers that. */
async function loadPostponed({ db, courseIds, studentId, now }: Attending) {
  const rows = await db
    .selectFrom("practice_suggestions")
    .select(["course_id", "step_id", "reason", "updated_at"])
    .where("course_id", "in", courseIds)
    .where("person_id", "=", studentId)
    .where("outcome", "=", "postponed")
    .where((row) =>
      row.or([row("updated_at", ">", startOfToday(now) - dayMs), row("reason", "=", "placement")]),
    )
    .execute();
  return rows.filter((row) => row.reason === "placement" || !hasCome(row.updated_at + dayMs, now));
}
