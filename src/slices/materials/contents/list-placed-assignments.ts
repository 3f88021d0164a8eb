import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { activitiesIn, knownTo } from "#slices/activities/api.ts";
import { belongsToCourse, courseIdField } from "#slices/courses/api.ts";
import { PlacedAssignment } from "../schema.ts";
import { operation } from "../tables.ts";

/**
 * Lists the places of assignments among a course's materials. Their details come from the activities slice. Students
 * only see published ones, in the modules that they see.
 */
export const listPlacedAssignments = operation({
  name: "materials.listPlacedAssignments",
  summary: "Lists the assignments in the modules of a course, with their positions.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(PlacedAssignment),
  policy: belongsToCourse,
  async handle({ input, actor, db }) {
    const { courseId, cursor, limit } = input;
    const [after = ""] = cursor === undefined ? [] : decodeCursor(cursor, ["text"]);
    const placed = (await activitiesIn(db, [courseId])).filter(
      (row) => row.module_id !== null && row.id > after,
    );
    const rows = await knownTo({ database: db, actor }, placed, { forObservers: true });
    return cutPage(
      rows.sort((one, other) => (one.id < other.id ? -1 : 1)),
      limit,
      (row) => [row.id],
      (row) => ({ assignmentId: row.id, moduleId: row.module_id || null, order: row.place, placed: true }),
    );
  },
});
