import { z } from "zod";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { changedBy, idField, nextVersion, requireVersion, versionField } from "#slices/courses/api.ts";
import { managesRegistrations, registrationRefusals } from "../registrations.ts";
import { Tool, toolFields } from "../schema.ts";
import { operation } from "../tables.ts";
import { findTool, insertTool, toolColumns, toolOfRow } from "./tools.ts";

/** Changes apply immediately, also to access tokens that the tool already has. */
export const saveTool = operation({
  name: "lti.saveTool",
  summary: "Registers an LTI tool by hand, or replaces the settings of one.",
  kind: "command",
  input: z.strictObject({
    toolId: idField("the tool to change").optional(),
    version: versionField("the tool").optional(),
    ...toolFields,
  }),
  output: Tool,
  policy: managesRegistrations,
  refusals: { ...registrationRefusals, stale_version: "conflict" },
  async handle(context) {
    const { input, actor, tx, now } = context;
    if (input.toolId === undefined) return toolOfRow(await insertTool(context, input, changedBy(actor)));
    const row = await findTool(tx, input.toolId);
    if (row === undefined) throw refusalOfDecision(denyNotFound("tool"));
    await requireVersion(tx, "the tool", row, input.version ?? row.version);
    const changes = { ...toolColumns(input), ...nextVersion(row, changedBy(actor), now) };
    await tx.updateTable("lti_tools").set(changes).where("id", "=", row.id).execute();
    return toolOfRow({ ...row, ...changes });
  },
});
