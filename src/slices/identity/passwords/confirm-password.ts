/**
 * Asks people who are signed in for their password, because changes to sign-in must take more than an unlocked screen.
 */
import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { passwordLengthMax } from "../schema.ts";
import { beginAttempt } from "../sessions/guessing.ts";
import { recentSignInRefusals, requireRecentSignIn } from "../sessions/recent-sign-in.ts";
import type { IdentityTables } from "../tables.ts";
import { noPassword, verifyPassword } from "./passwords.ts";

export const confirmPasswordRefusals = {
  ...recentSignInRefusals,
  wrong_password: "forbidden",
  rate_limited: "rate_limited",
} as const;

export const currentPasswordField = z
  .string()
  .max(passwordLengthMax)
  .meta({ description: "Your password. Empty if you have none: then you must have just signed in." });

/** Refuses a wrong password, with limits against guessing. Returns its account. */
export async function confirmPassword(
  context: Pick<PrepareContext<IdentityTables, unknown>, "actor" | "read" | "services" | "now">,
  password: string,
): Promise<{ readonly email: string; readonly passwordVersion: number }> {
  const { actor, read, services, now } = context;
  const { personId, sessionId } = personOf(actor);
  const row = await read((db) =>
    db
      .selectFrom("people")
      .select(["email", "password_hash", "password_version"])
      .where("id", "=", personId)
      .executeTakeFirst(),
  );
  const account = present(row, "the actor is a person with a row");
  const confirmed = { email: account.email, passwordVersion: account.password_version };
  if (account.password_hash === noPassword) {
    await read((db) => requireRecentSignIn(db, actor, now));
    return confirmed;
  }
  // Counted by session: someone with a stolen one can't keep guessing, and the owner's other sessions aren't slowed
  // down.
  const attempt = { account: account.email, place: "change", deviceId: sessionId, placeIsKnown: true };
  const succeeded = beginAttempt(services.limiter, attempt, now);
  if (!(await verifyPassword(password, account.password_hash)))
    throw new Refusal("wrong_password", "Your current password is incorrect.", { kind: "forbidden" });
  succeeded();
  return confirmed;
}
