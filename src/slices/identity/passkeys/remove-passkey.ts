import { z } from "zod";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import {
  confirmPassword,
  confirmPasswordRefusals,
  currentPasswordField,
} from "../passwords/confirm-password.ts";
import { takeOff } from "../people/take-off.ts";
import { signedInThemselves } from "../policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Removes one of your passkeys. Refuses if it is the last second step of an account that must have one. */
export function removePasskeyWith(coursesTaughtBy: CoursesTaughtBy) {
  return operation({
    name: "identity.removePasskey",
    summary: "Removes a passkey from your account.",
    kind: "command",
    input: z.strictObject({ passkeyId: idField, currentPassword: currentPasswordField }),
    output: z.object({}),
    policy: signedInThemselves,
    refusals: { ...confirmPasswordRefusals, two_step_required: "failed_precondition" },
    prepare: (context) => confirmPassword(context, context.input.currentPassword),
    async handle(context) {
      const { input, tx } = context;
      await takeOff(context, coursesTaughtBy, async (personId) => {
        const removed = await tx
          .deleteFrom("passkeys")
          .where("id", "=", input.passkeyId)
          .where("person_id", "=", personId)
          .returning("id")
          .execute();
        if (removed.length === 0) throw refusalOfDecision(denyNotFound("passkey"));
      });
      return {};
    },
  });
}
