/** The events of the websites slice. In the school's library, `courseId` is null. */
import { eventType } from "#kernel/declare/event.ts";

type PageFacts = { pageId: string; websiteId: string; courseId: string | null };

export const pageAdded = eventType<PageFacts>("web_page.added");
/** Its title or the text of its article has changed. Changes around the article don't count. */
export const pageChanged = eventType<PageFacts>("web_page.changed");
export const pageRemoved = eventType<PageFacts>("web_page.removed");
