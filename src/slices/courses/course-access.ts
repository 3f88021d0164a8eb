/** What someone is in a course, and what that lets them do. Nothing here reads the store. */

import type { Actor, SessionScope } from "#kernel/actor.ts";
import { withReasons } from "#kernel/explain-policy.ts";
import { allow, allowIf, type Decision, type Denial, denyForbidden, denyNotFound } from "#kernel/policy.ts";
import type { CourseRole } from "./schema.ts";

/** What someone is in a course: an outsider, a member with a role, or an admin of the school. */
export type Standing =
  /** `hasLeft`: used to be in the course, so we can say so. */
  | { readonly kind: "outsider"; readonly hasLeft?: true }
  | { readonly kind: "member"; readonly role: CourseRole }
  | { readonly kind: "administration"; readonly role: CourseRole | null };

/**
 * The role that a session may use. A session from `StudentLogin` only has the rights of a student. In courses that the
 * person teaches, they're an observer and can neither grade nor submit.
 */
export function roleInScope(role: CourseRole, scope: SessionScope): CourseRole {
  return scope === "student" && (role === "instructor" || role === "teaching_assistant") ? "observer" : role;
}

/** The standing of `actor` in a course, given the role of their active enrollment. */
export function standingOf(actor: Actor, role: CourseRole | null): Standing {
  if (actor.kind === "anonymous") return { kind: "outsider" };
  if (actor.kind === "system") return { kind: "administration", role: null };
  const usable = role === null ? null : roleInScope(role, actor.scope);
  if (actor.roles.includes("admin")) return { kind: "administration", role: usable };
  return usable === null ? { kind: "outsider" } : { kind: "member", role: usable };
}

/** Whether someone may teach: see drafts, add materials, grade and answer questions. */
export function teaches(standing: Standing): boolean {
  return (
    standing.kind === "administration" ||
    (standing.kind === "member" && (standing.role === "instructor" || standing.role === "teaching_assistant"))
  );
}

/** Whether someone may change the course itself and its people. */
export function manages(standing: Standing): boolean {
  return standing.kind === "administration" || (standing.kind === "member" && standing.role === "instructor");
}

/** Whether someone may submit work and ask questions. Admins can if they're enrolled as students. */
export function studies(standing: Standing): boolean {
  return (standing.kind === "member" || standing.kind === "administration") && standing.role === "student";
}

/** Whether someone belongs to the course in any way. */
export function belongs(standing: Standing): boolean {
  return standing.kind === "member" || standing.kind === "administration";
}

/** Whether someone submits or teaches in the course. Observers don't. */
export function takesPart(standing: Standing): boolean {
  return teaches(standing) || studies(standing);
}

/** Whether someone may see `what` one student has achieved: students their own, and instructors everyone's. */
export function decideResults(
  standing: Standing,
  what: string,
  { isOwn, studentId }: { readonly isOwn: boolean; readonly studentId: string | undefined },
): Decision {
  if (isOwn && studies(standing)) return allow;
  if (!teaches(standing)) return denyForbidden(`You can only see your own ${what}.`);
  return allowIf(
    studentId !== undefined,
    `You teach this course and have no ${what} in it. Choose a student.`,
  );
}

/** Outsiders hear that the `noun` doesn't exist, whatever a rule has decided. Even "forbidden" would tell too much. */
export function hideFromOutsiders(standing: Standing, noun: string, decision: Decision): Decision {
  if (belongs(standing) || (!decision.allowed && decision.kind === "not_found")) return decision;
  return withReasons(denyOutside(standing, noun), decision);
}

/** The refusal for people outside the course: as if it didn't exist, unless they used to be in it. */
export function denyOutside(standing: Standing, thing: string): Denial {
  if (standing.kind !== "outsider" || standing.hasLeft !== true) return denyNotFound(thing);
  return {
    ...denyNotFound(thing),
    message:
      "You're no longer in this course. Your submissions and drafts are kept. If you need them, ask an instructor.",
  };
}

/** What the state of a course means for permissions. */
export interface CourseLifeFacts {
  readonly published: 0 | 1;
  readonly staged: 0 | 1;
  readonly trashedAt: number | null;
}

/**
 * The standing that remains in a course of this state. In the trash or while it's being copied, no one has access.
 * Drafts are for instructors.
 */
export function standingInLife(
  standing: Standing,
  { published, staged, trashedAt }: CourseLifeFacts,
): Standing {
  if (staged === 1 || trashedAt !== null) return { kind: "outsider" };
  return published === 1 || teaches(standing) ? standing : { kind: "outsider" };
}

/** The roles that see the drafts of a course. */
export const teachingRoles: readonly CourseRole[] = ["instructor", "teaching_assistant"];

/** Whether a session with this scope can teach at all. */
export function scopeTeaches(actor: Actor): boolean {
  return actor.kind === "person" && actor.scope !== "student";
}

/** Whether `actor` sees all drafts of the school. */
export function seesDrafts(actor: Actor): boolean {
  return actor.kind === "system" || (actor.kind === "person" && actor.roles.includes("admin"));
}
