/** What search can find of courses: names, descriptions and announcements. */
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import {
  editionOf,
  idsOf,
  plainText,
  type SourceChange,
  searchable,
} from "#kernel/declare/indexed-source.ts";
import {
  announcementPosted,
  announcementPostedToSome,
  announcementRemoved,
  announcementRestored,
  announcementScheduled,
  announcementUpdated,
  courseCreated,
  courseUpdated,
} from "./events.ts";
import { audienceOfCourse, audienceOfStaff } from "./members/audiences.ts";
import { announcementSubject, courseSubject } from "./subjects.ts";
import type { CoursesTables } from "./tables.ts";

export const indexedCourses = searchable({
  kind: "course",
  path: courseSubject.path,
  changed: on([courseCreated, courseUpdated], ({ courseId }) => courseId),
  async changes(database, sourceIds) {
    const rows = await tablesOf<CoursesTables>(database)
      .selectFrom("courses")
      .select(["id", "code", "term", "title", "summary"])
      .where("id", "in", sourceIds)
      .execute();
    const found = new Map(rows.map((row) => [row.id, row]));
    return sourceIds.map((sourceId): SourceChange => {
      const source = { kind: "course", sourceId };
      const row = found.get(sourceId);
      if (row === undefined) return { ...source, change: "remove" };
      const title = row.title;
      const heading = `${row.code} · ${row.term}`;
      const entries = [{ place: "", title, heading, body: plainText(row.summary) }];
      return { ...source, change: "replace", part: "about", audiences: [audienceOfCourse(row.id)], entries };
    });
  },
  idsAfter: idsOf<CoursesTables>()("courses", { course: "id" }),
  readable: courseSubject.seenBy,
});

export const indexedAnnouncements = searchable({
  kind: "announcement",
  path: announcementSubject.path,
  changed: on(
    [
      announcementPosted,
      announcementPostedToSome,
      announcementScheduled,
      announcementUpdated,
      announcementRemoved,
      announcementRestored,
    ],
    ({ announcementId }) => announcementId,
  ),
  async changes(database, sourceIds) {
    const rows = await tablesOf<CoursesTables>(database)
      .selectFrom("announcements")
      .select(["id", "course_id", "title", "body", "posted"])
      .where("id", "in", sourceIds)
      .where("removed_at", "is", null)
      .execute();
    const found = new Map(rows.map((row) => [row.id, row]));
    return sourceIds.map((sourceId): SourceChange => {
      const source = { kind: "announcement", sourceId };
      const row = found.get(sourceId);
      if (row === undefined) return { ...source, change: "remove" };
      const entries = [{ place: "", title: row.title, heading: "", body: plainText(row.body) }];
      const audienceOf = row.posted ? audienceOfCourse : audienceOfStaff;
      const audiences = [audienceOf(row.course_id)];
      const edition = editionOf(row.title, row.body);
      return { ...source, change: "replace", part: "about", audiences, entries, edition };
    });
  },
  idsAfter: idsOf<CoursesTables>()("announcements", { kept: true }),
  readable: announcementSubject.seenBy,
});
