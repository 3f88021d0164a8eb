import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { findPerson } from "../people/people.ts";
import { byMailField, Invitation, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { insertInvitation, invitationLink, mailInvitation } from "./invitations.ts";
import { mailsInvitation } from "./invitations-by-mail.ts";

/** Creates a new invitation and revokes the previous one. An existing password stays valid until the link is used. */
export const reissueInvitation = operation({
  name: "identity.reissueInvitation",
  summary: "Creates a new link for setting a password. Earlier links stop working.",
  kind: "command",
  input: z.strictObject({ personId: idField, byMail: byMailField }),
  output: z.object({ invitation: Invitation, invitationLink: z.string() }).meta({ id: "ReissuedInvitation" }),
  policy: hasRole("admin"),
  refusals: { person_inactive: "failed_precondition" },
  prepare: async ({ input, services }) => ({ byMail: mailsInvitation(input.byMail, services) }),
  async handle(context) {
    const { input, tx, now, newId } = context;
    const person = await findPerson(tx, input.personId);
    if (person === null) throw refusalOfDecision(denyNotFound("person"));
    demandSignInForAdmins(context.actor, person.roles);
    if (!person.active)
      throw new Refusal("person_inactive", "This account is deactivated. Reactivate it first.");
    const invitation = await insertInvitation(tx, { id: newId(), personId: person.id, now });
    if (context.facts.byMail) await mailInvitation(context, invitation);
    return { invitation };
  },
  secrets: { invitationLink: ({ output, services }) => invitationLink(output, services) },
});
