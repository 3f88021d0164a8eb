/** Follows deleted activities, because materials can wait for them. */

import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { activityDeleted, activityRemoved } from "#slices/activities/api.ts";
import { hideWhatRequired } from "../revisions/shown-revisions.ts";
import type { MaterialsTables } from "../tables.ts";

const rules = [
  on([activityDeleted], (activity) => ({ ...activity, isGone: false })),
  on([activityRemoved], (activity) => ({ ...activity, isGone: true })),
];

/** Its stored name says "assignments", because those were the first activities. */
export const onActivities: ClusterSubscriber = {
  where: "once",
  name: "materials.onAssignments",
  events: rules.flatMap(({ events }) => events),
  async take({ database, event }) {
    const tx = tablesOf<MaterialsTables>(database);
    for (const { courseId, activityId: id, isGone } of rules.flatMap((rule) => rule.read(event) ?? [])) {
      await hideWhatRequired(tx, { courseId, id });
      // What is in the trash locks nothing, but does again once it's restored.
      if (isGone)
        await tx
          .deleteFrom("material_prerequisites")
          .where("course_id", "=", courseId)
          .where("required_id", "=", id)
          .execute();
    }
  },
};
