/** What programs can listen to in a course. */
import { topic } from "#kernel/declare/topic.ts";
import { listAnnouncements } from "./announcements/list-announcements.ts";
import { announcementPosted } from "./events.ts";

/** Each announcement for the whole course at the moment when it's posted, for example to show it on a screen in the hall. */
export const announcementsTopic = topic({
  name: "courses.announcements",
  key: "courseId",
  events: [announcementPosted],
  read: listAnnouncements,
});
