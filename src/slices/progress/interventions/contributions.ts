/** How interventions take part in notifications and the audit trail. */

import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { loadCourseAccess } from "#slices/courses/api.ts";
import { messageSent } from "../events.ts";
import type { ProgressTables } from "../tables.ts";
import { contactedIn, seesMessage } from "./interventions.ts";

async function interventionsWith(database: Database, ids: readonly string[]) {
  return tablesOf<ProgressTables>(database)
    .selectFrom("interventions")
    .select(["id", "action", "title", "course_id", "course_id as courseId"])
    .where("id", "in", ids)
    .execute();
}

const message: Subject = {
  kind: "message",
  keepsTitle: true,
  path: ({ courseId, id }) => `/courses/${courseId}/messages/${id}`,
  async seenBy({ database, actor }, ids) {
    const seen = new Map<string, { title: string }>();
    for (const row of await interventionsWith(database, ids)) {
      const access = await loadCourseAccess(database, actor, row.courseId);
      if (await seesMessage(database, { actor, access }, row)) seen.set(row.id, { title: row.title });
    }
    return seen;
  },
};

export const messageThings: ThingKind = {
  kind: message.kind,
  async named(database, ids) {
    const messages = (await interventionsWith(database, ids)).filter(({ action }) => action === "message");
    return new Map(messages.map(({ id, title, courseId }) => [id, { title, courseId }]));
  },
};

export const messageNotification = notification({
  kind: "message_received",
  about: message,
  when: on([messageSent], ({ courseId, interventionId: id }) => ({
    courseId,
    id,
    to: { people: (database: Database) => contactedIn(database, id) },
  })),
  mail: "at_once",
  line: (title) => `Message: ${title}`,
  because: "an instructor wrote to you",
});
