/**
 * Whose password an instructor may reset. A link opens the whole account, so that must have nothing outside the instructor's own
 * courses. It's decided when the link is created and again when it's used, because the account can gain something in between.
 */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import type { SessionScope } from "#kernel/declare/actor.ts";
import { allowIf, type Decision, refusalOfDecision } from "#kernel/declare/policy.ts";
import { findPerson } from "../people/people.ts";
import type { IdentityTables } from "../tables.ts";
import { isTwoStep, secondStepsOf } from "../two-step/two-step.ts";
import { allowsSignUp } from "./sign-up-setting.ts";
import { isAddress } from "./usernames.ts";

export interface InstructorReset {
  readonly instructorId: string;
  readonly personId: string;
}

/**
 * A slice that gives people roles or courses contributes this. It returns true if the account has a role or course that
 * rules out a reset by this instructor.
 */
export const resetObjection =
  contributionPoint<(database: Database, reset: InstructorReset) => Promise<boolean>>();

/**
 * An instructor may only reset the password of a student without an address, a second step, a linked or merged account, or
 * anything that another slice objects to.
 */
export async function instructorMayReset(
  database: Database,
  slices: Contributors,
  reset: InstructorReset,
): Promise<boolean> {
  const db = tablesOf<IdentityTables>(database);
  const person = await findPerson(db, reset.personId);
  if (!person?.active || isAddress(person.email) || person.roles.join() !== "student") return false;
  if (!(await findPerson(db, reset.instructorId))?.active) return false;
  if (!(await allowsSignUp(db, slices))) return false;
  // Refuse accounts with a second step. We can't remove it, since it may be the student's, or keep it, since it may be the instructor's.
  if (isTwoStep(await secondStepsOf(db, person.id))) return false;
  const linked = db.selectFrom("external_identities").select("id").where("person_id", "=", person.id);
  const merged = db.selectFrom("people").select("id").where("merged_into", "=", person.id);
  if ((await linked.executeTakeFirst()) ?? (await merged.executeTakeFirst())) return false;
  for (const objects of resetObjection.of(slices)) if (await objects(db, reset)) return false;
  return true;
}

/**
 * Call this before an account adds anything that outlasts a new password: a token, a second step, a linked account, an observer
 * or a calendar feed. After an instructor's link, no one can tell the student from the instructor, who could then follow
 * the student into other courses. Changing the password proves nothing, because the instructor could do that too.
 */
export async function requireNoInstructorReset(database: Database, personId: string): Promise<void> {
  const decision = await decideNoInstructorReset(database, personId);
  if (!decision.allowed) throw refusalOfDecision(decision);
}

/** `requireNoInstructorReset` for a policy. */
export async function decideNoInstructorReset(database: Database, personId: string): Promise<Decision> {
  return allowIf(
    (await usedInstructorResets(database, personId)).length === 0,
    "You can't do this, because your password was last reset with an instructor's link. Ask an admin for a password link first.",
  );
}

/**
 * The scope of a new session. After an instructor's link it's a student's, so that the instructor can't use a role
 * that the account gains later.
 */
export async function allowedScope(
  database: Database,
  personId: string,
  wanted: SessionScope,
): Promise<SessionScope> {
  const decision = await decideNoInstructorReset(database, personId);
  if (decision.allowed) return wanted;
  if (wanted === "faculty") throw refusalOfDecision(decision);
  return "student";
}

/** Call this once a link that no instructor had has replaced the password and ended all sessions. */
export async function forgetInstructorResets(database: Database, personId: string): Promise<void> {
  for (const { id } of await usedInstructorResets(database, personId))
    await tablesOf<IdentityTables>(database).deleteFrom("password_resets").where("id", "=", id).execute();
}

/** The person's used reset links from instructors. */
async function usedInstructorResets(database: Database, personId: string) {
  const resets = tablesOf<IdentityTables>(database).selectFrom("password_resets").selectAll();
  return resets.where("person_id", "=", personId).where("by_instructor", "=", true).execute();
}
