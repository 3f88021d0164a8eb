/** What someone is in a course, and what that lets them do. Nothing here reads the store. */

import type { CourseAccess, CourseRole } from "#contributions/membership.ts";
import { withReasons } from "#kernel/access/explain-policy.ts";
import type { Actor, SessionScope } from "#kernel/declare/actor.ts";
import {
  allow,
  allowIf,
  type Decision,
  type Denial,
  denyForbidden,
  denyNotFound,
  isAdministration,
} from "#kernel/declare/policy.ts";

/**
 * The role that a session may use. A session from `StudentLogin` only has the rights of a student. In courses that the
 * person teaches, they're an observer and can neither grade nor submit.
 */
export function roleInScope(role: CourseRole, scope: SessionScope): CourseRole {
  return scope === "student" && (role === "instructor" || role === "teaching_assistant") ? "observer" : role;
}

/** The access of `actor` to a course, given the role of their active enrollment. */
export function courseAccessOf(actor: Actor, role: CourseRole | null): CourseAccess {
  if (actor.kind === "anonymous") return { kind: "outsider" };
  if (actor.kind === "system") return { kind: "administration", role: null };
  const usable = role === null ? null : roleInScope(role, actor.scope);
  if (actor.roles.includes("admin")) return { kind: "administration", role: usable };
  return usable === null ? { kind: "outsider" } : { kind: "member", role: usable };
}

/** Whether someone may teach: see drafts, add materials, grade and answer questions. */
export function teaches(access: CourseAccess): boolean {
  return (
    access.kind === "administration" ||
    (access.kind === "member" && (access.role === "instructor" || access.role === "teaching_assistant"))
  );
}

/** Whether someone is a teaching assistant who only sees the students of their own sections. */
export function isLimited(access: CourseAccess): access is CourseAccess & { readonly limitedId: string } {
  return access.kind === "member" && access.limitedId !== undefined;
}

/** Whether someone may change the course itself and its people. */
export function manages(access: CourseAccess): boolean {
  return access.kind === "administration" || (access.kind === "member" && access.role === "instructor");
}

/** Whether someone may submit work and ask questions. Admins can if they're enrolled as students. */
export function studies(access: CourseAccess): boolean {
  return (access.kind === "member" || access.kind === "administration") && access.role === "student";
}

/** Whether someone belongs to the course in any way. */
export function belongs(access: CourseAccess): boolean {
  return access.kind === "member" || access.kind === "administration";
}

/** Whether someone submits or teaches in the course. Observers don't. */
export function takesPart(access: CourseAccess): boolean {
  return teaches(access) || studies(access);
}

/** The refusal messages of `decideResults`. They are whole sentences, so that they can be translated. */
const resultRefusals = {
  grades: {
    notOwn: "You can only see your own grades.",
    noStudent: "You teach this course and have no grades in it. Choose a student.",
  },
  progress: {
    notOwn: "You can only see your own progress.",
    noStudent: "You teach this course and have no progress in it. Choose a student.",
  },
  skills: {
    notOwn: "You can only see your own skills.",
    noStudent: "You teach this course and have no skills in it. Choose a student.",
  },
} as const;

/** Whether someone may see `what` one student has achieved: students their own, and instructors everyone's. */
export function decideResults(
  access: CourseAccess,
  what: keyof typeof resultRefusals,
  { isOwn, studentId }: { readonly isOwn: boolean; readonly studentId: string | undefined },
): Decision {
  if (isOwn && studies(access)) return allow;
  if (!teaches(access)) return denyForbidden(resultRefusals[what].notOwn);
  return allowIf(studentId !== undefined, resultRefusals[what].noStudent);
}

/** Outsiders hear that the `noun` doesn't exist, whatever a rule has decided. Even "forbidden" would tell too much. */
export function hideFromOutsiders(access: CourseAccess, noun: string, decision: Decision): Decision {
  if (belongs(access) || (!decision.allowed && decision.kind === "not_found")) return decision;
  return withReasons(denyOutside(access, noun), decision);
}

/** The refusal for people outside the course: as if it didn't exist, unless they used to be in it. */
export function denyOutside(access: CourseAccess, thing: string): Denial {
  if (access.kind !== "outsider" || access.hasLeft !== true) return denyNotFound(thing);
  return {
    ...denyNotFound(thing),
    message:
      "You're no longer in this course. Your submissions and drafts are kept. If you need them, ask an instructor.",
  };
}

/** What the state of a course means for permissions. */
export interface CourseLifeFacts {
  readonly published: boolean;
  readonly staged: boolean;
  readonly trashedAt: number | null;
}

/**
 * The access that remains in a course of this state. In the trash or while it's being copied, no one has any.
 * Drafts are for instructors.
 */
export function limitByCourseState(
  access: CourseAccess,
  { published, staged, trashedAt }: CourseLifeFacts,
): CourseAccess {
  if (staged || trashedAt !== null) return { kind: "outsider" };
  return published || teaches(access) ? access : { kind: "outsider" };
}

/** The roles that see the drafts of a course. */
export const teachingRoles: readonly CourseRole[] = ["instructor", "teaching_assistant"];

/** Whether a session with this scope can teach at all. */
export function scopeTeaches(actor: Actor): boolean {
  return actor.kind === "person" && actor.scope !== "student";
}

/** Whether `actor` sees all drafts of the school. */
export function seesDrafts(actor: Actor): boolean {
  return isAdministration(actor);
}
