import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { CourseSection, publishedField, sectionIdField, sectionTitleField, versionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { sectionOfRow, shownModuleIds } from "./outline.ts";
import { emitOutlineChange } from "./outline-events.ts";
import { changesSection, sectionRows } from "./outline-policy.ts";

/** Renames a section, publishes it, or hides it with its modules. */
export const updateSection = operation({
  name: "courses.updateSection",
  summary: "Renames, publishes or hides a section. Hiding it also hides its modules.",
  kind: "command",
  input: z.strictObject({
    sectionId: sectionIdField,
    version: versionField("the section"),
    title: sectionTitleField.optional(),
    published: publishedField.optional(),
  }),
  output: CourseSection,
  policy: changesSection,
  refusals: { stale_version: "conflict" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await sectionRows.requireVersion(tx, row, input.version);
    const isPublished = input.published ?? row.published === 1;
    const shown = await shownModuleIds(tx, row.course_id);
    const updated = await sectionRows.update({ tx, actor, now }, row, {
      title: cleanLine(input.title ?? row.title),
      published: isPublished ? 1 : 0,
    });
    await emitOutlineChange({ tx, emit }, row.course_id, shown);
    return sectionOfRow(updated);
  },
});
