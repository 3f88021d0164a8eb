import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import {
  CourseModule,
  moduleIdField,
  moduleTitleField,
  publishedField,
  summaryField,
  versionField,
} from "../schema.ts";
import { operation } from "../tables.ts";
import { moduleOfRow, shownModuleIds } from "./outline.ts";
import { emitOutlineChange, gradesOfPublishing } from "./outline-events.ts";
import { requirePresent } from "./outline-order.ts";
import { changesModule, moduleRows } from "./outline-policy.ts";

/** Changes the given fields. Refuses if someone else has changed the module in the meantime. */
export const updateModule = operation({
  name: "courses.updateModule",
  summary: "Changes a module's title or description, or publishes or unpublishes it.",
  kind: "command",
  input: z.strictObject({
    moduleId: moduleIdField,
    version: versionField("the module"),
    title: moduleTitleField.optional(),
    summary: summaryField.optional(),
    published: publishedField.optional(),
  }),
  output: CourseModule,
  policy: changesModule,
  refusals: { stale_version: "conflict", module_removed: "failed_precondition" },
  changesGrades: gradesOfPublishing,
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    requirePresent(row);
    await moduleRows.requireVersion(tx, row, input.version);
    const isPublished = input.published ?? row.published;
    const shown = await shownModuleIds(tx, row.course_id);
    const updated = await moduleRows.update({ tx, actor, now }, row, {
      title: cleanLine(input.title ?? row.title),
      summary: input.summary ?? row.summary,
      published: isPublished,
    });
    await emitOutlineChange({ tx, emit }, row.course_id, shown);
    return moduleOfRow(updated);
  },
});
