import { z } from "zod";
import { isLocked, privateDataLocked } from "#kernel/access/view.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import {
  confirmPassword,
  confirmPasswordRefusals,
  currentPasswordField,
} from "../passwords/confirm-password.ts";
import { signedInThemselves } from "../policy.ts";
import { operation } from "../tables.ts";
import { endOtherAccess } from "./end-other-access.ts";
import { credentialOf, includes, loadTrust } from "./trusted-credentials.ts";

/** Turning it on ends all other sessions and tokens, because a provider may have opened them. */
export const requireOwnSignIn = operation({
  name: "identity.requireOwnSignIn",
  summary: "Sets whether only your own password or passkey opens your private data.",
  kind: "command",
  input: z.strictObject({ isRequired: z.boolean(), currentPassword: currentPasswordField }),
  output: z.object({}),
  policy: signedInThemselves,
  refusals: { ...confirmPasswordRefusals, no_own_sign_in: "failed_precondition" },
  prepare: (context) => confirmPassword(context, context.input.currentPassword),
  async handle(context) {
    const { tx, actor, input, facts } = context;
    if (isLocked(actor)) throw refusalOfDecision(privateDataLocked);
    const { personId, sessionId } = personOf(actor);
    if (input.isRequired) {
      const { trusted } = await loadTrust(tx, personId);
      const passkeys = await tx
        .selectFrom("passkeys")
        .select("id")
        .where("person_id", "=", personId)
        .execute();
      const own = [
        credentialOf.password(facts.passwordVersion),
        ...passkeys.map(({ id }) => credentialOf.passkey(id)),
      ];
      if (!own.some((each) => includes(trusted, each)))
        throw new Refusal("no_own_sign_in", "First choose a new password or add a passkey.");
      await endOtherAccess(context, personId, sessionId);
    }
    await tx
      .updateTable("people")
      .set({ requires_own_sign_in: input.isRequired })
      .where("id", "=", personId)
      .execute();
    return {};
  },
});
