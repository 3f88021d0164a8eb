import { z } from "zod";
import { CourseModule, moduleIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { moduleOfRow, shownModuleIds } from "./outline.ts";
import { emitOutlineChange, gradesOfOutline } from "./outline-events.ts";
import { lastModulePosition } from "./outline-order.ts";
import { changesModule, moduleRows } from "./outline-policy.ts";

/** Restores a module to the end of its heading, or to the top of the outline if that is gone. It's safe to repeat. */
export const restoreModule = operation({
  name: "courses.restoreModule",
  summary: "Restores a removed module and its contents.",
  kind: "command",
  input: z.strictObject({ moduleId: moduleIdField }),
  output: CourseModule,
  policy: changesModule,
  changesGrades: gradesOfOutline,
  async handle({ found: { row }, actor, tx, now, emit }) {
    if (row.removed_at === null) return moduleOfRow(row);
    const shown = await shownModuleIds(tx, row.course_id);
    const updated = await moduleRows.update({ tx, actor, now }, row, {
      position: (await lastModulePosition(tx, row.course_id, row.heading_id)) + 1,
      removed_at: null,
    });
    await emitOutlineChange({ tx, emit }, row.course_id, shown);
    return moduleOfRow(updated);
  },
});
