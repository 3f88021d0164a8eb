import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { ownTimeZone } from "#base/time-zone.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { languageField } from "#kernel/declare/language-field.ts";
import { anyone } from "#kernel/declare/policy.ts";
import { timeZoneField } from "#kernel/declare/time-zone-field.ts";
import { schoolSetUp } from "../events.ts";
import { hashPassword, requireStrong } from "../passwords/passwords.ts";
import { foldEmail } from "../people/names.ts";
import { insertPerson } from "../people/people.ts";
import { emailField, nameField, newPasswordField, SignedIn, tokenField } from "../schema.ts";
import { signInSecrets } from "../sessions/finish-sign-in.ts";
import { openSession } from "../sessions/sessions.ts";
import { operation } from "../tables.ts";
import { findSchool, schoolId } from "./school.ts";

/** Creates the school and its first admin with the link that the server printed, and signs them in. Works once. */
export const setUpSchool = operation({
  name: "identity.setUpSchool",
  summary: "Sets up the school and its first admin with the one-time link that the server prints.",
  kind: "command",
  input: z.strictObject({
    setUpToken: tokenField.meta({
      description: "The token from the link that the server printed when it started.",
    }),
    schoolName: nameField,
    name: nameField,
    email: emailField,
    password: newPasswordField,
    timeZone: timeZoneField
      .optional()
      .meta({ description: "The school's time zone. Default: the server's." }),
    language: languageField.optional().meta({ description: "The school's language. Default: English." }),
    teaches: z.boolean().optional().meta({ description: "Whether you're an instructor too. Default: no." }),
  }),
  output: SignedIn,
  policy: anyone,
  // Allowed while a restored school is closed. If the backup is older than the setup, there would otherwise be no admin to open
  // the school.
  whileClosed: "open",
  refusals: {
    set_up_token_invalid: "unauthenticated",
    set_up_done: "failed_precondition",
    weak_password: "invalid_input",
  },
  async prepare({ input, services, now, random }) {
    if ((await services.tokens.open("set-up", input.setUpToken, now)) === null)
      throw new Refusal(
        "set_up_token_invalid",
        "This link is no longer valid. Restart the server to get a new one.",
        { kind: "unauthenticated" },
      );
    requireStrong(input.password, foldEmail(input.email));
    return {
      passwordHash: await hashPassword(input.password, random),
      timeZone: input.timeZone ?? ownTimeZone(),
    };
  },
  async handle(context) {
    const { input, tx, facts, now, newId, emit } = context;
    if ((await findSchool(tx)) !== null)
      throw new Refusal("set_up_done", "This school is already set up. Sign in instead.");
    await tx
      .insertInto("school")
      .values({
        id: schoolId,
        name: cleanLine(input.schoolName),
        instructors_create_courses: true,
        allows_assistants: true,
        assistant_hosts: null,
        sign_up: "automatic",
        demo: false,
        time_zone: facts.timeZone,
        language: input.language,
        set_up_at: now,
        version: 1,
        two_step_required_for: "nobody",
      })
      .execute();
    const person = await insertPerson(
      tx,
      {
        id: newId(),
        name: input.name,
        email: input.email,
        roles: input.teaches ? ["admin", "instructor"] : ["admin"],
        passwordHash: facts.passwordHash,
      },
      now,
    );
    const session = await openSession(context, person.id, "full", { lock: undefined });
    emit(schoolSetUp, { personId: person.id });
    return { session, person, secondStep: null };
  },
  secrets: signInSecrets,
});
