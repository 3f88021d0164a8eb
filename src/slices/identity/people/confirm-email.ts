import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { anyone, isPerson } from "#kernel/declare/policy.ts";
import { personUpdated } from "../events.ts";
import { tokenField } from "../schema.ts";
import { isAddress } from "../sign-up/usernames.ts";
import { type IdentityTables, operation } from "../tables.ts";
import { changeEmail } from "./email-changes.ts";

/**
 * Confirms a new email address with the link that was sent there. It applies from now on, and the old address is
 * notified.
 */
export const confirmEmail = operation({
  name: "identity.confirmEmail",
  summary: "Confirms a new email address with the link sent to it.",
  kind: "command",
  input: z.strictObject({
    confirmationToken: tokenField.meta({ description: "The token from the link, or the whole link." }),
  }),
  output: z.object({ email: z.string() }).meta({ id: "ConfirmedEmail" }),
  policy: anyone,
  refusals: {
    confirmation_invalid: "unauthenticated",
    confirmation_used: "failed_precondition",
    confirmation_expired: "failed_precondition",
    email_taken: "conflict",
    sign_in_first: "forbidden",
  },
  async prepare({ input, services, now }) {
    const token = input.confirmationToken.slice(input.confirmationToken.lastIndexOf("#") + 1).trim();
    const claims = await services.tokens.open("address", token, now);
    if (claims === null) throw invalid();
    return { changeId: String(claims.cid) };
  },
  async handle(context) {
    const { tx, actor, facts, now, emit } = context;
    const row = await usableChange(tx, facts.changeId, now);
    // Anyone can type another person's address when they sign up. One click by the address's owner must not attach it to that
    // stranger's account.
    const isFromSignUp = row.askedBy === row.id && !isAddress(row.email);
    if (isFromSignUp && !isPerson(actor, row.id))
      throw new Refusal(
        "sign_in_first",
        "Sign in with your username, then open this link again. If you didn't create an account, ignore the email.",
        { kind: "forbidden" },
      );
    // Being signed in only counts as proof for an address from sign-up. In other cases, an admin who got the link could have
    // passed it on.
    await changeEmail(context, row, row.newEmail, isFromSignUp ? [actor] : []);
    await tx.updateTable("email_changes").set({ used_at: now }).where("id", "=", facts.changeId).execute();
    emit(personUpdated, { personId: row.id });
    return { email: row.newEmail };
  },
});

/** The change and its person, if the link is valid now. Otherwise refuses with the reason. */
async function usableChange(db: Kysely<IdentityTables>, changeId: string, now: number) {
  const row = await db
    .selectFrom("email_changes")
    .innerJoin("people", "people.id", "email_changes.person_id")
    .select([
      "email_changes.email as newEmail",
      "email_changes.asked_by as askedBy",
      "email_changes.used_at as usedAt",
      "email_changes.expires_at as expiresAt",
      "people.id as id",
      "people.name as name",
      "people.email as email",
      "people.active as active",
    ])
    .where("email_changes.id", "=", changeId)
    .executeTakeFirst();
  if (row === undefined || !row.active) throw invalid();
  if (row.usedAt !== null)
    throw new Refusal("confirmation_used", "This address is already confirmed. Sign in with it.");
  if (row.expiresAt <= now)
    throw new Refusal("confirmation_expired", "This link has expired. Ask your school for a new one.");
  return row;
}

function invalid(): Refusal {
  return new Refusal("confirmation_invalid", "This link is no longer valid. Ask your school for a new one.", {
    kind: "unauthenticated",
  });
}
