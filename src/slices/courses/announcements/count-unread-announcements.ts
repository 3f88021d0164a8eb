import { z } from "zod";
import { coursesOf } from "../api.ts";
import { notAssignedTo } from "../assign/look-ups.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { countsAnnouncements } from "./announcement-policy.ts";
import { UnreadAnnouncements, unreadCountMax } from "./announcement-schema.ts";

/** Counts your unread announcements per course. Courses without any are left out. */
export const countUnreadAnnouncements = operation({
  name: "courses.countUnreadAnnouncements",
  summary: "Counts your unread announcements in each of your courses.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField.optional() }),
  output: z.object({ items: z.array(UnreadAnnouncements) }).meta({
    description: `Counts up to ${unreadCountMax} in total, newest first.`,
  }),
  policy: countsAnnouncements,
  async handle({ input, actor, db }) {
    if (actor.kind !== "person") return { items: [] };
    const { personId } = actor;
    const ids = (await coursesOf(db, actor))
      .map(({ courseId }) => courseId)
      .filter((id) => input.courseId === undefined || id === input.courseId);
    if (ids.length === 0) return { items: [] };
    const hidden = await notAssignedTo({ database: db, actor }, ids);
    const rows = await db
      .selectFrom("announcements")
      .leftJoin("announcement_reads", (join) =>
        join
          .onRef("announcement_reads.announcement_id", "=", "announcements.id")
          .on("announcement_reads.person_id", "=", personId),
      )
      .select("announcements.course_id as courseId")
      .where("announcements.course_id", "in", ids)
      .where("announcements.posted", "=", true)
      .$if(hidden.length > 0, (all) => all.where("announcements.id", "not in", hidden))
      .where("announcements.removed_at", "is", null)
      .where("announcements.posted_by", "!=", personId)
      .where("announcement_reads.read_at", "is", null)
      .orderBy("announcements.posted_at", "desc")
      .limit(unreadCountMax)
      .execute();
    const counts = Map.groupBy(rows, ({ courseId }) => courseId);
    return { items: [...counts].map(([courseId, each]) => ({ courseId, unread: each.length })) };
  },
});
