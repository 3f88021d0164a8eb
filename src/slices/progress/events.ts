/** Events about interventions. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

export const messageSent = eventType<{ interventionId: string; courseId: string }>(
  "intervention.message_sent",
);
