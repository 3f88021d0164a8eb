import { z } from "zod";
import { CourseOutline, sectionIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { outlineOf, shownModuleIds } from "./outline.ts";
import { emitOutlineChange } from "./outline-events.ts";
import { liftModules } from "./outline-order.ts";
import { changesSection } from "./outline-policy.ts";

/**
 * Removes a section but keeps its modules. They move to the previous section. If the section was hidden, they become
 * drafts, so that nothing is revealed.
 */
export const removeSection = operation({
  name: "courses.removeSection",
  summary: "Removes a section. Its modules move to the section before it.",
  kind: "command",
  input: z.strictObject({ sectionId: sectionIdField }),
  output: CourseOutline,
  policy: changesSection,
  async handle({ found: { row, courseId }, tx, emit }) {
    const before = await tx
      .selectFrom("course_sections")
      .select("id")
      .where("course_id", "=", courseId)
      .where((each) =>
        each.or([
          each("position", "<", row.position),
          each.and([each("position", "=", row.position), each("id", "<", row.id)]),
        ]),
      )
      .orderBy("position", "desc")
      .orderBy("id", "desc")
      .limit(1)
      .executeTakeFirst();
    const shown = await shownModuleIds(tx, courseId);
    await liftModules(tx, row, before?.id ?? null);
    await tx.deleteFrom("course_sections").where("id", "=", row.id).execute();
    await emitOutlineChange({ tx, emit }, courseId, shown);
    return outlineOf(tx, courseId, { drafts: true });
  },
});
