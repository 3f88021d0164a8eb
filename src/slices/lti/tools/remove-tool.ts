import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { withActivities } from "#slices/activities/api.ts";
import { idField } from "#slices/courses/api.ts";
import { managesRegistrations } from "../registrations.ts";
import { operation } from "../tables.ts";

export const removeTool = operation({
  name: "lti.removeTool",
  summary: "Removes an LTI tool that no course uses.",
  kind: "command",
  input: z.strictObject({ toolId: idField("the tool") }),
  output: z.object({}),
  policy: managesRegistrations,
  refusals: { tool_in_use: "failed_precondition" },
  async handle({ input: { toolId }, tx }) {
    const rows = await gather(["lti_links", "lti_line_items"] as const, (table) =>
      tx.selectFrom(table).select("id").where("tool_id", "=", toolId).execute(),
    );
    const used = await gather([...batchesOf(rows, 1_000)], (some) => withActivities(tx, some));
    if (used.length > 0)
      throw new Refusal(
        "tool_in_use",
        "Courses use this tool. Turn it off instead, so that they keep their grades.",
      );
    await tx.deleteFrom("lti_tools").where("id", "=", toolId).execute();
    return {};
  },
});
