/** Events about cases. They name neither the content nor a person, because subscribers can be outside the school. */
import { eventType } from "#kernel/declare/event.ts";

type CaseFacts = { caseId: string; courseId: string };
/** A case of abuse was opened, or opened again. */
export const reviewRequested = eventType<CaseFacts>("moderation_case.review_requested");
/** The same for distress. */
export const supportRequested = eventType<CaseFacts>("moderation_case.support_requested");
