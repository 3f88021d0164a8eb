/**
 * How policies decide about something in a course. A rule only says who in the course may do it. What holds for all
 * rules is added here, so that none can forget it: outsiders learn nothing, and an archived course doesn't change.
 */

import type { CourseAccess } from "#contributions/membership.ts";
import { tablesOf } from "#engines/store/port.ts";
import { type Fact, withPersonFact, withReasons } from "#kernel/access/explain-policy.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  allow,
  allowIf,
  both,
  type Decision,
  type Permission,
  type Policy,
  type Question,
  type SignedInQuestion,
  signedInPolicy,
} from "#kernel/declare/policy.ts";
import type { CoursesTables } from "../tables.ts";
import { belongs, hideFromOutsiders, manages, teaches } from "./course-access.ts";
import { type CourseWithRole, lookUpCourse } from "./load-course-access.ts";

/** What a policy in a course finds for its rule and the handler. */
export interface InCourse {
  readonly courseId: string;
  readonly access: CourseAccess;
}

/** Says who in the course may do something. */
export type CourseRule<Found = InCourse, Input = unknown> = (
  found: Found,
  question: SignedInQuestion<Input>,
) => Decision | Promise<Decision>;

/** A rule that depends only on the role: `only(teaches, "Only people who teach the course can do this.")`. */
export function only(
  may: (access: CourseAccess) => boolean,
  otherwise: string,
): (found: Pick<InCourse, "access">) => Decision {
  return ({ access }) => allowIf(may(access), otherwise);
}

/** Everyone in the course, and admins. */
export const onlyMembers = only(belongs, "You're not in this course.");
/** Instructors and teaching assistants of the course, and admins. */
export const onlyStaff = only(teaches, "Only people who teach the course can do this.");
/** Instructors of the course, and admins. */
export const onlyManagers = only(manages, "Only instructors of the course can do this.");

/** A policy for operations whose input names the course. */
export function coursePolicy<Input extends { readonly courseId: string } = { readonly courseId: string }>(
  claim: string,
  rule: CourseRule<InCourse, NoInfer<Input>>,
  { evenIfArchived = false } = {},
): Policy<Input, InCourse> {
  return signedInPolicy(claim, (question: SignedInQuestion<Input>) =>
    decideInCourse(question, { courseId: question.input.courseId, noun: "course", evenIfArchived }, rule),
  );
}

/** A policy for lists of all your courses, or of the one that the input names. `rule` is for that one. */
export function optionalCoursePolicy(rule: CourseRule): Policy<{ readonly courseId?: string | undefined }> {
  return signedInPolicy(
    "is signed in; is in the course, if one is named",
    async (question): Promise<Decision> => {
      const { courseId } = question.input;
      const decision =
        courseId === undefined ? allow : await decideInCourse(question, { courseId, noun: "course" }, rule);
      return withPersonFact(decision, question.actor, { signedIn: true });
    },
  );
}

interface Subject {
  readonly courseId: string;
  /** What outsiders are told doesn't exist. */
  readonly noun: string;
  /** For the few commands that work in an archived course, such as reopening, copying and deleting it. */
  readonly evenIfArchived?: boolean;
}

/** Decides by `rule` about something in a course. Most policies get here through `coursePolicy` or `courseRow`. */
export async function decideInCourse<Input>(
  question: SignedInQuestion<Input>,
  { courseId, noun, evenIfArchived = false }: Subject,
  rule: CourseRule<InCourse, Input>,
): Promise<Decision<InCourse>> {
  const { course, access } = await lookUpCourse(question.database, question.actor, courseId);
  const found = { courseId, access };
  const ruled = hideFromOutsiders(access, noun, await rule(found, question));
  const closed = course?.archivedAt == null || evenIfArchived ? null : courseArchived();
  const decision = both(
    { allowed: true, found, courseIds: [courseId], closed, isStaff: teaches(access) },
    ruled,
  );
  return withReasons(decision, { facts: await factsOf(question, courseId, course) });
}

/**
 * The ids of a permission's courses in which the actor's access passes `fits`. Reuses the access that the policy has already
 * looked up.
 */
export async function permittedCourses(
  { courseIds, found }: Permission,
  { database, actor }: Question<unknown>,
  fits: (access: CourseAccess) => boolean,
): Promise<string[]> {
  const known: Partial<InCourse> = found ?? {};
  return gather([...new Set(courseIds)], async (id) =>
    fits((known.courseId === id && known.access) || (await lookUpCourse(database, actor, id)).access)
      ? [id]
      : [],
  );
}

/** The refusal for commands in an archived course. */
export function courseArchived(): Refusal {
  return new Refusal(
    "course_archived",
    "This course is archived, so nothing can be changed. An instructor can reopen it.",
  );
}

/** The state of the course, the person's role and where it comes from, to explain a decision. */
async function factsOf(
  { actor, database, inDetail }: SignedInQuestion,
  id: string,
  course: CourseWithRole | null,
): Promise<Fact[]> {
  const state = course && {
    published: course.published,
    archived: course.archivedAt !== null,
    inTrash: course.trashedAt !== null,
  };
  const facts: Fact[] = [
    { about: "course", id, found: { exists: course !== null, role: course?.role ?? null, ...state } },
  ];
  if (actor.kind !== "person") return facts;
  if (actor.roles.includes("admin"))
    facts.push({ about: "person", id: actor.personId, found: { schoolRoles: actor.roles.join(", ") } });
  if (!inDetail) return facts;
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select(["origin", "since", "ended_at"])
    .where("course_id", "=", id)
    .where("person_id", "=", actor.personId)
    .executeTakeFirst();
  if (row === undefined) return facts;
  const ended = row.ended_at === null ? {} : { enrollmentEndedAt: row.ended_at };
  return [
    ...facts,
    { about: "course", id, found: { enrolledBy: row.origin, enrolledAt: row.since, ...ended } },
  ];
}
