import { z } from "zod";
import { present } from "#base/assert.ts";
import { anyone } from "#kernel/declare/policy.ts";
import { tokenField } from "../schema.ts";
import { findSchool } from "../school/school.ts";
import { operation } from "../tables.ts";
import { invitationRefusals, openInvitation, usableInvitation } from "./invitations.ts";

/**
 * Opens an invitation without using it: who it is for, and to which school. It is a command although it changes
 * nothing, for two reasons: the input of a read is part of its address, where logs would store the token, and only
 * `prepare` can open a seal.
 */
export const getInvitation = operation({
  name: "identity.getInvitation",
  summary: "Returns who an invitation is for, before it's accepted.",
  kind: "command",
  input: z.strictObject({
    invitationToken: tokenField.meta({ description: "The invitation's token, or the whole link." }),
  }),
  output: z
    .object({ schoolName: z.string(), name: z.string(), email: z.string(), expiresAt: z.int() })
    .meta({ id: "OpenedInvitation" }),
  policy: anyone,
  refusals: invitationRefusals,
  async prepare({ input, services, now }) {
    return { invitationId: await openInvitation(services.tokens, input.invitationToken, now) };
  },
  async handle({ tx, facts, now }) {
    const { name, email, expiresAt } = await usableInvitation(tx, facts.invitationId, now);
    const school = present(await findSchool(tx), "only a school that is set up invites");
    return { schoolName: school.name, name, email, expiresAt };
  },
});
