/** Invitations: a sealed token for a row, with which someone can set a password once and join. */

import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Services, TokenSealer } from "#kernel/declare/services.ts";
import { type MailStep, postMail } from "../mail/mails.ts";
import type { IdentityTables, InvitationsTable } from "../tables.ts";

/** How long an invitation is valid. */
const invitationMs = 14 * dayMs;
/** The token is valid longer, so that late guests learn that it has expired, not that it never existed. */
const tokenOutlivesMs = 90 * dayMs;

/**
 * Reasons to refuse an invitation's token. A token that doesn't open is treated like a wrong password, without a row in
 * the audit trail.
 */
export const invitationRefusals = {
  invitation_invalid: "unauthenticated",
  invitation_used: "failed_precondition",
  invitation_expired: "failed_precondition",
} as const;

interface Invited {
  readonly id: string;
  readonly personId: string;
  readonly expiresAt: number;
}

/** Invites `personId`. Revokes their open invitation, so that only one link works. */
export async function insertInvitation(
  tx: Kysely<IdentityTables>,
  { id, personId, now }: { readonly id: string; readonly personId: string; readonly now: number },
): Promise<Invited> {
  await tx.deleteFrom("invitations").where("person_id", "=", personId).execute();
  const row: InvitationsTable = {
    id,
    person_id: personId,
    made_at: now,
    expires_at: now + invitationMs,
    used_at: null,
  };
  await tx.insertInto("invitations").values(row).execute();
  return { id, personId, expiresAt: row.expires_at };
}

/** Emails the invitation. Its link is sealed while it is sent. */
export async function mailInvitation(step: MailStep, { id, personId }: Invited): Promise<void> {
  await postMail(step, { personId, key: `invitation ${id}`, kind: "invitation", aboutId: id });
}

/**
 * The link to accept an invitation. The token comes after `#`, which browsers don't send, so it doesn't end up in logs.
 */
export async function invitationLink(
  { invitation }: { readonly invitation: Invited },
  services: Pick<Services, "tokens" | "publicUrl">,
): Promise<string> {
  const expiresAt = invitation.expiresAt + tokenOutlivesMs;
  const token = await services.tokens.seal("invitation", { iid: invitation.id }, expiresAt);
  return `${services.publicUrl()}/invitation#${token}`;
}

/** The id of the invitation in a token or a complete pasted link. */
export async function openInvitation(tokens: TokenSealer, tokenOrLink: string, now: number): Promise<string> {
  const token = tokenOrLink.slice(tokenOrLink.lastIndexOf("#") + 1).trim();
  const claims = await tokens.open("invitation", token, now);
  if (claims === null) throw invitationInvalid();
  return String(claims.iid);
}

/** The invitation and its person, if it can be accepted now. Otherwise refuses with the reason. */
export async function usableInvitation(db: Kysely<IdentityTables>, id: string, now: number) {
  const row = await db
    .selectFrom("invitations")
    .innerJoin("people", "people.id", "invitations.person_id")
    .select([
      "invitations.id as id",
      "invitations.expires_at as expiresAt",
      "invitations.used_at as usedAt",
      "people.id as personId",
      "people.name as name",
      "people.email as email",
      "people.active as active",
    ])
    .where("invitations.id", "=", id)
    .executeTakeFirst();
  if (row === undefined || !row.active) throw invitationInvalid();
  if (row.usedAt !== null)
    throw new Refusal("invitation_used", "This invitation was already accepted. Sign in with your password.");
  if (row.expiresAt <= now)
    throw new Refusal("invitation_expired", "This invitation has expired. Ask your school for a new one.");
  return row;
}

function invitationInvalid(): Refusal {
  return new Refusal(
    "invitation_invalid",
    "This invitation is no longer valid. Ask your school for a new one.",
    {
      kind: "unauthenticated",
    },
  );
}
