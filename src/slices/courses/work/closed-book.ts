/** While a student has closed-book work open, its course is refused to them, except for that work and what `staysOpen`. */

import type { Asking } from "#contributions/subject.ts";
import { type ClosedBook, closedBooks } from "#contributions/work-limits.ts";
import { accessGuards, sliceOf } from "#kernel/access/guards.ts";
import { gather } from "#kernel/contributions/point.ts";
import { both, denyForbidden, isAdministration } from "#kernel/declare/policy.ts";
import { studies } from "../access/course-access.ts";
import { permittedCourses } from "../access/decide-in-course.ts";
import { coursesStudiedBy } from "../members/attended.ts";

/**
 * The courses of `things` that closed-book work blocks for the person now. Operations that stay open use it to leave those
 * courses out.
 */
export async function closedAmong(
  asking: Asking,
  things: Iterable<{ readonly courseId: string }>,
  { isSearch = false } = {},
): Promise<ClosedBook[]> {
  const courseIds = [...new Set(Array.from(things, ({ courseId }) => courseId))];
  // Jobs that write questions or slides read as Lyceum itself, which takes no exams.
  if (courseIds.length === 0 || asking.actor.kind !== "person") return [];
  const closed = await gather(closedBooks.of(asking.slices), (among) => among(asking, courseIds));
  return closed.filter(({ isBetweenAttempts }) => isSearch || !isBetweenAttempts);
}

export const closedBookGuard = accessGuards(async (decision, question, name) => {
  const { actor, database } = question;
  if (!decision.allowed || actor.kind !== "person") return decision;
  const slice = sliceOf(question, name);
  const isThis = (each: { readonly name: string }) => each.name === name;
  const hasNoCourse = decision.courseIds.length === 0;
  const rule = slice?.staysOpen?.find(
    ({ only, except, when }) =>
      (only?.some(isThis) ?? hasNoCourse) &&
      !except?.some(isThis) &&
      (when?.(decision.found, question) ?? true),
  );
  if ((rule !== undefined && rule.during === undefined) || (hasNoCourse && isAdministration(actor)))
    return decision;
  // An operation whose policy checks no course could show data from any course, so all of the student's courses count.
  const courses = hasNoCourse
    ? await coursesStudiedBy(database, actor.personId)
    : (await permittedCourses(decision, question, studies)).map((courseId) => ({ courseId }));
  const closed = (await closedAmong(question, courses)).find(
    ({ activityIds }) => !activityIds.some((id) => id === decision.activity?.id),
  );
  if (closed === undefined || (await rule?.during?.(closed.activityIds, decision.found, question)))
    return decision;
  if (slice?.rooms?.find(isThis)?.closedBookPart !== undefined) return { ...decision, isClosedBook: true };
  return both(decision, { ...denyForbidden(closed.message), code: "closed_book" });
});
