import { z } from "zod";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import {
  confirmPassword,
  confirmPasswordRefusals,
  currentPasswordField,
} from "../passwords/confirm-password.ts";
import { takeOff } from "../people/take-off.ts";
import { signedInThemselves } from "../policy.ts";
import { operation } from "../tables.ts";

/**
 * Removes the authenticator app from your account, so its codes stop working. Refuses if it is the last second step of
 * an account that must have one.
 */
export function removeTotpWith(coursesTaughtBy: CoursesTaughtBy) {
  return operation({
    name: "identity.removeTotp",
    summary: "Removes the authenticator app from your account.",
    kind: "command",
    input: z.strictObject({ currentPassword: currentPasswordField }),
    output: z.object({}),
    policy: signedInThemselves,
    refusals: { ...confirmPasswordRefusals, two_step_required: "failed_precondition" },
    prepare: (context) => confirmPassword(context, context.input.currentPassword),
    async handle(context) {
      await takeOff(context, coursesTaughtBy, (personId) =>
        context.tx.deleteFrom("totp_enrollments").where("person_id", "=", personId).execute(),
      );
      return {};
    },
  });
}
