/** Events about activities of any kind. Kinds have their own, with more detail. */
import { eventType } from "#kernel/declare/event.ts";

type ActivityFacts = { activityId: string; courseId: string };

/** It was moved to the trash. */
export const activityDeleted = eventType<ActivityFacts>("activity.deleted");
/** It's gone for good. */
export const activityRemoved = eventType<ActivityFacts>("activity.removed");
