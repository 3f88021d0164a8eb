/** Events about links. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type LinkFacts = { linkId: string; observerId: string; studentId: string };
/** The observer can now see how the student is doing. */
export const observerLinked = eventType<LinkFacts>("observer.linked");
/** The observer no longer sees anything about the student. */
export const observerUnlinked = eventType<LinkFacts>("observer.unlinked");
