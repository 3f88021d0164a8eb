import { z } from "zod";
import { operation } from "../tables.ts";
import { seesAnnouncement } from "./announcement-policy.ts";
import { Announcement, announcementIdField } from "./announcement-schema.ts";
import { announcementOf } from "./announcements.ts";

export const getAnnouncement = operation({
  name: "courses.getAnnouncement",
  summary: "Returns an announcement.",
  kind: "read",
  input: z.strictObject({ announcementId: announcementIdField }),
  output: Announcement,
  policy: seesAnnouncement,
  handle: async ({ found, actor, db }) => announcementOf(db, found.row, actor),
});
