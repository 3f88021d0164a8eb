/**
 * Asks people who are signed in for their password, because changes to sign-in must take more than an unlocked screen.
 */
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { beginAttempt } from "../sessions/guessing.ts";
import type { IdentityTables } from "../tables.ts";
import { verifyPassword } from "./passwords.ts";

export const confirmPasswordRefusals = {
  wrong_password: "forbidden",
  rate_limited: "rate_limited",
} as const;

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
  // Counted by session: someone with a stolen one can't keep guessing, and the owner's other sessions aren't slowed
  // down.
  const attempt = { account: account.email, place: "change", deviceId: sessionId, placeIsKnown: true };
  const succeeded = beginAttempt(services.limiter, attempt, now);
  if (!(await verifyPassword(password, account.password_hash)))
    throw new Refusal("wrong_password", "Your current password is incorrect.", { kind: "forbidden" });
  succeeded();
  return { email: account.email, passwordVersion: account.password_version };
}
