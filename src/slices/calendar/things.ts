/** What events are called. */
import { tablesOf } from "#engines/store/port.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import type { CalendarTables } from "./tables.ts";

export const calendarThings: readonly ThingKind[] = [
  {
    kind: "event",
    async named(database, ids) {
      const rows = await tablesOf<CalendarTables>(database)
        .selectFrom("calendar_events")
        .select(["id", "title", "course_id"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, title, course_id }) => [id, { title, courseId: course_id }]));
    },
  },
];
