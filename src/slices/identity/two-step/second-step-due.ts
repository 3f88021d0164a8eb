/** Sessions that were opened with only a password, before the school required more. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { findPerson } from "../people/people.ts";
import { mustHave } from "../sessions/finish-sign-in.ts";
import type { IdentityTables, SessionsTable } from "../tables.ts";
import { isTwoStep, secondStepsOf } from "./two-step.ts";

/** `set_up`: the account has no second step yet. `sign_in`: it has one, but this session was opened without it. */
export type SecondStepDue = "set_up" | "sign_in";

/** What this session needs to meet the school's current rules, or null. */
export async function secondStepDue(
  db: Kysely<IdentityTables>,
  session: Pick<SessionsTable, "person_id" | "signed_in_by">,
  coursesTaughtBy: CoursesTaughtBy,
): Promise<SecondStepDue | null> {
  if (!["password", "invitation", "external"].includes(session.signed_in_by)) return null;
  const person = present(await findPerson(db, session.person_id), "a session is a person's");
  if (!(await mustHave(db, person, coursesTaughtBy))) return null;
  return isTwoStep(await secondStepsOf(db, person.id)) ? "sign_in" : "set_up";
}

export function secondStepDueRefusal(due: SecondStepDue): Refusal {
  return new Refusal(
    "second_step_due",
    due === "set_up"
      ? "Your school now requires two-step sign-in. Set it up in your account settings to stay signed in."
      : "Your school now requires two-step sign-in. Sign in again to continue.",
  );
}

/** Records that someone has just used their second step in this session. */
export async function noteSecondStep(
  tx: Kysely<IdentityTables>,
  sessionId: string,
  by: "totp" | "passkey",
): Promise<void> {
  await tx.updateTable("sessions").set({ signed_in_by: by }).where("id", "=", sessionId).execute();
}
