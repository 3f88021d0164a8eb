import { z } from "zod";
import { present } from "#base/assert.ts";
import { anyone } from "#kernel/declare/policy.ts";
import { findPerson } from "../people/people.ts";
import { tokenField } from "../schema.ts";
import { findSchool } from "../school/school.ts";
import { challengeIdOf, challengeRefusals, openChallenge } from "../sessions/challenges.ts";
import { requireNoInstructorReset } from "../sign-up/instructor-resets.ts";
import { operation } from "../tables.ts";
import { insertTotpEnrollment, TotpEnrollment, totpSecrets } from "./totp-enrollments.ts";
import { isTwoStep, secondStepsOf, twoStepIsOn } from "./two-step.ts";

/**
 * Sets up an authenticator app while signing in, if the school requires a second step. Returns the secret for the app.
 * Its first correct code turns on two-step sign-in and completes the sign-in (`completeSignIn`).
 */
export const beginRequiredTotp = operation({
  name: "identity.beginRequiredTotp",
  summary: "Starts setting up an authenticator app during sign-in, when the school requires it.",
  kind: "command",
  input: z.strictObject({
    challengeToken: tokenField.meta({ description: "The challenge returned when you started signing in." }),
  }),
  output: TotpEnrollment,
  policy: anyone,
  whileClosed: "open",
  refusals: { ...challengeRefusals, two_step_is_on: "failed_precondition" },
  async prepare({ input, services, now, read }) {
    const challengeId = await challengeIdOf(services.tokens, input.challengeToken, now);
    const { person_id } = await read((db) => openChallenge(db, challengeId, now));
    return { challengeId, personId: present(person_id, "a sealed challenge of a second step is someone's") };
  },
  async handle(context) {
    const { tx, facts, now } = context;
    await openChallenge(tx, facts.challengeId, now);
    await requireNoInstructorReset(tx, facts.personId);
    // Someone who has a second step must use it, and can't replace it here.
    if (isTwoStep(await secondStepsOf(tx, facts.personId))) throw twoStepIsOn();
    const person = present(await findPerson(tx, facts.personId), "a challenge is a person's");
    const school = present(await findSchool(tx), "people sign in to a school that is set up");
    const enrollment = await insertTotpEnrollment(context, person, school.name);
    await tx
      .updateTable("sign_in_challenges")
      .set({ enrollment_id: enrollment.enrollmentId })
      .where("id", "=", facts.challengeId)
      .execute();
    return enrollment;
  },
  secrets: totpSecrets,
});
