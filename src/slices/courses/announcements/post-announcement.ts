import { z } from "zod";
import { present } from "#base/assert.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { insertAssignTo, splitByTime } from "../assign/save-assign-to.ts";
import { AssignTo } from "../assign/schema.ts";
import { announcementScheduled } from "../events.ts";
import { isCourseStaff } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { type AnnouncementsTable, operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { copyFiles, setFiles } from "./announcement-files.ts";
import { requirePinnable, requireScheduled } from "./announcement-rules.ts";
import {
  Announcement,
  announcementBodyField,
  announcementsMax,
  announcementTitleField,
  fileIdsField,
  pinnedField,
} from "./announcement-schema.ts";
import { announcementOf, emitPosted } from "./announcements.ts";

/**
 * The limit for an announcement's copies and their files together. Each takes three rows, and the command also needs room for the
 * assignees.
 */
const copiedMax = 96;

/** Assignees with their own `opensAt` get a copy at that time. Returns the first of the announcements. */
export const postAnnouncement = operation({
  name: "courses.postAnnouncement",
  summary: "Posts an announcement to a course or some of its students, now or later.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: announcementTitleField,
    body: announcementBodyField.default(""),
    publishAt: instantField(
      "start",
      "When to post it. Default: now, or when the course is published.",
    ).optional(),
    pinned: pinnedField.default(false),
    fileIds: fileIdsField.default([]),
    assignTo: AssignTo.optional(),
  }),
  output: Announcement,
  policy: isCourseStaff,
  refusals: { too_many_announcements: "failed_precondition", too_many_pinned: "failed_precondition" },
  examples: [
    {
      summary: "A room change",
      input: { courseId: "01a1fc9d-feda-7000-ab33-c7ffadd4fa47", title: "Tomorrow in room 204" },
    },
  ],
  async handle(context) {
    const { input, actor, tx, now, newId, emit } = context;
    const { courseId } = input;
    const parts = await splitByTime(context, courseId, input.assignTo);
    if (parts.length * (1 + input.fileIds.length) > copiedMax)
      throw invalidField(
        "assignTo",
        "There are too many different times. Split them over several announcements.",
      );
    const { posted } = await tx
      .selectFrom("announcements")
      .select((each) => each.fn.countAll<number>().as("posted"))
      .where("course_id", "=", courseId)
      .executeTakeFirstOrThrow();
    if (Number(posted) + parts.length > announcementsMax)
      throw new Refusal(
        "too_many_announcements",
        `A course can have at most ${announcementsMax} announcements.`,
      );
    const course = await tx
      .selectFrom("courses")
      .select("published")
      .where("id", "=", courseId)
      .executeTakeFirstOrThrow();
    const by = changedBy(actor);
    let first: AnnouncementsTable | undefined;
    for (const { at, assignTo } of parts) {
      const publishAt = at ?? input.publishAt;
      if (publishAt !== undefined) requireScheduled(publishAt, now);
      if (input.pinned) await requirePinnable(tx, courseId);
      // In a draft no one would notice it, so it waits until the course is published.
      const isPosted = publishAt === undefined && course.published;
      const row = {
        id: newId(),
        course_id: courseId,
        title: input.title.trim(),
        body: input.body,
        posted_by: by,
        posted_at: publishAt ?? now,
        posted: isPosted,
        needs_date: false,
        pinned: input.pinned,
        edited_at: null,
        removed_at: null,
        version: 1,
        updated_by: by,
        updated_at: now,
      } as const;
      await tx.insertInto("announcements").values(row).execute();
      await insertAssignTo(context, { courseId, id: row.id }, assignTo);
      if (first === undefined)
        await setFiles(context, input.fileIds, { announcementId: row.id, courseId, personId: by });
      else await copyFiles(context, first.id, row.id);
      first ??= row;
      const facts = { announcementId: row.id, courseId };
      if (isPosted) await emitPosted({ tx, emit }, row);
      else emit(announcementScheduled, facts);
    }
    return announcementOf(tx, present(first, "it is for someone"), actor);
  },
});
