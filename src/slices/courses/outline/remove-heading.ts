import { z } from "zod";
import { CourseOutline, headingIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { outlineOf, shownModuleIds } from "./outline.ts";
import { emitOutlineChange, gradesOfOutline } from "./outline-events.ts";
import { liftModules } from "./outline-order.ts";
import { changesHeading } from "./outline-policy.ts";

/**
 * Removes a heading but keeps its modules. They move to the previous heading. If the heading was hidden, they become
 * drafts, so that nothing is revealed.
 */
export const removeHeading = operation({
  name: "courses.removeHeading",
  summary: "Removes a heading. Its modules move to the heading before it.",
  kind: "command",
  input: z.strictObject({ headingId: headingIdField }),
  output: CourseOutline,
  policy: changesHeading,
  changesGrades: gradesOfOutline,
  async handle({ found: { row, courseId }, tx, emit }) {
    const before = await tx
      .selectFrom("course_headings")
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
    await tx.deleteFrom("course_headings").where("id", "=", row.id).execute();
    await emitOutlineChange({ tx, emit }, courseId, shown);
    return outlineOf(tx, courseId, { drafts: true });
  },
});
