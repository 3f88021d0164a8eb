import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, isPerson, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { externalIdentityUnlinked } from "../events.ts";
import { hasPassword } from "../people/people.ts";
import { idField } from "../schema.ts";
import { revokeSessionsOf } from "../sessions/sessions.ts";
import { operation } from "../tables.ts";
import { identitiesOf } from "./external-identities.ts";
import { managesLinks } from "./link-policy.ts";

/** Removes a link and ends the person's other sessions, because someone else may have used it. */
export const unlinkExternalIdentity = operation({
  name: "identity.unlinkExternalIdentity",
  summary:
    "Unlinks an account that you sign in with, and signs you out elsewhere. Admins can unlink anyone's.",
  kind: "command",
  input: z.strictObject({
    externalIdentityId: idField,
    personId: idField.optional().meta({ description: "Default: you." }),
  }),
  output: z.object({}),
  policy: managesLinks,
  refusals: { only_way_in: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, emit } = context;
    const { externalIdentityId } = input;
    const personId = input.personId ?? personOf(actor).personId;
    const rows = await identitiesOf(tx, personId);
    if (!rows.some(({ id }) => id === externalIdentityId))
      throw refusalOfDecision(denyNotFound("linked account"));
    if (isPerson(actor, personId) && rows.length === 1 && !(await hasPassword(tx, personId)))
      throw new Refusal("only_way_in", "This is your only way to sign in. Set a password first.");
    await tx.deleteFrom("external_identities").where("id", "=", externalIdentityId).execute();
    await revokeSessionsOf(context, personId, personOf(actor).sessionId);
    emit(externalIdentityUnlinked, { externalIdentityId, personId });
    return {};
  },
});
