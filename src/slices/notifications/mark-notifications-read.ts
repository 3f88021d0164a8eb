import { z } from "zod";
import { kindsMax } from "#kernel/contributions/declared-kinds.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { courseIdField, idField } from "#slices/courses/api.ts";
import { markMax, NotificationKind, notificationIdField, subjectsMax } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * Marks your notifications as read: the given ones, those about something you have just read, or the newest unread
 * ones. Other ids are ignored. `remaining` says whether another call is needed.
 */
export const markNotificationsRead = operation({
  name: "notifications.markNotificationsRead",
  summary: "Marks notifications as read: selected ones, all, or those about something you've read.",
  kind: "command",
  queue: "notifications",
  input: z.strictObject({
    notificationIds: z
      .array(notificationIdField)
      .max(markMax)
      .optional()
      .meta({ description: "Default: all." }),
    subjectIds: z.array(idField("something you've read")).max(subjectsMax).optional().meta({
      description:
        "Mark only notifications about these announcements, materials, assignments, submissions, questions or courses.",
    }),
    courseId: courseIdField.optional().meta({ description: "Mark only notifications from this course." }),
    kinds: z
      .array(NotificationKind)
      .min(1)
      .max(kindsMax)
      .optional()
      .meta({ description: "Mark only notifications of these kinds." }),
  }),
  output: z.object({
    marked: z.int().meta({ description: "The number of notifications that were unread." }),
    remaining: z.boolean().meta({ description: "Whether there are more to mark with another request." }),
  }),
  policy: signedIn,
  async handle({ input, actor, tx, now, skipAudit }) {
    const { personId } = personOf(actor);
    const { notificationIds, subjectIds, courseId, kinds } = input;
    // Pages send this automatically, so calls that change nothing would crowd the audit trail.
    const markNone = () => {
      skipAudit();
      return { marked: 0, remaining: false };
    };
    if (notificationIds?.length === 0 || subjectIds?.length === 0) return markNone();
    let select = tx
      .selectFrom("notifications")
      .select("id")
      .where("person_id", "=", personId)
      .where("read_at", "is", null)
      .orderBy("id", "desc")
      .limit(markMax + 1);
    if (notificationIds !== undefined) select = select.where("id", "in", notificationIds);
    if (subjectIds !== undefined) select = select.where("subject_id", "in", subjectIds);
    if (courseId !== undefined) select = select.where("course_id", "=", courseId);
    if (kinds !== undefined) select = select.where("kind", "in", kinds);
    const unread = (await select.execute()).map(({ id }) => id);
    if (unread.length === 0) return markNone();
    const marked = unread.slice(0, markMax);
    await tx
      .updateTable("notifications")
      // What you have read doesn't need to be emailed.
      .set({ read_at: now, mail_at: null })
      .where("id", "in", marked)
      .execute();
    return { marked: marked.length, remaining: unread.length > markMax };
  },
});
