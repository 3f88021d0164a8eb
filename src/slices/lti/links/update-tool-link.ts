import { z } from "zod";
import { present } from "#base/assert.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { gradesOfActivity, moveToTrash, restoreFromTrash, withActivities } from "#slices/activities/api.ts";
import { courseRow, idField, onlyStaff, versionField } from "#slices/courses/api.ts";
import { titleLengthMax } from "../schema.ts";
import type { LtiTables } from "../tables.ts";
import { operation } from "../tables.ts";
import { linkRows, requireTool } from "./links.ts";

/** A removed link keeps its grades, out of the gradebook, so that it can be restored. */
export const updateToolLink = operation({
  name: "lti.updateToolLink",
  summary: "Renames, publishes, removes or restores a link to a tool.",
  kind: "command",
  input: z.strictObject({
    linkId: idField("the link"),
    version: versionField("the link").optional(),
    title: lineField(titleLengthMax, "What students see.").optional(),
    isPublished: z.boolean().optional(),
    isRemoved: z.boolean().optional(),
  }),
  output: z.object({ version: z.int() }),
  policy: courseRow<LtiTables>()({ table: "lti_links", noun: "tool link", idField: "linkId" }).policy(
    "teaches the link's course",
    onlyStaff,
  ),
  refusals: { stale_version: "conflict", tool_removed: "failed_precondition" },
  changesGrades: gradesOfActivity,
  async handle(context) {
    const { input, tx } = context;
    const row = present(
      (await withActivities(tx, [context.found.row], { inTrash: true }))[0],
      "a link has its activity",
    );
    await linkRows.requireVersion(tx, row, input.version ?? row.version);
    const isPublished = input.isPublished ?? row.published;
    const isRemoved = input.isRemoved ?? row.deleted_at !== null;
    if (!isRemoved) await requireTool(tx, row.id);
    const { version } = await linkRows.update(context, row, {
      title: input.title ?? row.title,
      published: isPublished,
    });
    if (isRemoved && row.deleted_at === null) await moveToTrash(context, row);
    if (!isRemoved && row.deleted_at !== null) await restoreFromTrash(tx, row, context.now);
    return { version };
  },
});
