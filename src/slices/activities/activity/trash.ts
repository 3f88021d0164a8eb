/** The trash. What is in it counts nowhere and is hidden from everyone, but keeps its students' work for as long as its course. */

import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { gradesOfRemoval } from "../grade-changes/scopes.ts";
import { kindOf } from "../kind.ts";
import { isStaffOfAnyActivity } from "../policy.ts";
import { activityIdField, CourseActivity } from "../schema.ts";
import { operation } from "../tables.ts";
import { activitiesByIds, moveToTrash, restoreFromTrash } from "./rows.ts";
import { shownActivity } from "./shown-activities.ts";

export const deleteActivity = operation({
  name: "activities.deleteActivity",
  summary: "Moves an activity of any kind to the trash, with its submissions and grades. You can restore it.",
  kind: "command",
  input: z.strictObject({ activityId: activityIdField }),
  output: z.object({ activityId: z.string() }),
  policy: isStaffOfAnyActivity,
  changesGrades: gradesOfRemoval,
  async handle(context) {
    const { row } = context.found;
    if (row.deleted_at === null) {
      await moveToTrash(context, row);
      await kindOf(context.slices, row).announce?.(context, { ...row, deleted_at: context.now }, "deleted");
    }
    return { activityId: row.id };
  },
});

export const restoreActivity = operation({
  name: "activities.restoreActivity",
  summary: "Takes an activity out of the trash, as it was.",
  kind: "command",
  input: z.strictObject({ activityId: activityIdField }),
  output: CourseActivity,
  policy: isStaffOfAnyActivity,
  changesGrades: gradesOfRemoval,
  async handle(context) {
    const { tx, now, slices } = context;
    const { row } = context.found;
    if (row.deleted_at !== null) {
      if (row.parent_id !== null && (await activitiesByIds(tx, [row.parent_id])).length === 0)
        throw new Refusal("failed_precondition", "It belongs to a deleted activity. Restore that first.");
      await restoreFromTrash(tx, row, now);
      await kindOf(slices, row).announce?.(context, { ...row, deleted_at: null }, "restored");
    }
    return shownActivity(context, row.id);
  },
});
