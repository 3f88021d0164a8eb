/** Events about the calendar. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

type Facts = { eventId: string; courseId: string };
/** Sent once for a whole series, with the first event's id in `eventId`. */
export const calendarEventCreated = eventType<Facts>("calendar_event.created");
export const calendarEventUpdated = eventType<Facts>("calendar_event.updated");
export const calendarEventRemoved = eventType<Facts>("calendar_event.removed");
export const calendarEventRestored = eventType<Facts>("calendar_event.restored");
/** A person's calendar got its first or a new address. */
export const calendarFeedRenewed = eventType<{ personId: string }>("calendar_feed.renewed");
export const calendarFeedClosed = eventType<{ personId: string }>("calendar_feed.closed");
