/** Events belong to the course and stay. A calendar's private address is deleted with the person's account. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { CalendarTables } from "./tables.ts";

export const calendarPerson = personLifeFor<CalendarTables>()({
  tables: {
    calendar_events: { key: ["id"], authored: ["updated_by"] },
    calendar_feeds: {
      key: ["person_id"],
      theirs: ["person_id"],
      shown: "Private address of the calendar",
      leaveOut: ["feed_id", "secret_hash"],
      // People who know the old address could see that account, but must not see this one.
      whenMerged: "ended",
    },
  },
});
