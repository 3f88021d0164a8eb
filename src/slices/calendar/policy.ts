/** Who may see calendars and change events: everyone sees their own, and instructors edit their course's. */
import { withFact, withPersonFact } from "#kernel/access/explain-policy.ts";
import { allowIf, type Decision, notByToken, signedInPolicy } from "#kernel/declare/policy.ts";
import { courseRow, type FoundRow, onlyMembers, optionalCoursePolicy, teaches } from "#slices/courses/api.ts";
import type { CalendarEventsTable, CalendarTables } from "./tables.ts";

/** Everyone for all of their own courses. For one course, its members. */
export const seesCalendar = optionalCoursePolicy(onlyMembers);

/** People, for their own calendar. */
export const ownsCalendar = signedInPolicy("is signed in as a person", ({ actor }) =>
  withPersonFact(allowIf(actor.kind === "person", "Lyceum itself has no calendar."), actor, {
    signedIn: true,
  }),
);

/** The same, but not with an access token: the private address works longer than the token. */
export const sharesCalendar = notByToken(ownsCalendar);

/** The events in a course's calendar, including removed ones. */
export const eventRows = courseRow<CalendarTables>()({
  table: "calendar_events",
  noun: "event",
  idField: "eventId",
});

function mayChangeEvent({ row, access }: FoundRow<CalendarEventsTable>): Decision {
  const decision = allowIf(teaches(access), "Only people who teach the course can change its calendar.");
  return withFact(decision, "event", row.id, { removed: row.removed_at !== null });
}

/** Instructors of the course. */
export const isStaffOfEvent = eventRows.policy("teaches the event's course", mayChangeEvent, {
  exists: ({ row }) => row.removed_at === null,
});

/** Instructors of the course, also for removed events. */
export const isStaffOfAnyEvent = eventRows.policy("teaches the event's course", mayChangeEvent);
