/** Ends everything that gives access to a deactivated account. */
import type { Kysely } from "kysely";
import type { Step } from "#kernel/declare/step.ts";
import { revokeAccessTokensOf } from "../access-tokens/access-tokens.ts";
import { closeResets } from "../passwords/password-resets.ts";
import { revokeSessionsOf } from "../sessions/sessions.ts";
import type { IdentityTables } from "../tables.ts";

/** Ends sessions, access tokens, password reset links and the open invitation. */
export async function closeAccount(
  step: Pick<Step<IdentityTables>, "tx" | "now" | "emit">,
  personId: string,
): Promise<void> {
  await revokeSessionsOf(step, personId, null);
  await revokeAccessTokensOf(step, personId);
  await closeLinks(step.tx, personId);
}

/** Ends the open links with which someone could choose a password: resets and the invitation. */
export async function closeLinks(tx: Kysely<IdentityTables>, personId: string): Promise<void> {
  await closeResets(tx, personId);
  await tx.deleteFrom("invitations").where("person_id", "=", personId).where("used_at", "is", null).execute();
}
