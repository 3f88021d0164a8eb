import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { hasPassword } from "../people/people.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { identitiesOf } from "./external-identities.ts";
import { managesLinks } from "./link-policy.ts";

/** Lists the accounts elsewhere that you, or for admins anyone, can sign in with. */
export const listExternalIdentities = operation({
  name: "identity.listExternalIdentities",
  summary: "Lists the linked accounts that you can sign in with. Admins can list anyone's.",
  kind: "read",
  input: z.strictObject({ personId: idField.optional().meta({ description: "Default: you." }) }),
  output: z
    .object({
      items: z.array(
        z
          .object({
            id: z.string(),
            label: z.string().meta({ description: "The name of the provider." }),
            issuer: z.string(),
            linkedAt: z.int(),
            usedAt: z.int().nullable(),
          })
          .meta({ id: "ExternalIdentity" }),
      ),
      hasPassword: z.boolean().meta({ description: "False if the person only signs in elsewhere." }),
    })
    .meta({ id: "ExternalIdentities" }),
  policy: managesLinks,
  underView: "closed",
  examples: [{ summary: "My linked accounts", input: {} }],
  async handle({ input, actor, db }) {
    const personId = input.personId ?? personOf(actor).personId;
    const rows = await identitiesOf(db, personId);
    return {
      items: rows.map(({ id, label, issuer, linked_at: linkedAt, used_at: usedAt }) => ({
        id,
        label,
        issuer,
        linkedAt,
        usedAt,
      })),
      hasPassword: await hasPassword(db, personId),
    };
  },
});
