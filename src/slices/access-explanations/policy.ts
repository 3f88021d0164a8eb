/**
 * Who may ask why: admins about everything, and instructors about their course, for people who are or were in it.
 * Asking must not reveal more than looking.
 */

import type { Database } from "#engines/store/port.ts";
import { withFact, withSchoolRoles } from "#kernel/access/explain-policy.ts";
import {
  allow,
  both,
  type Decision,
  denyForbidden,
  denyNotFound,
  isAdministration,
  type Policy,
  type SignedInQuestion,
  signedInPolicy,
} from "#kernel/declare/policy.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { decideInCourse, enrollmentIn, teaches } from "#slices/courses/api.ts";
import { namesHidden } from "./explain.ts";

interface ThingInput {
  readonly kind: string;
  readonly id: string;
}

/** The policies, given all kinds of things. */
export function policiesOf(things: readonly ThingKind[]) {
  async function decideAbout(question: SignedInQuestion<ThingInput>): Promise<Decision> {
    const { actor, input, database } = question;
    const thing = await findThing(things, database, input);
    if (thing === null) return denyNotFound(input.kind);
    if (isAdministration(actor)) return allow;
    if (thing.courseId === null) return denyForbidden("Only admins can see this.");
    return decideInCourse(question, { courseId: thing.courseId, noun: input.kind }, ({ access }) =>
      withFact(teaches(access) ? allow : denyNotFound(input.kind), input.kind, input.id, { exists: true }),
    );
  }

  const asksAbout = signedInPolicy<ThingInput>("is an admin, or teaches its course", async (question) =>
    withSchoolRoles(await decideAbout(question), question.actor),
  );

  const asksWhy: Policy<ThingInput & { readonly personId: string }> = {
    claim: "is an admin, or teaches the course of both the person and the thing",
    async decide(question) {
      const { actor, input, database } = question;
      const decision = await asksAbout.decide(question);
      if (!decision.allowed || actor.kind !== "person") return decision;
      const thing = await findThing(things, database, input);
      const enrollment = thing?.courseId
        ? await enrollmentIn(database, thing.courseId, input.personId)
        : null;
      if (enrollment === null)
        return actor.roles.includes("admin")
          ? decision
          : both(decision, denyNotFound("person of this course"));
      const isStaff = enrollment.role === "instructor" || enrollment.role === "teaching_assistant";
      return !isStaff && (await hidesOwner(things, database, input)) ? both(decision, namesHidden) : decision;
    },
  };
  return { asksAbout, asksWhy };
}

/** The thing with this id, even if removed, or null. */
export async function findThing(
  things: readonly ThingKind[],
  database: Database,
  { kind, id }: ThingInput,
): Promise<{
  readonly kind: string;
  readonly id: string;
  readonly title: string;
  courseId: string | null;
} | null> {
  const name = (await things.find((each) => each.kind === kind)?.named(database, [id]))?.get(id);
  return name === undefined ? null : { kind, id, ...name };
}

/** Whether the list of people who can see the thing would reveal a hidden owner. */
export async function hidesOwner(
  things: readonly ThingKind[],
  database: Database,
  { kind, id }: ThingInput,
): Promise<boolean> {
  return (await things.find((each) => each.kind === kind)?.hidesOwner?.(database, id)) ?? false;
}
