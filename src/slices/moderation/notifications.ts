/** Who is notified of cases. Notifications and emails never contain the text or a name. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { loadAccessByCourse, notification, type Subject, staffRoles } from "#slices/courses/api.ts";
import { reviewRequested, supportRequested } from "./events.ts";
import { concernsSeenBy, isCaseSeen } from "./policy.ts";
import { supportContactOf } from "./support-contact.ts";
import type { ModerationTables } from "./tables.ts";

const casesWithIds = (database: Database, ids: readonly string[]) =>
  tablesOf<ModerationTables>(database)
    .selectFrom("moderation_cases")
    .select(["id", "course_id", "concern", "author_id"])
    .where("id", "in", ids)
    .execute();

const caseSubject: Subject = {
  kind: "moderation_case",
  path: ({ courseId, id }) => `/courses/${courseId}/moderation/${id}`,
  async seenBy({ database, actor }, ids) {
    const byCourse = Map.groupBy(await casesWithIds(database, ids), (row) => row.course_id);
    const seen = new Map<string, { title: string }>();
    for (const [courseId, access] of await loadAccessByCourse(database, actor, byCourse.keys())) {
      const concerns = await concernsSeenBy(database, actor, { courseId, access });
      for (const row of byCourse.get(courseId) ?? [])
        if (isCaseSeen(row, actor, concerns))
          seen.set(row.id, {
            title: row.concern === "distress" ? "A student may need support" : "A post needs review",
          });
    }
    return seen;
  },
};

/** All cases have the same name in the audit trail, which admins read. */
export const caseNames: ThingKind = {
  kind: caseSubject.kind,
  named: async (database, ids) =>
    new Map(
      (await casesWithIds(database, ids)).map((row) => [
        row.id,
        { title: "Moderation case", courseId: row.course_id },
      ]),
    ),
};

export const moderationNotifications = [
  notification({
    kind: "review_requested",
    about: caseSubject,
    when: on([reviewRequested], ({ courseId, caseId: id }, position) => ({
      courseId,
      id,
      to: { roles: staffRoles },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => title,
    because: "you teach the course",
  }),
  notification({
    kind: "support_requested",
    about: caseSubject,
    // Its time would point to the post.
    isPrivate: true,
    when: on([supportRequested], ({ courseId, caseId: id }, position) => ({
      courseId,
      id,
      to: {
        async people(database) {
          const contactId = await supportContactOf(database, courseId);
          return contactId === null ? [] : [contactId];
        },
      },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => title,
    because: "you're the support contact of the course",
  }),
];
