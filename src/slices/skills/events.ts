/** Events about skills and mastery. They contain ids only. */
import { eventType } from "#kernel/declare/event.ts";

/** A course's materials and questions were read again, and its skills follow them. Also after a copy or an upgrade. */
export const skillsDerived = eventType<{ courseId: string }>("skills.derived");
/** New or changed evidence has reached a student's stored mastery. */
export const masteryUpdated = eventType<{ courseId: string; studentId: string }>("mastery.updated");
