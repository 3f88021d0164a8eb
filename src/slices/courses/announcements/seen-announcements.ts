/** Which announcements someone may read in any course, by id or date. */
import { staffMessages } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import { loadAccessByCourse } from "../access/load-course-access.ts";
import { onlyAssigned } from "../assign/look-ups.ts";
import type { CoursesTables } from "../tables.ts";
import { decideAnnouncement } from "./announcement-policy.ts";

export interface SeenAnnouncement {
  readonly courseId: string;
  readonly title: string;
  /** Identifies this version of the text, for search. */
  readonly edition: string;
}

/** The announcements that `actor` may read, without removed ones. */
export async function announcementsSeenBy(
  database: Database,
  actor: Actor,
  announcementIds: readonly string[],
): Promise<ReadonlyMap<string, SeenAnnouncement>> {
  if (announcementIds.length === 0) return new Map();
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("announcements")
    .select(["id", "course_id", "title", "body", "posted"])
    .where("id", "in", announcementIds)
    .where("removed_at", "is", null)
    .execute();
  const accessByCourse = await loadAccessByCourse(
    database,
    actor,
    rows.map((row) => row.course_id),
  );
  return new Map(
    (await onlyAssigned({ database, actor }, rows)).flatMap((row) => {
      const access = accessByCourse.get(row.course_id) ?? { kind: "outsider" };
      const isSeen = row.posted;
      if (!decideAnnouncement(access, { isSeen, changes: false }).allowed) return [];
      const { course_id: courseId, title } = row;
      return [[row.id, { courseId, title, edition: editionOf(title, row.body) }]];
    }),
  );
}

/** A correction that is announced during an exam appears above its questions. */
export const announcedMessages = staffMessages(async (reader, courseId, since) => {
  const rows = await tablesOf<CoursesTables>(reader.database)
    .selectFrom("announcements")
    .select(["id", "course_id", "title", "body", "posted_at"])
    .where("course_id", "=", courseId)
    .where("posted_at", ">=", since)
    .where("posted", "=", true)
    .where("removed_at", "is", null)
    .execute();
  return (await onlyAssigned(reader, rows)).map((row) => ({
    at: row.posted_at,
    text: `${row.title}\n\n${row.body}`,
  }));
});
