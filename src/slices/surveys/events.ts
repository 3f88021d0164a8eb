/** Events about surveys. There is none for a response, so no subscriber or webhook can learn of one. */
import { eventType } from "#kernel/declare/event.ts";

export const surveyPublished = eventType<{ surveyId: string; courseId: string }>("survey.published");
