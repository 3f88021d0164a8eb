import { z } from "zod";
import { anyone } from "#kernel/declare/policy.ts";
import { withRoles } from "../people/people.ts";
import { School } from "../schema.ts";
import { operation } from "../tables.ts";
import { branding } from "./branding.ts";
import { findSchool } from "./school.ts";
import { storageLimits } from "./storage-limits.ts";

const demoAccountsMax = 20;

/**
 * Returns what anyone may know about the school, for the sign-in page. For a demo school, this includes the accounts to
 * try.
 */
export const getSchool = operation({
  name: "identity.getSchool",
  summary: "Returns the school's name, whether it's set up, and the accounts of a demo school.",
  kind: "read",
  input: z.strictObject({}),
  output: School,
  policy: anyone,
  whileClosed: "open",
  underView: "open",
  examples: [{ summary: "Before signing in", input: {} }],
  async handle({ db, sendsMail, closedSince }) {
    const school = await findSchool(db);
    if (school === null)
      return {
        name: "",
        isSetUp: false,
        isDemo: false,
        instructorsCreateCourses: false,
        allowsAssistants: false,
        assistantHosts: [],
        twoStepRequiredFor: "nobody" as const,
        demoAccounts: [],
        missingDemoCourses: [],
        version: 0,
        sendsMail,
        timeZone: "UTC",
        language: "en" as const,
        closedSince,
        ...storageLimits(null),
        ...branding(null),
      };
    const demoRows = !school.demo
      ? []
      : await db
          .selectFrom("people")
          .selectAll()
          .where("demo", "=", true)
          .where("active", "=", true)
          .orderBy("id")
          .limit(demoAccountsMax)
          .execute();
    const demoPeople = await withRoles(db, demoRows);
    return {
      name: school.name,
      isSetUp: true,
      isDemo: school.demo,
      instructorsCreateCourses: school.instructors_create_courses,
      allowsAssistants: school.allows_assistants,
      assistantHosts: school.assistant_hosts ?? [],
      twoStepRequiredFor: school.two_step_required_for,
      demoAccounts: demoPeople.map(({ name, email, roles }) => ({ name, email, roles })),
      missingDemoCourses: school.missing_demo_courses ?? [],
      version: school.version,
      sendsMail,
      timeZone: school.time_zone,
      language: school.language ?? "en",
      closedSince,
      ...storageLimits(school),
      ...branding(school),
    };
  },
});
