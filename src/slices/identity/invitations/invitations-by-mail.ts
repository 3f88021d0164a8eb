/**
 * Whether to email invitations: one default for people who are added, invited again, imported or in a course's list.
 */
import type { Services } from "#kernel/declare/services.ts";

/** The admin's choice. If there is none, yes if the school sends email. */
export function mailsInvitation(options: boolean | undefined, { mailer }: Pick<Services, "mailer">): boolean {
  return options ?? mailer.kind === "smtp";
}
