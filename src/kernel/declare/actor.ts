/** Who makes a request. Every policy starts from one of these three. */
import { z } from "zod";
import { networkOf } from "#base/net/network.ts";

export const schoolRoles = ["admin", "instructor", "student"] as const;
export type SchoolRole = (typeof schoolRoles)[number];

/**
 * How many of the account's rights a session has: `full` all of them, `student` only a student's (opened by
 * `StudentLogin`), `faculty` only those for teaching (opened by `FacultyLogin`), `launch` all but an admin's (opened by another LMS).
 */
export type SessionScope = "full" | "student" | "faculty" | "launch";

/** Whether the session isn't limited to studying or teaching. Only such a session can act as a guardian or an observer. */
export const isForWholePerson = ({ scope }: Person) => scope === "full" || scope === "launch";

export interface Person {
  readonly kind: "person";
  readonly personId: string;
  readonly sessionId: string;
  /** The school-wide roles that this session can use, already limited by its scope. */
  readonly roles: readonly SchoolRole[];
  readonly scope: SessionScope;
  /** Set while someone else views the school as this person (`view.ts`). */
  readonly view?: View;
  /** Set if someone other than the owner could have opened this session. It can't use private tables. */
  readonly isLocked?: true;
  /** Set for a program with an access token. No one has signed in. */
  readonly isProgram?: true;
  /** Set when someone else asks what this person can do. No one has signed in. */
  readonly isExplained?: true;
  /** Set for an access token that can do less than the person (`token-limits.ts`). */
  readonly limits?: TokenLimits;
}

/** An AI assistant that a person has connected, and what they let it read besides published materials. */
export const Assistant = z.object({
  name: z.string(),
  host: z.string().optional().meta({
    description:
      "Who got access: `localhost` for a program on the person's computer. Missing if it isn't known.",
  }),
  readsUnpublished: z.boolean(),
  readsExams: z.boolean(),
});
export type Assistant = z.output<typeof Assistant>;

/** What an access token can be used for. An empty list means no limit. */
export const TokenLimits = z.object({
  readOnly: z.boolean(),
  /** Names of slices: `grades`. */
  areas: z.array(z.string()).readonly(),
  courseIds: z.array(z.string()).readonly(),
  /** With this, it can only call operations that are `forAssistants`, and only in `courseIds`. */
  assistant: Assistant.optional(),
});
export type TokenLimits = z.output<typeof TokenLimits>;

/** The AI assistant that acts for a person, if it is one. */
export function assistantOf(actor: Actor): Assistant | undefined {
  return actor.kind === "person" ? actor.limits?.assistant : undefined;
}

/** Whether a token's limits allow this course. */
export function isWithinCourses(actor: Actor, courseId: string): boolean {
  const courseIds = actor.kind === "person" ? (actor.limits?.courseIds ?? []) : [];
  return courseIds.length === 0 || courseIds.includes(courseId);
}

/** Who is really signed in, and how much they can see. */
export interface View {
  readonly viewerId: string;
  /** The only course that is shown. Null for everything the person can see. */
  readonly courseId: string | null;
  /** Set for the view of a new student of the course, not of a particular person. */
  readonly preview?: { readonly byAdmin: boolean };
}

/** The id used in such a preview. No row refers to it. */
export const previewedStudentId = "previewed-student";

/** Whether the actor previews this course as a new student. */
export function previewsCourse(actor: Actor, courseId: string): boolean {
  return actor.kind === "person" && actor.view?.preview !== undefined && actor.view.courseId === courseId;
}

export type Actor =
  { readonly kind: "anonymous" } | Person | { readonly kind: "system"; readonly name: string };

export const anonymous: Actor = { kind: "anonymous" };

/** The actor's name in idempotency records, audit rows and uploads: `person:<id>`, `system:<name>`, `anonymous`. */
export function actorKey(actor: Actor): string {
  switch (actor.kind) {
    case "person":
      // People who view the school as someone else still act under their own name.
      return `person:${actor.view?.viewerId ?? actor.personId}`;
    case "system":
      return `system:${actor.name}`;
    case "anonymous":
      return "anonymous";
  }
}

/** Whose limits a request counts toward. People who aren't signed in are told apart by their network. */
export function callerKey(actor: Actor, address: string | null): string {
  return actor.kind === "anonymous" ? `address:${address && networkOf(address)}` : actorKey(actor);
}

/** Who to record as the author of a change: a person's id, or `system` for Lyceum itself. */
export function changedBy(actor: Actor): string {
  return actor.kind === "person" ? actor.personId : "system";
}
