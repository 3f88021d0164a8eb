/** The API's types for the calendar, and all limits. */
import { z } from "zod";
import { dateKinds } from "#contributions/calendar.ts";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { idField } from "#slices/courses/api.ts";

export const eventTitleLengthMax = 200;
export const eventPlaceLengthMax = 200;
export const eventNoteLengthMax = 4_000;
/** Events per course, without removed ones. */
export const eventsMax = 2_000;
/** Weeks per series. */
export const weeksMax = 53;
export const eventDurationMsMax = 14 * 86_400_000;
/** The longest period for one call. */
export const stretchMsMax = 100 * 86_400_000;
/** Items per call. The answer says if there are more. */
export const itemsMax = 1_000;
/** The period that subscribed calendars cover, around the current day. */
export const feedMsBefore = 60 * 86_400_000;
export const feedMsAfter = 400 * 86_400_000;

export const eventIdField = idField("the event");
export const eventTitleField = lineField(eventTitleLengthMax, "The title, such as Lecture 3.");
export const eventPlaceField = z
  .string()
  .max(eventPlaceLengthMax)
  .regex(/^\P{Cc}*$/u, "Enter a single line.")
  .meta({ description: "A room, or the address of a video call." });
export const eventNoteField = z
  .string()
  .max(eventNoteLengthMax)
  .meta({ description: "Details, in plain text." });

export const CalendarItemKind = z.enum(["event", ...dateKinds]).meta({ id: "CalendarItemKind" });
export type CalendarItemKind = z.output<typeof CalendarItemKind>;

export const CalendarItem = z
  .object({
    kind: CalendarItemKind,
    subjectId: z.string().meta({ description: "The id of the event, or of the thing that has this date." }),
    courseId: z.string(),
    title: z.string(),
    place: z.string(),
    note: z.string(),
    startsAt: z.int().meta({ description: "Milliseconds UTC." }),
    endsAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if it has no duration." }),
    isDraft: z.boolean().meta({ description: "Whether only the people who teach the course can see it." }),
    inSeries: z.boolean().meta({ description: "Whether it repeats in other weeks." }),
    version: z.int().meta({ description: "The current version. Send it when you change the event." }),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
    subjectKind: subjectKindField,
    path: pathField
      .nullable()
      .meta({ description: "The path of its page in the web app. Null for an event." }),
  })
  .meta({ id: "CalendarItem" });
export type CalendarItem = z.output<typeof CalendarItem>;

/** A course in the calendar. */
export const CalendarCourse = z
  .object({
    courseId: z.string(),
    code: z.string(),
    title: z.string(),
    timeZone: z.string(),
    mayTeach: z.boolean().meta({
      description: "Whether you can change the course's calendar.",
    }),
  })
  .meta({ id: "CalendarCourse" });
export type CalendarCourse = z.output<typeof CalendarCourse>;

export const CalendarEvent = z
  .object({
    eventId: z.string(),
    courseId: z.string(),
    title: z.string(),
    place: z.string(),
    note: z.string(),
    startsAt: z.int().meta({ description: "Milliseconds UTC." }),
    endsAt: z.int().meta({ description: "Milliseconds UTC." }),
    removedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null unless it was removed." }),
    version: z.int(),
  })
  .meta({ id: "CalendarEvent" });
export type CalendarEvent = z.output<typeof CalendarEvent>;
