import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { saveAssignTo } from "../assign/save-assign-to.ts";
import { AssignTo } from "../assign/schema.ts";
import { announcementUpdated } from "../events.ts";
import { versionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { setFiles } from "./announcement-files.ts";
import { announcementRows, changesAnnouncement } from "./announcement-policy.ts";
import { requirePinnable, requireScheduled } from "./announcement-rules.ts";
import {
  Announcement,
  announcementBodyField,
  announcementIdField,
  announcementTitleField,
  fileIdsField,
  pinnedField,
} from "./announcement-schema.ts";
import { announcementOf, emitPosted } from "./announcements.ts";

/** Changes the given fields. If it was already posted, no one is notified again, but it is marked as edited. */
export const updateAnnouncement = operation({
  name: "courses.updateAnnouncement",
  summary: "Edits or pins an announcement, or changes when it's posted.",
  kind: "command",
  input: z.strictObject({
    announcementId: announcementIdField,
    version: versionField("the announcement"),
    title: announcementTitleField.optional(),
    body: announcementBodyField.optional(),
    publishAt: instantField("start", "The new time for a scheduled announcement. Null to post it now.")
      .nullable()
      .optional(),
    pinned: pinnedField.optional(),
    assignTo: AssignTo.optional(),
    fileIds: fileIdsField
      .optional()
      .meta({ description: "All files of the announcement. Files that you leave out are removed." }),
  }),
  output: Announcement,
  policy: changesAnnouncement,
  refusals: {
    stale_version: "conflict",
    announcement_removed: "failed_precondition",
    already_posted: "failed_precondition",
    too_many_pinned: "failed_precondition",
  },
  async handle(context) {
    const { input, actor, tx, now, emit, blobs } = context;
    const { row } = context.found;
    if (row.removed_at !== null)
      throw new Refusal("announcement_removed", "This announcement was removed. Restore it first.");
    await announcementRows.requireVersion(tx, row, input.version);
    const { publishAt } = input;
    if (publishAt !== undefined && row.posted)
      throw new Refusal(
        "already_posted",
        "This announcement was already posted, so you can't change its time.",
      );
    if (publishAt != null) requireScheduled(publishAt, now);
    if (input.pinned === true && !row.pinned) await requirePinnable(tx, row.course_id);
    const by = changedBy(actor);
    const { id: announcementId, course_id: courseId } = row;
    const title = (input.title ?? row.title).trim();
    const body = input.body ?? row.body;
    const isOther = title !== row.title || body !== row.body || input.fileIds !== undefined;
    const course = await tx
      .selectFrom("courses")
      .select("published")
      .where("id", "=", courseId)
      .executeTakeFirstOrThrow();
    const isPostedNow = publishAt === null && course.published;
    const updated = await announcementRows.update({ tx, actor, now }, row, {
      title,
      body,
      pinned: input.pinned ?? row.pinned,
      posted_at: publishAt === null ? now : (publishAt ?? row.posted_at),
      needs_date: row.needs_date && publishAt === undefined,
      posted: isPostedNow ? true : row.posted,
      edited_at: row.posted && isOther ? now : row.edited_at,
    });
    await saveAssignTo(context, { courseId, id: announcementId }, input.assignTo);
    if (input.fileIds !== undefined)
      await setFiles({ tx, blobs }, input.fileIds, { announcementId, courseId, personId: by });
    if (isPostedNow) await emitPosted({ tx, emit }, row);
    else emit(announcementUpdated, { announcementId, courseId });
    return announcementOf(tx, updated, actor);
  },
});
