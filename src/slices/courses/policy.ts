/** Who may create, see, change and copy a course as a whole. */

import { withFact, withPersonFact, withSchoolRoles } from "#kernel/access/explain-policy.ts";
import {
  allow,
  allowIf,
  both,
  type Decision,
  denyForbidden,
  denyNotFound,
  isAdministration,
  type Policy,
  type SignedInQuestion,
  signedInPolicy,
} from "#kernel/declare/policy.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import { schoolSettings } from "#slices/identity/api.ts";
import { courseAccessOf, manages, seesDrafts } from "./access/course-access.ts";
import { coursePolicy, only, onlyManagers, onlyMembers, onlyStaff } from "./access/decide-in-course.ts";
import { lookUpCourse } from "./access/load-course-access.ts";
import type { CoursesTables } from "./tables.ts";

interface CourseInput {
  readonly courseId: string;
}

/** Everyone in the course, and admins. */
export const belongsToCourse = coursePolicy("is in the course", onlyMembers);

/** Instructors and teaching assistants of the course, and admins. */
export const isCourseStaff = coursePolicy("teaches the course", onlyStaff);

/** Instructors of the course, and admins. */
export const managesCourse = coursePolicy("manages the course", onlyManagers);

/** The same, for commands about the course as a whole, even if it is archived. */
export const managesWholeCourse = coursePolicy("manages the course, archived or not", onlyManagers, {
  evenIfArchived: true,
});

/** People who managed the course that is now in the trash. No one else sees it there. */
export const managesTrashedCourse = signedInPolicy<CourseInput>(
  "manages the course, which is in the trash",
  async ({ actor, input, database }) => {
    const { course } = await lookUpCourse(database, actor, input.courseId);
    const isInTrash = course !== null && course.trashedAt !== null;
    return isInTrash && manages(courseAccessOf(actor, course.role)) ? allow : denyNotFound("course");
  },
);

/** Only instructors of the course. Admins have their own operations. */
export const instructsCourse = coursePolicy(
  "is an instructor of the course",
  only(
    (access) => "role" in access && access.role === "instructor",
    "Only instructors of the course can do this.",
  ),
);

/** Whether someone may create a course, given the school's setting. */
export function decideCreateCourse(
  actor: SignedInQuestion["actor"],
  setting: { readonly instructorsCreateCourses: boolean },
): Decision {
  if (actor.kind === "system" || actor.roles.includes("admin")) return allow;
  if (!actor.roles.includes("instructor"))
    return denyForbidden("Only instructors and admins can create courses.");
  return setting.instructorsCreateCourses
    ? allow
    : denyForbidden("At this school, only admins can create courses. Ask one of them.");
}

/** Admins, and instructors if the school allows it. */
export const mayCreateCourses = signedInPolicy(
  "is an admin, or an instructor if the school lets instructors create courses",
  async ({ actor, database }) => {
    const settings = await schoolSettings(database);
    const setting = { instructorsCreateCourses: settings?.instructorsCreateCourses ?? false };
    return withSchoolRoles(withPersonFact(decideCreateCourse(actor, setting), actor, setting), actor);
  },
);

/** Whether someone may see this list of courses: their own, or all courses of the school. */
export function decideListCourses(actor: SignedInQuestion["actor"], view: "mine" | "all"): Decision {
  return allowIf(view === "mine" || isAdministration(actor), "Only admins can see all courses.");
}

/** Everyone for their own courses, admins for all. */
export const maySeeCourses = signedInPolicy<{ readonly view: "mine" | "all" }>(
  "is signed in; is an admin, to see all courses",
  ({ actor, input }) => withSchoolRoles(decideListCourses(actor, input.view), actor),
);

/** People who manage the course and may create courses. */
export const copiesCourse: Policy<CourseInput> = {
  claim: "manages the course, archived or not, and can create courses",
  async decide(question) {
    const decision = await managesWholeCourse.decide(question);
    return decision.allowed ? both(decision, await mayCreateCourses.decide(question)) : decision;
  },
};

const copyById = prepared<CoursesTables>()((db, p: Parameter<{ copyId: string }>) =>
  db.selectFrom("course_copies").select("asked_by").where("id", "=", p("copyId")),
);

/** The person who started the copy, and admins. */
export const askedForCopy = signedInPolicy<{ readonly copyId: string }>(
  "started the copy, or is an admin",
  async ({ actor, input, database }) => {
    const [row] = await copyById(database, { copyId: input.copyId });
    const isOwn = actor.kind === "person" && actor.scope !== "student" && row?.asked_by === actor.personId;
    const decision = row !== undefined && (isOwn || seesDrafts(actor)) ? allow : denyNotFound("copy");
    return withFact(decision, "copy", input.copyId, { exists: row !== undefined, own: isOwn });
  },
);
