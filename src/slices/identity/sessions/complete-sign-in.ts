import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { anyone } from "#kernel/declare/policy.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { refuseIfProviderRequired, requiredProviderRefusals } from "../external/required-provider.ts";
import { PasskeyAnswer } from "../passkeys/passkeys.ts";
import { passkeyRefusals } from "../passkeys/relying-party.ts";
import { passwordVersionOf } from "../passwords/set-password.ts";
import { findPerson } from "../people/people.ts";
import { mayOpen } from "../policy.ts";
import { SignedIn, TaughtCourse, tokenField } from "../schema.ts";
import { operation } from "../tables.ts";
import { credentialOf, isRequiredPasskey, lockFor } from "../trust/trusted-credentials.ts";
import { keepRecoveryCodes, newRecoveryCodes, recoveryCodes } from "../two-step/recovery-codes.ts";
import { checkSecondStep, codeRefusals, spendProof } from "../two-step/second-step-proof.ts";
import { enrollmentRefusals } from "../two-step/totp-enrollments.ts";
import { challengeIdOf, challengeRefusals, spendChallenge } from "./challenges.ts";
import { notFaculty } from "./faculty-login.ts";
import { signInSecrets } from "./finish-sign-in.ts";
import { openSession } from "./sessions.ts";

const codeLengthMax = 40;

/** Completes a sign-in with a code from the app, a recovery code or a passkey, and opens the session. */
export function completeSignInWith(coursesTaughtBy: CoursesTaughtBy) {
  return operation({
    name: "identity.completeSignIn",
    summary: "Completes sign-in with a code from your authenticator app, a recovery code, or a passkey.",
    kind: "command",
    input: z.strictObject({
      challengeToken: tokenField.meta({ description: "The challenge returned when you started signing in." }),
      code: z.string().trim().min(1).max(codeLengthMax).optional().meta({
        description:
          "Six digits from your authenticator app, or a recovery code. Send either this or a passkey's response.",
      }),
      passkey: PasskeyAnswer.optional(),
    }),
    output: SignedIn.extend({
      courses: z.array(TaughtCourse).meta({ description: "The courses you teach, after FacultyLogin." }),
      recoverySetId: z.string().nullable().meta({ description: "Set if this turned on two-step sign-in." }),
      recoveryCodes: z.array(z.string()).nullable().meta({
        description: "Ten new recovery codes, if this turned on two-step sign-in. Shown only once.",
      }),
    }).meta({ id: "CompletedSignIn" }),
    policy: anyone,
    whileClosed: "open",
    refusals: {
      ...challengeRefusals,
      ...codeRefusals,
      ...passkeyRefusals,
      ...enrollmentRefusals,
      ...requiredProviderRefusals,
      two_step_is_on: "failed_precondition",
      not_faculty: "forbidden",
      rate_limited: "rate_limited",
    },
    async prepare(context) {
      const { input, services, now, random } = context;
      const challengeId = await challengeIdOf(services.tokens, input.challengeToken, now);
      const { challenge, proof } = await checkSecondStep(context, challengeId);
      const codes = proof.kind === "enrollment" ? newRecoveryCodes(services.tokens, random) : null;
      return { challenge, proof, codes };
    },
    async handle(context) {
      const { tx, facts, now } = context;
      const { challenge, proof, codes } = facts;
      await spendChallenge(tx, challenge.id);
      await spendProof(tx, proof, now);
      const person = present(await findPerson(tx, proof.personId), "the person with this proof has a row");
      // A password change cancels a pending sign-in, because the owner may have changed it to lock out the person who is signing in here.
      const isOutdated =
        challenge.password_version !== null &&
        challenge.password_version !== (await passwordVersionOf(tx, person.id));
      if (!person.active || isOutdated)
        throw new Refusal(
          "challenge_ended",
          "Your account was changed while you were signing in. Start again.",
          {
            kind: "unauthenticated",
          },
        );
      if (challenge.purpose === "passkey_sign_in") await refuseIfProviderRequired(context, person);
      const scope = challenge.scope ?? "full";
      const courses = scope === "faculty" ? await coursesTaughtBy(tx, person.id) : [];
      if (scope === "faculty" && !mayOpen("faculty", { roles: person.roles, teaches: courses.length > 0 }))
        throw notFaculty();
      if (codes !== null) await keepRecoveryCodes(tx, person.id, codes);
      const by = proof.kind === "enrollment" ? "totp" : proof.kind;
      const isAlone = proof.kind === "passkey" && challenge.purpose === "passkey_sign_in";
      const lock = isAlone
        ? await lockFor(tx, person.id, credentialOf.passkey(proof.passkeyId))
        : challenge.untrusted_credential;
      const isOwner = proof.kind === "passkey" && (await isRequiredPasskey(tx, person.id, proof.passkeyId));
      const session = await openSession(context, person.id, scope, {
        by,
        lock: isOwner ? null : lock,
        deviceId: challenge.device_id,
      });
      return { session, person, secondStep: null, courses: [...courses], recoverySetId: codes?.id ?? null };
    },
    secrets: {
      ...signInSecrets,
      recoveryCodes: async ({ output, services }) =>
        output.recoverySetId === null ? null : recoveryCodes(services.tokens, output.recoverySetId),
    },
  });
}
