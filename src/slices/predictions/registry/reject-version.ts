import { z } from "zod";
import { decidesOnVersions } from "../policy.ts";
import { versionIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { recordDecision, requireVersion } from "./versions.ts";

/** The version stays in the history, with its figures. */
export const rejectVersion = operation({
  name: "predictions.rejectVersion",
  summary: "Ends the shadow run of a version without using it.",
  kind: "command",
  input: z.strictObject({ versionId: versionIdField }),
  output: z.object({}),
  policy: decidesOnVersions,
  refusals: { version_changed: "conflict" },
  async handle(context) {
    const version = await requireVersion(context, context.input.versionId, "shadow");
    await recordDecision(context, version.id, "rejected");
    return {};
  },
});
