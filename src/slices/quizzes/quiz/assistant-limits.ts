/**
 * The limits of teaching assistants that only quizzes have, once students have started. Many settings lead to the same result, so we
 * compare the quizzes before and after a change.
 */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { wasReopened } from "#slices/activities/api.ts";
import { everyoneElse, type InCourse, manages } from "#slices/courses/api.ts";
import { type ClassRules, loadClassRules, windowAt } from "../accommodations/rules.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { anyAttempt } from "./changes.ts";
import { quizzesIn } from "./quizzes.ts";
import { partsShownFrom } from "./review.ts";

interface State {
  readonly quiz: QuizzesTable;
  readonly rules: ClassRules;
}

/** Makes a change to settings, dates or accommodations. `change` calls `reopens` for a quiz whose attempts it reopens. */
export async function withinAssistantLimits<Result>(
  { tx, now, found }: { readonly tx: Kysely<QuizzesTables>; readonly now: number; readonly found: InCourse },
  change: (reopens: (quizId: string) => void) => Promise<Result>,
): Promise<Result> {
  if (manages(found.access)) return change(() => {});
  const earlier = await statesIn(tx, found.courseId);
  const reopened = new Set<string>();
  const result = await change((quizId) => reopened.add(quizId));
  for (const [quizId, after] of await statesIn(tx, found.courseId)) {
    const reason = whyInstructorOnly(earlier.get(quizId) ?? after, after, {
      now,
      isReopened: reopened.has(quizId),
    });
    if (reason !== null && (await anyAttempt(tx, quizId).executeTakeFirst()) !== undefined)
      throw new Refusal("forbidden", reason);
  }
  return result;
}

/** As if all were published, because students may have seen the keys of a quiz that is a draft again. */
async function statesIn(db: Kysely<QuizzesTables>, courseId: string): Promise<Map<string, State>> {
  const rules = await loadClassRules(db, [courseId]);
  return new Map(
    (await quizzesIn(db, [courseId])).map((quiz) => [quiz.id, { quiz: { ...quiz, published: true }, rules }]),
  );
}

function whyInstructorOnly(
  before: State,
  after: State,
  { now, isReopened }: { readonly now: number; readonly isReopened: boolean },
): string | null {
  const { title, graded } = after.quiz;
  const shownFrom = partsShownFrom(before.quiz, before.rules);
  if (partsShownFrom(after.quiz, after.rules).some((time, at) => Math.max(now, time) < (shownFrom[at] ?? 0)))
    return `Students would see their results of “${title}” sooner, so only an instructor can do this.`;
  if (graded && Math.max(...shownFrom) <= now && (isReopened || addsChance(before, after, now)))
    return `Students can see the correct answers to “${title}”, so only an instructor can give them another chance.`;
  if (graded && wereKeysShown(before, now) && (isReopened || addsChance(before, after, now)))
    return `Students may have seen the correct answers to “${title}”, so only an instructor can give them another attempt.`;
  return null;
}

/** An extension or a new date after the end hides the keys again, but they have been seen. */
export function wereKeysShown({ quiz, rules }: State, now: number): boolean {
  const shownFrom = Math.max(...partsShownFrom(quiz, rules));
  return shownFrom <= now || (shownFrom < Infinity && wasReopened(quiz, rules.assigned));
}

/** Whether anyone is allowed more attempts from now on. A closed quiz allows none. */
function addsChance(before: State, after: State, now: number): boolean {
  const allowed = ({ quiz, rules }: State, studentId: string) => {
    const own = rules.of(quiz, studentId);
    return windowAt(own, now) === "closed" || !rules.assigned.isFor(quiz.id, studentId)
      ? 0
      : (own.attemptsMax ?? Infinity);
  };
  const others = [before, after].flatMap(({ rules }) => [
    ...rules.accommodatedIds,
    ...rules.assigned.ownerIds(),
  ]);
  return [everyoneElse, ...new Set(others)].some(
    (studentId) => allowed(after, studentId) > allowed(before, studentId),
  );
}
