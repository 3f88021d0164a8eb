/**
 * Programs can keep accounts up to date, but can't create an admin, open or close an admin's account, or change who
 * needs a second step. Otherwise a stolen access token could be turned into a sign-in that outlives it, or lock out
 * everyone who could revoke it.
 */
import type { Actor } from "#kernel/declare/actor.ts";
import { denyForbidden, refusalOfDecision } from "#kernel/declare/policy.ts";
import { insertInvitation, mailInvitation } from "../invitations/invitations.ts";
import type { MailStep } from "../mail/mails.ts";
import { forgetEmailChange } from "../people/email-changes.ts";
import { closeLinks } from "../personal-data/close-account.ts";
import type { Person } from "../schema.ts";

/** Refuses an access token if the account is an admin's, before or after the change. */
export function demandSignInForAdmins(actor: Actor, roles: readonly string[]): void {
  if (roles.includes("admin"))
    demandSignIn(actor, "An access token can't make someone an admin or manage an admin's account.");
}

/** Refuses an access token. `why` says what it can't do. */
export function demandSignIn(actor: Actor, why: string): void {
  if (actor.kind === "person" && actor.isProgram === true)
    throw refusalOfDecision(denyForbidden(`${why} Sign in to do this yourself.`));
}

/**
 * Ends every link with which someone could take over the account of a new admin. A program may have created it when
 * that was still allowed. People who haven't joined yet get a new invitation by email.
 */
export async function renewLinksOfNewAdmin(
  step: MailStep,
  { id: personId, hasJoined }: Pick<Person, "id" | "hasJoined">,
  byMail: boolean,
): Promise<void> {
  const { tx, now, newId } = step;
  await closeLinks(tx, personId);
  await forgetEmailChange(tx, personId);
  if (byMail && !hasJoined)
    await mailInvitation(step, await insertInvitation(tx, { id: newId(), personId, now }));
}
