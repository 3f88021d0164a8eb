/** Two-step sign-in: which second steps a person has, and who must have one. */
import type { Kysely } from "kysely";
import type { SchoolRole } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { IdentityTables, SchoolTable } from "../tables.ts";
import { recoveryCodesLeft } from "./recovery-codes.ts";

type Db = Kysely<IdentityTables>;

export interface SecondSteps {
  /** The confirmed authenticator app, if any. */
  readonly totp: { readonly enrollmentId: string; readonly since: number; readonly lastStep: number } | null;
  readonly credentialIds: readonly string[];
  readonly recoveryCodesLeft: number;
}

/** The second steps of a person. */
export async function secondStepsOf(db: Db, personId: string): Promise<SecondSteps> {
  const totp = await db
    .selectFrom("totp_enrollments")
    .select(["id as enrollmentId", "confirmed_at as since", "last_step as lastStep"])
    .where("person_id", "=", personId)
    .where("confirmed_at", "is not", null)
    .$narrowType<{ since: number }>()
    .executeTakeFirst();
  const passkeys = await db
    .selectFrom("passkeys")
    .select("credential_id")
    .where("person_id", "=", personId)
    .orderBy("id")
    .execute();
  return {
    totp: totp ?? null,
    credentialIds: passkeys.map(({ credential_id }) => credential_id),
    recoveryCodesLeft: await recoveryCodesLeft(db, personId),
  };
}

/** Whether signing in takes a second step. It does as soon as there is an app or passkey. */
export function isTwoStep({ totp, credentialIds }: SecondSteps): boolean {
  return totp !== null || credentialIds.length > 0;
}

/** Whether the school requires a second step from an account. */
export function mustTwoStep(
  requirement: SchoolTable["two_step_required_for"],
  account: { readonly roles: readonly SchoolRole[]; readonly teaches: boolean },
): boolean {
  switch (requirement) {
    case "nobody":
      return false;
    case "admins":
      return account.roles.includes("admin");
    case "teachers":
      return account.teaches || account.roles.some((role) => role === "admin" || role === "instructor");
  }
}

/** Removes all second steps from an account. */
export async function clearSecondSteps(tx: Db, personId: string): Promise<void> {
  await tx.deleteFrom("totp_enrollments").where("person_id", "=", personId).execute();
  await tx.deleteFrom("recovery_codes").where("person_id", "=", personId).execute();
  await tx.deleteFrom("passkeys").where("person_id", "=", personId).execute();
}

/** Recovery codes are only useful with an app or passkey to recover. */
export async function dropCodesOfNothing(tx: Db, personId: string): Promise<void> {
  if (isTwoStep(await secondStepsOf(tx, personId))) return;
  await tx.deleteFrom("recovery_codes").where("person_id", "=", personId).execute();
}

/** The refusal to leave an account without a required second step. */
export function twoStepRequired(): Refusal {
  return new Refusal(
    "two_step_required",
    "Your school requires two-step sign-in for your account. Add another method before you remove the last one.",
  );
}

export function twoStepIsOn(): Refusal {
  return new Refusal("two_step_is_on", "This account already has two-step sign-in. Sign in with it.");
}
