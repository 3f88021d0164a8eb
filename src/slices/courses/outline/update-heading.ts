import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { CourseHeading, headingIdField, headingTitleField, publishedField, versionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { headingOfRow, shownModuleIds } from "./outline.ts";
import { emitOutlineChange, gradesOfPublishing } from "./outline-events.ts";
import { changesHeading, headingRows } from "./outline-policy.ts";

/** Renames a heading, publishes it, or hides it with its modules. */
export const updateHeading = operation({
  name: "courses.updateHeading",
  summary: "Renames, publishes or hides a heading. Hiding it also hides its modules.",
  kind: "command",
  input: z.strictObject({
    headingId: headingIdField,
    version: versionField("the heading"),
    title: headingTitleField.optional(),
    published: publishedField.optional(),
  }),
  output: CourseHeading,
  policy: changesHeading,
  refusals: { stale_version: "conflict" },
  changesGrades: gradesOfPublishing,
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await headingRows.requireVersion(tx, row, input.version);
    const isPublished = input.published ?? row.published;
    const shown = await shownModuleIds(tx, row.course_id);
    const updated = await headingRows.update({ tx, actor, now }, row, {
      title: cleanLine(input.title ?? row.title),
      published: isPublished,
    });
    await emitOutlineChange({ tx, emit }, row.course_id, shown);
    return headingOfRow(updated);
  },
});
