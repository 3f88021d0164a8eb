import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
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
    const links = tx.selectFrom("lti_links").select("id").where("tool_id", "=", toolId);
    const columns = tx
      .selectFrom("lti_line_items")
      .select("id")
      .where("tool_id", "=", toolId)
      .where("link_id", "is", null);
    const isUsed =
      (await links.where("removed_at", "is", null).limit(1).executeTakeFirst()) ??
      (await columns.where("removed_at", "is", null).limit(1).executeTakeFirst());
    if (isUsed)
      throw new Refusal(
        "tool_in_use",
        "Courses use this tool. Turn it off instead, so that they keep their grades.",
      );
    await tx.deleteFrom("lti_tools").where("id", "=", toolId).execute();
    return {};
  },
});
