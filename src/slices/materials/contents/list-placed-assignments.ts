import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import {
  belongsToCourse,
  courseIdField,
  notAssignedTo,
  shownModuleIds,
  teaches,
} from "#slices/courses/api.ts";
import { PlacedAssignment } from "../schema.ts";
import { operation } from "../tables.ts";

/**
 * Lists the places of assignments among a course's materials. Their details come from the assignments slice. Students
 * only see published ones, in the modules that they see.
 */
export const listPlacedAssignments = operation({
  name: "materials.listPlacedAssignments",
  summary: "Lists the assignments in the modules of a course, with their positions.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(PlacedAssignment),
  policy: belongsToCourse,
  async handle({ input, found: { access }, actor, db }) {
    const { courseId, cursor, limit } = input;
    const hidden = await notAssignedTo({ database: db, actor }, [courseId]);
    let select = db
      .selectFrom("course_assignments")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("placed", "=", true)
      .$if(hidden.length > 0, (all) => all.where("assignment_id", "not in", hidden))
      .orderBy("assignment_id");
    if (!teaches(access))
      select = select
        .where("published", "=", true)
        .where("module_id", "in", ["", ...(await shownModuleIds(db, courseId))]);
    if (cursor !== undefined) {
      const [after] = decodeCursor(cursor, ["text"]);
      select = select.where("assignment_id", ">", after);
    }
    const rows = await select.limit(limit + 1).execute();
    return cutPage(
      rows,
      limit,
      (row) => [row.assignment_id],
      (row) => ({
        assignmentId: row.assignment_id,
        moduleId: row.module_id === "" ? null : row.module_id,
        order: row.place,
        placed: true,
      }),
    );
  },
});
