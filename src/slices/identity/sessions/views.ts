/**
 * Viewing the school as someone else. It is a mode of the session, so all tabs of the browser show the same, and you
 * return to your own account when it ends.
 */
import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import type { Person } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyForbidden, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { IdentityTables } from "../tables.ts";

export const viewMs = 30 * minuteMs;

export const BegunView = z
  .object({ until: z.int().meta({ description: "When it ends automatically." }) })
  .meta({ id: "BegunView" });

export const viewRefusals = {
  not_another_admin: "forbidden",
  already_yourself: "failed_precondition",
} as const;

/**
 * Lets the session of `viewer` view as `personId`, in one course or everywhere. The caller has checked that this is
 * allowed.
 */
export async function beginView(
  tx: Kysely<IdentityTables>,
  viewer: Person,
  {
    personId,
    courseId,
    now,
  }: { readonly personId: string; readonly courseId: string | null; readonly now: number },
): Promise<number> {
  if (personId === viewer.personId)
    throw new Refusal("already_yourself", "This is already your own account.");
  const roles = await tx
    .selectFrom("person_roles")
    .select("role")
    .where("person_id", "=", personId)
    .execute();
  if (courseId === null && roles.some(({ role }) => role === "admin"))
    throw new Refusal("not_another_admin", "You can't view the school as another admin.", {
      kind: "forbidden",
    });
  return setView(tx, viewer, { personId, courseId, now });
}

/** Lets the session of `viewer` view a course as a new student. */
export function beginPreview(
  tx: Kysely<IdentityTables>,
  viewer: Person,
  { courseId, now }: { readonly courseId: string; readonly now: number },
): Promise<number> {
  return setView(tx, viewer, { personId: null, courseId, now });
}

async function setView(
  tx: Kysely<IdentityTables>,
  viewer: Person,
  {
    personId,
    courseId,
    now,
  }: { readonly personId: string | null; readonly courseId: string | null; readonly now: number },
): Promise<number> {
  const until = now + viewMs;
  const begun = await tx
    .updateTable("sessions")
    .set({ view_person_id: personId, view_course_id: courseId, view_until: until })
    .where("id", "=", viewer.sessionId)
    .returning("id")
    .execute();
  if (begun.length === 0)
    throw refusalOfDecision(denyForbidden("You can't do this with an access token. Sign in instead."));
  return until;
}
