import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { decidesOnVersions } from "../policy.ts";
import { modelField, versionIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { queueCheck } from "../training/check-job.ts";
import { activate, requireModel, requireVersion } from "./versions.ts";

/** Only versions that were once approved can come back. */
export const rollBackModel = operation({
  name: "predictions.rollBackModel",
  summary: "Goes back to a version of a model that was used before, or to the one that comes with Lyceum.",
  kind: "command",
  input: z.strictObject({
    model: modelField,
    versionId: versionIdField
      .optional()
      .meta({ description: "Leave out for the version that comes with Lyceum." }),
  }),
  output: z.object({}),
  policy: decidesOnVersions,
  refusals: { version_changed: "conflict", incompatible_version: "failed_precondition" },
  async handle(context) {
    const { input, slices } = context;
    const model = requireModel(slices, input.model);
    const version =
      input.versionId === undefined ? null : await requireVersion(context, input.versionId, "retired");
    if (version !== null && version.model !== model.name)
      throw new Refusal("not_found", "This model has no such version.");
    await activate(context, model, version);
    // Check the restored version again, because its quality figures date from when it was last in use.
    await queueCheck(context, model.name, { isRequested: false });
    return {};
  },
});
