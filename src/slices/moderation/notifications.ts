/** Who is notified of cases. Notifications and emails never contain the text or a name. */

import { notification } from "#contributions/notifications.ts";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { isToldToOthers } from "#kernel/access/view.ts";
import { on } from "#kernel/declare/event.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { translatable } from "#shared/languages.ts";
import { courseStaff, loadAccessByCourse, membersOfCourse } from "#slices/courses/api.ts";
import { activeAdminIds } from "#slices/identity/api.ts";
import { reviewRequested, supportRequested } from "./events.ts";
import { loadCaseAccess } from "./policy.ts";
import { standInsFor, supportContactOf } from "./support-contact.ts";
import type { ModerationTables } from "./tables.ts";

const casesWithIds = (database: Database, ids: readonly string[]) =>
  tablesOf<ModerationTables>(database)
    .selectFrom("moderation_cases")
    .select(["id", "course_id", "concern", "author_id", "kind"])
    .where("id", "in", ids)
    .execute();

const caseSubject: Subject = {
  kind: "moderation_case",
  path: ({ courseId, id }) => `/courses/${courseId}/moderation/${id}`,
  async seenBy(viewing, ids) {
    const { database, actor } = viewing;
    if (isToldToOthers(actor)) return new Map();
    // Staff can moderate in a locked session too.
    const byCourse = Map.groupBy(await casesWithIds(evenInView(database), ids), (row) => row.course_id);
    const seen = new Map<string, { title: string }>();
    for (const [courseId, access] of await loadAccessByCourse(database, actor, byCourse.keys())) {
      const { sees } = await loadCaseAccess(viewing, { courseId, access });
      for (const row of byCourse.get(courseId) ?? [])
        if (sees(row))
          seen.set(row.id, {
            title:
              row.concern === "distress"
                ? translatable("Someone may need support")
                : translatable("A post needs review"),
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

/** The people who teach the course. Admins too, if it has no instructor other than the author. */
async function reviewersOf(database: Database, courseId: string, caseId: string): Promise<string[]> {
  const [row] = await casesWithIds(database, [caseId]);
  if (row === undefined) return [];
  const instructors = await membersOfCourse(database, {
    courseId,
    roles: ["instructor"],
    after: "",
    limit: 2,
  });
  const hasAnother = instructors.personIds.some((id) => id !== row.author_id);
  const admins = hasAnother ? [] : await activeAdminIds(database);
  return [...new Set([...(await courseStaff(database, courseId)), ...admins])];
}

/** The support contact, or their stand-ins if the case is about the contact. */
async function supportersOf(database: Database, courseId: string, caseId: string): Promise<string[]> {
  const [row] = await casesWithIds(database, [caseId]);
  const contactId = await supportContactOf(database, courseId);
  if (row === undefined || contactId === null) return [];
  return row.author_id === contactId ? standInsFor(database, courseId, contactId) : [contactId];
}

export const moderationNotifications = [
  notification({
    kind: "review_requested",
    about: caseSubject,
    reachesNonMembers: true,
    when: on([reviewRequested], ({ courseId, caseId: id }, position) => ({
      courseId,
      id,
      to: { people: (database) => reviewersOf(database, courseId, id) },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => title,
    because: "you can moderate the course",
  }),
  notification({
    kind: "support_requested",
    about: caseSubject,
    // The time of this notification would reveal which post it's about.
    isPrivate: true,
    showsWhileLocked: true,
    reachesNonMembers: true,
    when: on([supportRequested], ({ courseId, caseId: id }, position) => ({
      courseId,
      id,
      to: { people: (database) => supportersOf(database, courseId, id) },
      oncePer: position,
    })),
    mail: "at_once",
    line: (title) => title,
    because: "you're the support contact of the course, or their substitute",
  }),
];
