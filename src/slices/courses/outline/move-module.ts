import { z } from "zod";
import { CourseOutline, idField, moduleIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { outlineOf, shownModuleIds } from "./outline.ts";
import { emitOutlineChange, gradesOfOutline } from "./outline-events.ts";
import { placeModule, requireHeading, requirePresent } from "./outline-order.ts";
import { changesModule } from "./outline-policy.ts";

/** Moves a module under a heading, after another module or to the front. Returns the new outline. */
export const moveModule = operation({
  name: "courses.moveModule",
  summary: "Moves a module within its heading or to another one.",
  kind: "command",
  input: z.strictObject({
    moduleId: moduleIdField,
    headingId: idField("the heading to move it to, or null for none").nullable(),
    afterModuleId: idField("the module to place it after, or null to put it first").nullable(),
  }),
  output: CourseOutline,
  policy: changesModule,
  refusals: { module_removed: "failed_precondition" },
  changesGrades: gradesOfOutline,
  async handle({ input, found: { row, courseId }, tx, emit }) {
    const { moduleId, headingId, afterModuleId } = input;
    requirePresent(row);
    if (headingId !== null) await requireHeading(tx, courseId, headingId);
    const shown = await shownModuleIds(tx, courseId);
    await placeModule(tx, { courseId, moduleId, headingId, after: afterModuleId });
    await tx
      .updateTable("course_modules")
      .set({ heading_id: headingId })
      .where("id", "=", moduleId)
      .execute();
    await emitOutlineChange({ tx, emit }, courseId, shown);
    return outlineOf(tx, courseId, { drafts: true });
  },
});
