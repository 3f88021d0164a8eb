import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { languageField } from "#kernel/declare/language-field.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { timeZoneField } from "#kernel/declare/time-zone-field.ts";
import { demandSignIn } from "../access-tokens/admins-by-token.ts";
import { schoolUpdated } from "../events.ts";
import { hostOf } from "../oauth/assistants/clients.ts";
import { nameField, StorageLimits, twoStepRequirementField } from "../schema.ts";
import { operation } from "../tables.ts";
import { Branding } from "./branding.ts";
import { findSchool, schoolId } from "./school.ts";
import { storageLimits } from "./storage-limits.ts";

/** Changes the given settings. Refuses if someone else has changed them in the meantime. */
export const updateSchool = operation({
  name: "identity.updateSchool",
  summary: "Changes the school's name and settings.",
  kind: "command",
  input: z.strictObject({
    version: z.int().meta({ description: "The version that `getSchool` returned." }),
    name: nameField.optional(),
    instructorsCreateCourses: z.boolean().optional(),
    allowsAssistants: z.boolean().optional(),
    assistantHosts: z.string().max(2_000).optional().meta({
      description:
        "The only hosts that AI assistants can have, separated by commas or spaces. Empty for any.",
    }),
    timeZone: timeZoneField.optional(),
    language: languageField.optional(),
    twoStepRequiredFor: twoStepRequirementField.optional(),
    ...StorageLimits.partial().shape,
    ...Branding.partial().shape,
  }),
  output: z.object({
    name: z.string(),
    instructorsCreateCourses: z.boolean(),
    allowsAssistants: z.boolean(),
    assistantHosts: z.array(z.string()),
    version: z.int(),
    timeZone: z.string(),
    language: languageField,
    twoStepRequiredFor: twoStepRequirementField,
    ...StorageLimits.shape,
  }),
  policy: hasRole("admin"),
  refusals: { not_set_up: "failed_precondition", version_conflict: "conflict" },
  examples: [
    {
      summary: "Allow only admins to create courses",
      input: { version: 1, instructorsCreateCourses: false },
    },
  ],
  async handle({ input, tx, emit, actor }) {
    const school = await findSchool(tx);
    if (school === null) throw new Refusal("not_set_up", "This school isn't set up yet.");
    if (school.version !== input.version)
      throw new Refusal(
        "version_conflict",
        "Someone else changed the settings in the meantime. Reload to see the changes.",
        {
          kind: "conflict",
        },
      );
    const name = input.name === undefined ? school.name : cleanLine(input.name);
    const instructorsCreateCourses = input.instructorsCreateCourses ?? school.instructors_create_courses;
    const timeZone = input.timeZone ?? school.time_zone;
    const twoStepRequiredFor = input.twoStepRequiredFor ?? school.two_step_required_for;
    if (twoStepRequiredFor !== school.two_step_required_for)
      demandSignIn(actor, "An access token can't change who needs two-step sign-in.");
    const version = school.version + 1;
    const saved = await tx
      .updateTable("school")
      .set({
        name,
        instructors_create_courses: instructorsCreateCourses,
        allows_assistants: input.allowsAssistants,
        ...(input.assistantHosts !== undefined && { assistant_hosts: hostsIn(input.assistantHosts) }),
        time_zone: timeZone,
        two_step_required_for: twoStepRequiredFor,
        question_bytes_max: input.questionBytesMax,
        tutor_bytes_max: input.tutorBytesMax,
        attempt_bytes_max: input.attemptBytesMax,
        color: input.color,
        logo: input.logo,
        language: input.language,
        version,
      })
      .where("id", "=", schoolId)
      .returningAll()
      .executeTakeFirstOrThrow();
    emit(schoolUpdated, {});
    const language = saved.language ?? "en";
    return {
      name,
      instructorsCreateCourses,
      allowsAssistants: saved.allows_assistants,
      assistantHosts: saved.assistant_hosts ?? [],
      version,
      timeZone,
      language,
      twoStepRequiredFor,
      ...storageLimits(saved),
    };
  },
});

function hostsIn(text: string): string[] {
  const hosts = (text.match(/[^\s,]+/g) ?? []).map((host) => {
    if (/[/*@?#\\]/.test(host) || !URL.canParse(`https://${host}`))
      throw invalidField("assistantHosts", "Enter only host names, such as assistant.example.com.");
    return hostOf(`https://${host}`);
  });
  return [...new Set(hosts)];
}
