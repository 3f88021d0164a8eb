import { z } from "zod";
import { outlineChanged } from "../events.ts";
import { CourseModule, moduleIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { moduleOfRow } from "./outline.ts";
import { gradesOfOutline } from "./outline-events.ts";
import { changesModule, moduleRows } from "./outline-policy.ts";

/** Removes a module and hides its contents from students. You can restore it. It's safe to repeat. */
export const removeModule = operation({
  name: "courses.removeModule",
  summary: "Removes a module and its contents, so that students no longer see them. You can restore it.",
  kind: "command",
  input: z.strictObject({ moduleId: moduleIdField }),
  output: CourseModule,
  policy: changesModule,
  changesGrades: gradesOfOutline,
  async handle({ found: { row }, actor, tx, now, emit }) {
    if (row.removed_at !== null) return moduleOfRow(row);
    const updated = await moduleRows.update({ tx, actor, now }, row, { removed_at: now });
    emit(outlineChanged, { courseId: row.course_id });
    return moduleOfRow(updated);
  },
});
