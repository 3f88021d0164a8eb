import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { SchoolRules } from "./schema.ts";
import { schoolRow, schoolRulesOf } from "./stored-rules.ts";

/** Returns the defaults until an admin changes something. */
export const getSchoolRules = operation({
  name: "tutor.getSchoolRules",
  summary: "Returns the school's rules for the tutor.",
  kind: "read",
  input: z.strictObject({}),
  output: SchoolRules,
  policy: hasRole("admin"),
  handle: async ({ db }) => schoolRulesOf(await schoolRow(db)),
});
