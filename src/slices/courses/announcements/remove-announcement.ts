import { z } from "zod";
import { announcementRemoved, announcementRestored } from "../events.ts";
import { operation } from "../tables.ts";
import { announcementRows, changesAnnouncement } from "./announcement-policy.ts";
import { Announcement, announcementIdField } from "./announcement-schema.ts";
import { announcementOf } from "./announcements.ts";

/**
 * Removes an announcement, or restores a removed one. It's safe to repeat. A restored announcement is no longer pinned,
 * so that there is room for it.
 */
export const removeAnnouncement = operation({
  name: "courses.removeAnnouncement",
  summary: "Removes or restores an announcement.",
  kind: "command",
  input: z.strictObject({
    announcementId: announcementIdField,
    restore: z
      .boolean()
      .default(false)
      .meta({ description: "Set to true to restore a removed announcement." }),
  }),
  output: Announcement,
  policy: changesAnnouncement,
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    const isRemoved = row.removed_at !== null;
    if (isRemoved !== input.restore) return announcementOf(tx, row, actor);
    const updated = await announcementRows.update({ tx, actor, now }, row, {
      removed_at: input.restore ? null : now,
      pinned: false,
    });
    emit(input.restore ? announcementRestored : announcementRemoved, {
      announcementId: row.id,
      courseId: row.course_id,
    });
    return announcementOf(tx, updated, actor);
  },
});
