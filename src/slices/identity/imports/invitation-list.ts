/** Invitations for many people as links to hand over, for schools that don't send email. */
import { z } from "zod";
import { csvText } from "#kernel/csv/csv-text.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { insertInvitation, invitationLink } from "../invitations/invitations.ts";
import { withRoles } from "../people/people.ts";
import type { IdentityTables, PeopleTable } from "../tables.ts";

/** Invitations per command. Each takes two rows. */
export const invitationsPerCallMax = 200;

export const InvitedPerson = z
  .object({ id: z.string(), personId: z.string(), name: z.string(), email: z.string(), expiresAt: z.int() })
  .meta({ id: "InvitedByImport" });
export type InvitedPerson = z.output<typeof InvitedPerson>;

/** What the person who hands over the links gets. */
export const ImportInvitations = z
  .object({
    invited: z.array(InvitedPerson),
    nextCursor: z.string().nullable(),
    isFirst: z
      .boolean()
      .meta({ description: "Whether this is the first part, whose CSV begins with a header line." }),
    csv: z.string().meta({ description: "Columns: name, email, link, valid until. Shown only once." }),
  })
  .meta({ id: "ImportInvitations" });

/** New invitations for these people. Their earlier links stop working. Refuses an access token if one is an admin. */
export async function inviteEach(
  { tx, now, newId, actor }: Pick<Step<IdentityTables>, "tx" | "now" | "newId"> & { readonly actor: Actor },
  rows: readonly PeopleTable[],
): Promise<InvitedPerson[]> {
  const people = await withRoles(tx, rows);
  demandSignInForAdmins(
    actor,
    people.flatMap(({ roles }) => roles),
  );
  const invited: InvitedPerson[] = [];
  for (const { id: personId, name, email } of people) {
    const invitation = await insertInvitation(tx, { id: newId(), personId, now });
    invited.push({ ...invitation, name, email });
  }
  return invited;
}

const invitationTitles = ["name", "email", "link", "valid until"];

/** Name, email address, link and last day for each person, as CSV. Only the first chunk has titles. */
export async function invitationLinksCsv(
  { invited, isFirst }: { readonly invited: readonly InvitedPerson[]; readonly isFirst: boolean },
  services: Services,
): Promise<string> {
  const lines: string[][] = [];
  for (const invitation of invited) {
    const link = await invitationLink({ invitation }, services);
    const until = new Date(invitation.expiresAt).toISOString().slice(0, 10);
    lines.push([invitation.name, invitation.email, link, until]);
  }
  return csvText(isFirst ? [invitationTitles, ...lines] : lines);
}
