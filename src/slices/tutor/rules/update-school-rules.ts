import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { changedBy, nextVersion, requireVersion, versionField } from "#slices/courses/api.ts";
import { defaultSwitches } from "../pipeline/stage-names.ts";
import { operation } from "../tables.ts";
import { SchoolRules, stagesField } from "./schema.ts";
import { schoolRow, schoolRulesOf, withChanges } from "./stored-rules.ts";

/** Changes the fields that are given. Turning names off hides them for good, even if they are turned on again. */
export const updateSchoolRules = operation({
  name: "tutor.updateSchoolRules",
  summary: "Changes the school's rules for the tutor.",
  kind: "command",
  input: z.strictObject({
    ...SchoolRules.partial().shape,
    stages: stagesField,
    version: versionField("the rules"),
  }),
  output: SchoolRules,
  policy: hasRole("admin"),
  refusals: { stale_version: "conflict" },
  async handle({ input, actor, tx, now }) {
    const before = await schoolRow(tx);
    await requireVersion(tx, "the tutor's rules", before, input.version);
    const showsNames = input.showsNames ?? before.names_shown_at !== null;
    const changes = {
      enabled: input.enabled ?? before.enabled,
      stages: withChanges(before.stages, input.stages ?? [], defaultSwitches),
      courses_choose_stages: input.coursesChooseStages ?? before.courses_choose_stages,
      names_shown_at: showsNames ? (before.names_shown_at ?? now) : null,
      support_contact: input.supportContact?.trim() ?? before.support_contact,
      ...nextVersion(before, changedBy(actor), now),
    };
    const row = { ...before, ...changes };
    await tx
      .insertInto("tutor_school_rules")
      .values(row)
      .onConflict((conflict) => conflict.column("id").doUpdateSet(changes))
      .execute();
    return schoolRulesOf(row);
  },
});
