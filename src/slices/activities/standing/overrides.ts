/** Tells graders when the grade that they give won't be the one that counts. */

import { z } from "zod";
import type { Looking } from "#contributions/subject.ts";
import { activitiesByIds } from "../activity/rows.ts";
import { loadStandings } from "./load-standings.ts";

export const isOverriddenField = z.boolean().meta({
  description:
    "Whether a grade entered in the gradebook counts instead, for the student or anyone in their group. Always false for anonymous assignments.",
});

/** Whether any of these students has a grade in the gradebook that overrides the activity's own. */
export async function loadIsOverridden(looking: Looking, activityId: string, studentIds: readonly string[]) {
  return (await loadOverridden(looking, activityId, studentIds)).size > 0;
}

/** The ids of the students among these whose grade in the gradebook overrides the activity's own. */
export async function loadOverridden(looking: Looking, activityId: string, studentIds: readonly string[]) {
  const activities = await activitiesByIds(looking.database, [activityId]);
  // This reader ignores the cells of anonymous work, which would reveal whose submission it is.
  const standings = await loadStandings(looking, activities, { studentIds, reader: "counter" });
  return new Set(
    studentIds.filter((id) => activities.some((activity) => standings(activity, id).isOverride)),
  );
}
