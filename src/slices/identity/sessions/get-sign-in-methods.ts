import { z } from "zod";
import { present } from "#base/assert.ts";
import { personOf } from "#kernel/declare/policy.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { findPerson } from "../people/people.ts";
import { signedInPerson } from "../policy.ts";
import { operation } from "../tables.ts";
import { loadTrust } from "../trust/trusted-credentials.ts";
import { isTwoStep, secondStepsOf } from "../two-step/two-step.ts";
import { mustHave } from "./finish-sign-in.ts";

const instant = z.int().nonnegative();

export const Passkey = z
  .object({
    id: z.string(),
    name: z.string(),
    isSynced: z.boolean().meta({ description: "Whether the passkey is synced to your other devices." }),
    madeAt: instant,
    usedAt: instant.nullable(),
  })
  .meta({ id: "Passkey" });

/** Returns your second steps: app, passkeys and remaining recovery codes. */
export function getSignInMethodsWith(coursesTaughtBy: CoursesTaughtBy) {
  return operation({
    name: "identity.getSignInMethods",
    summary:
      "Returns how you sign in: two-step sign-in, authenticator app, passkeys, and the number of recovery codes left.",
    kind: "read",
    input: z.strictObject({}),
    output: z
      .object({
        isTwoStep: z.boolean().meta({ description: "Whether you need more than your password to sign in." }),
        isRequired: z
          .boolean()
          .meta({ description: "Whether the school requires two-step sign-in for your account." }),
        totpSince: instant
          .nullable()
          .meta({ description: "When you set up the authenticator app. Null without one." }),
        recoveryCodesLeft: z.int(),
        passkeys: z.array(Passkey),
        requiresOwnSignIn: z.boolean().meta({ description: "See `requireOwnSignIn`." }),
      })
      .meta({ id: "SignInMethods" }),
    policy: signedInPerson,
    underView: "closed",
    examples: [{ summary: "How I sign in", input: {} }],
    async handle({ actor, db }) {
      const { personId } = personOf(actor);
      const person = present(await findPerson(db, personId), "the actor has a row");
      const steps = await secondStepsOf(db, personId);
      const passkeys = await db
        .selectFrom("passkeys")
        .selectAll()
        .where("person_id", "=", personId)
        .orderBy("id")
        .execute();
      return {
        isTwoStep: isTwoStep(steps),
        isRequired: await mustHave(db, person, coursesTaughtBy),
        totpSince: steps.totp?.since ?? null,
        recoveryCodesLeft: steps.recoveryCodesLeft,
        requiresOwnSignIn: (await loadTrust(db, personId)).row.requires_own_sign_in,
        passkeys: passkeys.map((row) => ({
          id: row.id,
          name: row.name,
          isSynced: row.synced,
          madeAt: row.made_at,
          usedAt: row.used_at,
        })),
      };
    },
  });
}
