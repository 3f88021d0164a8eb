import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { twoStepTurnedOn } from "../events.ts";
import { asked } from "../passkeys/passkeys.ts";
import { signedInThemselves } from "../policy.ts";
import { idField, RecoveryCodes } from "../schema.ts";
import { beginSecondStep } from "../sessions/guessing.ts";
import { operation } from "../tables.ts";
import { keepRecoveryCodes, newRecoveryCodes, recoveryCodes } from "./recovery-codes.ts";
import { noteSecondStep } from "./second-step-due.ts";
import { requireTotp } from "./second-step-proof.ts";
import { confirmTotpEnrollment, enrollmentEnded, enrollmentRefusals } from "./totp-enrollments.ts";

/**
 * Turns on codes from an authenticator app with its first code. From now on, signing in takes one. Returns ten new
 * recovery codes.
 */
export const confirmTotp = operation({
  name: "identity.confirmTotp",
  summary:
    "Turns on two-step sign-in with the first code from your authenticator app, and returns recovery codes.",
  kind: "command",
  input: z.strictObject({
    enrollmentId: idField,
    code: z.string().trim().min(1).max(20).meta({ description: "The six digits that the app shows now." }),
  }),
  output: RecoveryCodes,
  policy: signedInThemselves,
  refusals: { ...enrollmentRefusals, wrong_code: "failed_precondition", rate_limited: "rate_limited" },
  async prepare(context) {
    const { input, actor, read, services, now, random } = context;
    const { personId, sessionId } = personOf(actor);
    const open = await read((db) =>
      db
        .selectFrom("totp_enrollments")
        .select("id")
        .where("id", "=", input.enrollmentId)
        .where("person_id", "=", personId)
        .where("confirmed_at", "is", null)
        .executeTakeFirst(),
    );
    if (open === undefined) throw enrollmentEnded();
    const attempt = { account: personId, place: "enroll", deviceId: sessionId, placeIsKnown: true };
    const succeeded = beginSecondStep(services.limiter, attempt, now);
    const app = { enrollmentId: input.enrollmentId, lastStep: 0 };
    // A wrong code here is only a typo by someone who is signed in, so the refusal must not sign them out.
    const step = await asked(async () => requireTotp(context, app, input.code));
    succeeded();
    return { step, codes: newRecoveryCodes(services.tokens, random) };
  },
  async handle({ input, actor, tx, facts, now, emit }) {
    const { personId, sessionId } = personOf(actor);
    await confirmTotpEnrollment(tx, { enrollmentId: input.enrollmentId, personId, step: facts.step }, now);
    await keepRecoveryCodes(tx, personId, facts.codes);
    await noteSecondStep(tx, sessionId, "totp");
    emit(twoStepTurnedOn, { personId });
    return { recoverySetId: facts.codes.id };
  },
  secrets: {
    recoveryCodes: async ({ output, services }) => recoveryCodes(services.tokens, output.recoverySetId),
  },
});
