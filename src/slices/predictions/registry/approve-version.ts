import { z } from "zod";
import { decidesOnVersions } from "../policy.ts";
import { versionIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { activate, requireModel, requireVersion } from "./versions.ts";

/** The version that was in use is kept for `rollBackModel`. */
export const approveVersion = operation({
  name: "predictions.approveVersion",
  summary: "Starts using the version of a model that runs in shadow.",
  kind: "command",
  input: z.strictObject({ versionId: versionIdField }),
  output: z.object({}),
  policy: decidesOnVersions,
  refusals: { version_changed: "conflict", incompatible_version: "failed_precondition" },
  async handle(context) {
    const version = await requireVersion(context, context.input.versionId, "shadow");
    await activate(context, requireModel(context.slices, version.model), version);
    return {};
  },
});
