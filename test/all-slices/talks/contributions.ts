/** How talks take part in notifications, search and the calendar. */

import { calendarDates } from "#contributions/calendar.ts";
import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { idsOf, searchable } from "#kernel/declare/indexed-source.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { audienceOfCourse, belongs, loadAccessByCourse } from "#slices/courses/api.ts";
import { talkAdded } from "./events.ts";
import type { TalksTables } from "./tables.ts";

const selectTalks = (database: Database, column: "id" | "course_id", values: readonly string[]) =>
  tablesOf<TalksTables>(database)
    .selectFrom("talks")
    .select(["id", "course_id as courseId", "student_id as studentId", "title", "due_at as dueAt"])
    .select("created_at as updatedAt")
    .where(column, "in", values)
    .orderBy("due_at");

export const talksWith = (...which: Parameters<typeof selectTalks>) => selectTalks(...which).execute();

export const talk = {
  kind: "talk",
  path: ({ courseId, id }) => `/courses/${courseId}/talks/${id}`,
  async seenBy({ database, actor }, ids) {
    const rows = await talksWith(database, "id", ids);
    const courseIds = rows.map(({ courseId }) => courseId);
    const accessByCourse = await loadAccessByCourse(database, actor, courseIds);
    const seen = rows.filter(({ courseId }) => belongs(accessByCourse.get(courseId) ?? { kind: "outsider" }));
    return new Map(seen.map((row) => [row.id, row]));
  },
} satisfies Subject;

export const talkNames: ThingKind = {
  kind: talk.kind,
  named: async (database, ids) => new Map((await talksWith(database, "id", ids)).map((row) => [row.id, row])),
};

export const talksContributions = [
  notification({
    kind: "talk_added",
    about: talk,
    when: on([talkAdded], ({ courseId, talkId: id }) => ({ courseId, id, to: { roles: ["student"] } })),
    mail: "at_once",
    line: (title) => `New talk: ${title}`,
    because: "you're a student in the course",
  }),
  searchable({
    kind: talk.kind,
    path: talk.path,
    readable: talk.seenBy,
    changed: on([talkAdded], ({ talkId }) => talkId),
    idsAfter: idsOf<TalksTables>()("talks"),
    changes: async (database, ids) =>
      (await talksWith(database, "id", ids)).map(({ id, courseId, title }) => ({
        kind: talk.kind,
        sourceId: id,
        change: "replace",
        part: "about",
        audiences: [audienceOfCourse(courseId)],
        entries: [{ place: "", title, heading: "", body: "" }],
      })),
  }),
  calendarDates({
    about: talk,
    async between({ database, courses, from, to, limit }) {
      const courseIds = courses.map(({ courseId }) => courseId);
      const rows = await selectTalks(database, "course_id", courseIds)
        .where("due_at", ">=", from)
        .where("due_at", "<", to)
        .limit(limit)
        .execute();
      return rows.map((row) => ({ ...row, isDraft: false, version: 1, dates: { due: row.dueAt } }));
    },
  }),
];
