import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { anyone } from "#kernel/declare/policy.ts";
import type { CoursesTaughtBy } from "../courses-taught.ts";
import { mayOpen } from "../policy.ts";
import { credentialFields, SignedIn } from "../schema.ts";
import { operation } from "../tables.ts";
import { checkCredentials, confirmCredentials, credentialRefusals } from "./credentials.ts";
import { finishSignIn, signInSecrets } from "./finish-sign-in.ts";

/** Opens a session with only a student's rights, or asks for the second step. Refuses accounts that aren't students. */
export function studentLoginWith(coursesTaughtBy: CoursesTaughtBy) {
  return operation({
    name: "identity.studentLogin",
    summary: "Signs in with only a student's rights.",
    kind: "command",
    input: z.strictObject(credentialFields),
    output: SignedIn,
    policy: anyone,
    whileClosed: "open",
    refusals: { ...credentialRefusals, not_a_student: "forbidden" },
    prepare: checkCredentials,
    async handle(context) {
      const person = await confirmCredentials(context.tx, context.facts);
      if (!mayOpen("student", { roles: person.roles, teaches: false }))
        throw new Refusal("not_a_student", "This isn't a student account. Use FacultyLogin, or sign in.", {
          kind: "forbidden",
        });
      const { deviceId, party } = context.facts;
      const proved = { person, scope: "student", by: "password", deviceId, party } as const;
      return finishSignIn(context, proved, coursesTaughtBy);
    },
    secrets: signInSecrets,
  });
}
