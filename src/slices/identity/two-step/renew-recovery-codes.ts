import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  confirmPassword,
  confirmPasswordRefusals,
  currentPasswordField,
} from "../passwords/confirm-password.ts";
import { signedInThemselves } from "../policy.ts";
import { RecoveryCodes } from "../schema.ts";
import { operation } from "../tables.ts";
import { keepRecoveryCodes, newRecoveryCodes, recoveryCodes } from "./recovery-codes.ts";
import { isTwoStep, secondStepsOf } from "./two-step.ts";

/** Returns ten new recovery codes. The old ones stop working. */
export const renewRecoveryCodes = operation({
  name: "identity.renewRecoveryCodes",
  summary: "Creates ten new recovery codes. The old ones stop working.",
  kind: "command",
  input: z.strictObject({ currentPassword: currentPasswordField }),
  output: RecoveryCodes,
  policy: signedInThemselves,
  refusals: { ...confirmPasswordRefusals, two_step_is_off: "failed_precondition" },
  async prepare(context) {
    await confirmPassword(context, context.input.currentPassword);
    return newRecoveryCodes(context.services.tokens, context.random);
  },
  async handle({ actor, tx, facts }) {
    const { personId } = personOf(actor);
    if (!isTwoStep(await secondStepsOf(tx, personId)))
      throw new Refusal(
        "two_step_is_off",
        "Two-step sign-in is off. Set up an authenticator app or a passkey first.",
      );
    await keepRecoveryCodes(tx, personId, facts);
    return { recoverySetId: facts.id };
  },
  secrets: {
    recoveryCodes: async ({ output, services }) => recoveryCodes(services.tokens, output.recoverySetId),
  },
});
