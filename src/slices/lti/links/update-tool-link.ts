import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField, onlyStaff, versionField } from "#slices/courses/api.ts";
import { linkRemoved, linkSaved } from "../events.ts";
import { titleLengthMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { findTool } from "../tools/tools.ts";
import { linkRows } from "./links.ts";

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
  policy: linkRows.policy("teaches the link's course", onlyStaff),
  refusals: { stale_version: "conflict", tool_removed: "failed_precondition" },
  async handle(context) {
    const { input, tx, now, emit } = context;
    const { row } = context.found;
    await linkRows.requireVersion(tx, row, input.version ?? row.version);
    const isPublished = input.isPublished ?? row.published;
    const isRemoved = input.isRemoved ?? row.removed_at !== null;
    if (!isRemoved && (await findTool(tx, row.tool_id)) === undefined)
      throw new Refusal("tool_removed", "An admin has removed this link's tool.");
    const { version } = await linkRows.update(context, row, {
      title: input.title ?? row.title,
      published: isPublished,
      removed_at: isRemoved ? (row.removed_at ?? now) : null,
    });
    const facts = { linkId: row.id, courseId: row.course_id };
    if (isRemoved) emit(linkRemoved, facts);
    else emit(linkSaved, { ...facts, isPublished });
    return { version };
  },
});
