import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { personAdded } from "../events.ts";
import { insertInvitation, invitationLink, mailInvitation } from "../invitations/invitations.ts";
import { mailsInvitation } from "../invitations/invitations-by-mail.ts";
import { byMailField, emailField, Invitation, nameField, Person, rolesField } from "../schema.ts";
import { operation } from "../tables.ts";
import { insertPerson } from "./people.ts";

/** Adds a person. They can sign in once they've set a password with the returned link. */
export const addPerson = operation({
  name: "identity.addPerson",
  summary: "Adds a person to the school, and returns or emails the link for setting their password.",
  kind: "command",
  input: z.strictObject({
    name: nameField,
    email: emailField,
    roles: rolesField,
    byMail: byMailField,
  }),
  output: z
    .object({
      person: Person,
      invitation: Invitation,
      invitationLink: z.string().meta({ description: "Send this to the person. Shown only once." }),
    })
    .meta({ id: "AddedPerson" }),
  policy: hasRole("admin"),
  refusals: { email_taken: "conflict" },
  examples: [
    {
      summary: "A student",
      input: { name: "Ada Lovelace", email: "ada@school.example", roles: ["student"] },
    },
  ],
  prepare: async ({ input, services }) => ({ byMail: mailsInvitation(input.byMail, services) }),
  async handle(context) {
    const { tx, now, newId, emit } = context;
    const { byMail: _options, ...input } = context.input;
    demandSignInForAdmins(context.actor, input.roles);
    const person = await insertPerson(tx, { id: newId(), ...input, passwordHash: null }, now);
    const invitation = await insertInvitation(tx, { id: newId(), personId: person.id, now });
    if (context.facts.byMail) await mailInvitation(context, invitation);
    emit(personAdded, { personId: person.id });
    return { person, invitation };
  },
  secrets: { invitationLink: ({ output, services }) => invitationLink(output, services) },
});
