/** A material whose required work is gone for good becomes a draft. It may be a solution, and no student could unlock it. */

import { tablesOf } from "#engines/store/port.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { activityRemoved } from "#slices/activities/api.ts";
import type { MaterialsTables } from "../tables.ts";
import { draftColumns } from "./release.ts";

/** Its stored name says "assignments", because those were the first activities. */
export const onActivities: ClusterSubscriber = {
  where: "once",
  name: "materials.onAssignments",
  events: [activityRemoved],
  async take({ database, event }) {
    if (!activityRemoved.matches(event)) return;
    const tx = tablesOf<MaterialsTables>(database);
    const waiting = tx
      .selectFrom("material_prerequisites")
      .select("material_id")
      .where("course_id", "=", event.data.courseId)
      .where("required_id", "=", event.data.activityId);
    await tx.updateTable("materials").set(draftColumns).where("id", "in", waiting).execute();
  },
};
