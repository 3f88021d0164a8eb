/** Who gets a notification. Every kind passes through here, so no slice has to check for drafts itself. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { readerOf, subjectsSeen } from "./describe.ts";
import { isOncePerSubject, kindNamed, type News } from "./kinds.ts";
import type { NotificationsTables } from "./tables.ts";

/** The people in `personIds` who can open the subject now, unless they have had their one notification about it. */
export async function whoToTell(
  {
    database,
    slices,
    now,
  }: { readonly database: Database; readonly slices: Contributors; readonly now: number },
  news: News,
  personIds: readonly string[],
): Promise<string[]> {
  if (personIds.length === 0) return [];
  const told = new Set(isOncePerSubject(news) ? await alreadyTold(database, news, personIds) : []);
  const declared = kindNamed(slices, news.kind);
  const meant = (await declared.meantFor?.(database, news.courseId, personIds)) ?? personIds;
  const people = await peopleByIds(
    database,
    meant.filter((id) => !told.has(id)),
  );
  const notification = { id: news.eventKey, course_id: news.courseId, subject_id: news.subjectId, declared };
  const recipients: string[] = [];
  for (const person of people.values()) {
    const { seen } = await subjectsSeen({ database, actor: readerOf(person), now, slices }, [notification]);
    if (seen.get(notification.id) !== undefined) recipients.push(person.id);
  }
  return recipients;
}

async function alreadyTold(database: Database, { kind, subjectId }: News, personIds: readonly string[]) {
  const rows = await tablesOf<NotificationsTables>(database)
    .selectFrom("notifications")
    .select("person_id")
    .where("person_id", "in", personIds)
    .where("kind", "=", kind)
    .where("subject_id", "=", subjectId)
    .execute();
  return rows.map((row) => row.person_id);
}
