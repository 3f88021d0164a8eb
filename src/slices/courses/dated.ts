/** Announcements by date, for calendars and the home page. */

import { hasCome } from "#base/time.ts";
import type { CalendarQuestion, DatedThing } from "#contributions/calendar.ts";
import type { NewsQuestion, NewThing } from "#contributions/news.ts";
import { tablesOf } from "#engines/store/port.ts";
import { decideAnnouncement } from "./announcements/announcement-policy.ts";
import { notAssignedTo } from "./assign/look-ups.ts";
import type { CoursesTables } from "./tables.ts";

/**
 * Announcements of these courses between `from` and `to`, including scheduled ones, as far as the person may read them.
 */
export async function announcementsBetween({
  database,
  actor,
  courses,
  from,
  to,
  limit,
}: Omit<CalendarQuestion, "slices">): Promise<DatedThing[]> {
  const accessByCourse = new Map(courses.map(({ courseId, access }) => [courseId, access]));
  const hidden = await notAssignedTo({ database, actor }, [...accessByCourse.keys()]);
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("announcements")
    .select(["id", "course_id as courseId", "title", "posted_at as postedAt", "posted"])
    .where("course_id", "in", [...accessByCourse.keys()])
    .where("removed_at", "is", null)
    .$if(hidden.length > 0, (all) => all.where("id", "not in", hidden))
    .where("needs_date", "=", false)
    .where("posted_at", ">=", from)
    .where("posted_at", "<", to)
    .orderBy("posted_at")
    .limit(limit)
    .execute();
  return rows.flatMap(({ posted, postedAt, ...row }) => {
    const access = accessByCourse.get(row.courseId) ?? { kind: "outsider" };
    const isSeen = posted;
    return decideAnnouncement(access, { isSeen, changes: false }).allowed
      ? [{ ...row, isDraft: !isSeen, version: 1, updatedAt: postedAt, dates: { announcement: postedAt } }]
      : [];
  });
}

/** Announcements posted after `since`, including those at exactly `now`. */
export async function announcementsSince(question: NewsQuestion): Promise<NewThing[]> {
  const found = await announcementsBetween({
    ...question,
    from: question.since + 1,
    to: Number.MAX_SAFE_INTEGER,
  });
  return found
    .filter(({ isDraft, updatedAt }) => !isDraft && hasCome(updatedAt, question.now))
    .map(({ id, courseId, title, updatedAt }) => ({ id, courseId, title, at: updatedAt }));
}
