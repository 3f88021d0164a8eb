/** How decks take part in notifications, the audit trail and copies of a course. */

import { copyChoice } from "#contributions/course-setup.ts";
import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { loadAccessByCourse, teaches } from "#slices/courses/api.ts";
import { deckFailed, deckWritten, type WritingEnded } from "./events.ts";
import type { SlidesTables } from "./tables.ts";

const decksWith = (database: Database, ids: readonly string[]) =>
  tablesOf<SlidesTables>(database)
    .selectFrom("slide_decks")
    .select(["id", "title", "course_id as courseId"])
    .where("id", "in", ids)
    .where("removed_at", "is", null)
    .execute();

export const deckSubject: Subject = {
  kind: "deck",
  path: ({ courseId, id }) => `/courses/${courseId}/slides/${id}`,
  async seenBy({ database, actor }, ids) {
    const rows = await decksWith(database, ids);
    const access = await loadAccessByCourse(
      database,
      actor,
      rows.map(({ courseId }) => courseId),
    );
    const seen = rows.filter(({ courseId }) => teaches(access.get(courseId) ?? { kind: "outsider" }));
    return new Map(seen.map((row) => [row.id, row]));
  },
};

export const slidesThings: readonly ThingKind[] = [
  {
    kind: deckSubject.kind,
    named: async (database, ids) =>
      new Map((await decksWith(database, ids)).map(({ id, ...named }) => [id, named])),
  },
];

const occasion = ({ courseId, deckId, personId, runId }: WritingEnded) => ({
  courseId,
  id: deckId,
  to: { personId },
  oncePer: runId,
});

export const slidesContributions = [
  notification({
    kind: "deck_written",
    about: deckSubject,
    when: on([deckWritten], occasion),
    mail: "digest",
    line: (title) => `Your slides are ready: ${title}`,
    because: "you asked for these slides",
  }),
  notification({
    kind: "deck_failed",
    about: deckSubject,
    when: on([deckFailed], occasion),
    mail: "digest",
    line: (title) => `Your slides couldn't be written: ${title}`,
    because: "you asked for these slides",
  }),
  copyChoice({ name: "slides", isDefault: true }),
];
