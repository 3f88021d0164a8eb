/** A teaching assistant who is limited to their sections is refused everything that isn't listed in `withinSections`. */
import { present } from "#base/assert.ts";
import type { School } from "#contributions/subject.ts";
import { workProgress } from "#contributions/work-limits.ts";
import { accessGuards, sliceOf } from "#kernel/access/guards.ts";
import { peopleIn } from "#kernel/access/person-field.ts";
import { both, denyForbidden, denyNotFound, isAdministration } from "#kernel/declare/policy.ts";
import { isLimited } from "../access/course-access.ts";
import { type InCourse, permittedCourses } from "../access/decide-in-course.ts";
import { loadCourseAccess } from "../access/load-course-access.ts";
import { staysWithinSections } from "../assign/own-activities.ts";
import { attendedCourses } from "../members/attended.ts";
import { courseStaff } from "../members/people-of-course.ts";
import { visibleInWork } from "./anonymous-work.ts";
import { visibleStudents } from "./sections-of-people.ts";

/** What a limited assistant is told. */
export const denyWholeCourse = {
  ...denyForbidden("This covers the whole course, and you're limited to your sections. Ask an instructor."),
  code: "limited_to_sections",
};

export const sectionGuard = accessGuards(async (decision, question, name) => {
  const { actor, database, input } = question;
  if (!decision.allowed || actor.kind !== "person" || isAdministration(actor)) return decision;
  const isThis = (each: { readonly name: string }) => each.name === name;
  const hasNoCourse = decision.courseIds.length === 0;
  const slice = sliceOf(question, name);
  const rule = slice?.withinSections?.find(({ only }) => only?.some(isThis) ?? hasNoCourse);
  if (rule === undefined) {
    // An operation whose policy checks no course could show data from any course, so all of the actor's courses count.
    const isRefused = hasNoCourse
      ? (await attendedCourses(database, actor)).some(({ access }) => isLimited(access))
      : (await permittedCourses(decision, question, isLimited)).length > 0;
    return isRefused ? both(decision, denyWholeCourse) : decision;
  }
  if (rule.changesActivity) {
    const found = decision.found as InCourse;
    if (isLimited(found.access) && !(await staysWithinSections(database, found, input ?? {})))
      return both(decision, denyWholeCourse);
  }
  const schema = slice?.operations.find(isThis)?.input;
  const named = schema === undefined ? [] : peopleIn(schema, input);
  if (named.length === 0 && rule.students === undefined) return decision;
  for (const courseId of await permittedCourses(decision, question, isLimited)) {
    const access = await loadCourseAccess(database, actor, courseId);
    const anonymousId = rule.isAboutWork ? await anonymousIdOf(decision.found, question) : undefined;
    const visible = new Set(
      await (anonymousId === undefined
        ? visibleStudents(database, { courseId, access })
        : visibleInWork(database, { courseId, access }, { id: anonymousId, hides_names: true })),
    );
    if (await rule.isAssigned?.(decision.found, question, visible)) return { ...decision, isAssigned: true };
    const owners = await rule.students?.(decision.found, question);
    if (owners !== undefined && !owners.some((id) => visible.has(id)))
      return both(decision, denyNotFound(decision.noun ?? "student"));
    // Its student may be in another section now. Refusing their grade for that reason would tell whose work it is.
    if (anonymousId !== undefined) return { ...decision, isAssigned: true };

    const others = new Set(named).difference(visible);
    if (others.size > 0 && !others.isSubsetOf(new Set(await courseStaff(database, courseId))))
      return both(decision, denyNotFound("student"));
  }
  return decision;
});

/** The id of the activity that a policy found, if it hides names. */
async function anonymousIdOf(found: unknown, school: School): Promise<string | undefined> {
  const { activityId }: { readonly activityId?: string } = found ?? {};
  const id = present(activityId, "a policy about work finds its activity");
  return (await workProgress.of(school.slices)[0]?.hidesWhoStarted(school, id)) ? id : undefined;
}
