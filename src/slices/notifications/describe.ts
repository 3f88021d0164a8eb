/** Writes a notification from the current state of its subject, which the reader may no longer be allowed to see. */

import type { NotificationKind } from "#contributions/notifications.ts";
import type { Viewing } from "#contributions/subject.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { closedAmong, courseNames, coursesOf } from "#slices/courses/api.ts";
import type { Person } from "#slices/identity/api.ts";
import { kindNamed } from "./kinds.ts";
import type { Notification } from "./schema.ts";
import type { NotificationsTable } from "./tables.ts";

type NotificationRow = Pick<NotificationsTable, "id" | "course_id" | "subject_id"> & {
  readonly declared: NotificationKind;
};

/** A person with all their rights, for work in the background. */
export function readerOf({ id, roles }: Person): Actor {
  return { kind: "person", personId: id, sessionId: "", roles, scope: "full" };
}

/** The notifications from the actor's courses or for non-members, and the subjects that the actor can open, by the notification's id. */
export async function subjectsSeen(viewing: Required<Viewing>, rows: readonly NotificationRow[]) {
  const attended = new Set(
    (await coursesOf(viewing.database, viewing.actor)).map(({ courseId }) => courseId),
  );
  const own = rows.filter((row) => attended.has(row.course_id) || row.declared.reachesNonMembers);
  const seen = await lookUp(
    Map.groupBy(own, ({ declared }) => declared.about),
    (about, ids) => about.seenBy(viewing, ids),
  );
  return { own, seen };
}

/** The rows as the actor may see them now, in the given order. Takes a few queries for each kind of subject. */
export async function describe(
  viewing: Viewing,
  slices: Contributors,
  stored: readonly NotificationsTable[],
): Promise<Notification[]> {
  const { database, actor } = viewing;
  const rows = stored.map((row) => ({ ...row, declared: kindNamed(slices, row.kind) }));
  const { own, seen } = await subjectsSeen({ ...viewing, slices }, rows);
  const courses = await courseNames(database, [...new Set(own.map((row) => row.course_id))]);
  // Titles are hidden during closed-book work. Otherwise a classmate could use a title to pass answers into an exam.
  const pausable = own.filter(({ id, declared }) => !(declared.about.keepsTitle ?? seen.get(id)?.keepsTitle));
  const closed = await closedAmong(
    { ...viewing, slices },
    pausable.map((row) => ({ courseId: row.course_id })),
  );
  for (const row of pausable)
    if (closed.some(({ courseId }) => courseId === row.course_id)) seen.delete(row.id);
  const visible = own.filter(({ id }) => seen.get(id) !== undefined);
  const due = await lookUp(
    Map.groupBy(visible, ({ declared }) => declared.dueFor),
    (dueFor, ids) => dueFor?.({ ...viewing, slices }, personOf(actor).personId, ids),
  );
  return rows.map(({ declared: { about }, course_id: courseId, subject_id: id, ...row }) => {
    const found = seen.get(row.id);
    return {
      notificationId: row.id,
      kind: row.kind,
      course: courses.get(courseId) ?? { courseId, code: "", term: "", title: "" },
      title: found?.title ?? null,
      due: due.get(row.id) ?? null,
      createdAt: row.created_at,
      readAt: row.read_at,
      subjectKind: found?.as?.kind ?? about.kind,
      subjectId: id,
      path:
        found === undefined
          ? null
          : (found.as?.path ?? about.path({ courseId, id, parentId: found.parentId })),
    };
  });
}

/** Asks each source once about the subjects of its rows. Returns the answers by the notification's id. */
async function lookUp<Source, Found>(
  groups: ReadonlyMap<Source, readonly NotificationRow[]>,
  ask: (source: Source, ids: readonly string[]) => Promise<ReadonlyMap<string, Found>> | undefined,
): Promise<Map<string, Found | undefined>> {
  return new Map(
    await gather([...groups], async ([source, rows]) => {
      const found = await ask(source, [...new Set(rows.map((row) => row.subject_id))]);
      return rows.map((row) => [row.id, found?.get(row.subject_id)] as const);
    }),
  );
}
