import { z } from "zod";
import { managesModels } from "../policy.ts";
import { ModelRules, ruleFields } from "../schema.ts";
import { operation } from "../tables.ts";
import { rulesOf } from "./rules.ts";

/** Fields that are left out stay as they are, so two admins don't undo each other's changes. */
export const updateRules = operation({
  name: "language-models.updateRules",
  summary: "Changes which models the school allows, and its limits and budgets.",
  kind: "command",
  input: z.strictObject(ruleFields).partial(),
  output: ModelRules,
  policy: managesModels,
  examples: [{ summary: "Nothing leaves the school", input: { consent: "school" } }],
  async handle({ tx, input }) {
    const setsLimit = input.courseBudget !== undefined || input.schoolBudget !== undefined;
    const rules = ModelRules.parse({
      ...(await rulesOf(tx)),
      ...(setsLimit && { addsStudentBudgets: false }),
      ...(input.courseBudget !== undefined && { sharesSchoolBudget: false }),
      ...input,
    });
    await tx
      .insertInto("language_model_rules")
      .values({ id: "school", rules })
      .onConflict((conflict) => conflict.column("id").doUpdateSet({ rules }))
      .execute();
    return rules;
  },
});
