import { z } from "zod";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import {
  canBeDraft,
  isPlaceable,
  loadIsInHiddenModule,
  pathsOf,
  workSeenBy,
} from "#slices/activities/api.ts";
import { belongsToCourse, courseIdField } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";

const Activity = z
  .object({
    kind: subjectKindField,
    id: z.string().meta({ description: "Use it as `assignmentId` to place the activity." }),
    title: z.string(),
    isDraft: z.boolean(),
    canBeDraft: z.boolean(),
    isInHiddenModule: z
      .boolean()
      .meta({ description: "Then students can't see it, even if it's published." }),
    path: pathField,
  })
  .meta({ id: "Activity" });

/** Includes activities whether or not they're placed in a module. `activities.listActivities` says more about each. */
export const listActivities = operation({
  name: "materials.listActivities",
  summary: "Lists the assignments and other activities that can be placed among the materials of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({ items: z.array(Activity) }),
  policy: belongsToCourse,
  async handle({ input: { courseId }, actor, db, now, slices }) {
    const seen = await workSeenBy({ database: db, actor, now, slices }, courseId);
    const rows = seen.filter((row) => isPlaceable(row.declared, row));
    const isInHiddenModule = await loadIsInHiddenModule(db, rows);
    const items = rows.map((row) => ({
      kind: row.kind,
      id: row.id,
      title: row.title,
      isDraft: !row.published,
      canBeDraft: canBeDraft(row.declared),
      isInHiddenModule: isInHiddenModule(row),
      path: pathsOf(row.declared, row).path,
    }));
    return { items };
  },
});
