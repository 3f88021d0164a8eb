/** Who may see and change announcements. Scheduled and removed ones are for instructors only. */

import type { CourseAccess } from "#contributions/membership.ts";
import { allow, type Decision, denyNotFound, isPerson } from "#kernel/declare/policy.ts";
import { belongs, teaches } from "../access/course-access.ts";
import { courseRow } from "../access/course-row.ts";
import {
  coursePolicy,
  only,
  onlyMembers,
  onlyStaff,
  optionalCoursePolicy,
} from "../access/decide-in-course.ts";
import type { CoursesTables } from "../tables.ts";

/** The announcements of a course, including scheduled and removed ones. */
export const announcementRows = courseRow<CoursesTables>()({
  table: "announcements",
  noun: "announcement",
  idField: "announcementId",
});

/** Whether someone may see or change an announcement, which may be hidden from students. */
export function decideAnnouncement(
  access: CourseAccess,
  { isSeen, changes }: { readonly isSeen: boolean; readonly changes: boolean },
): Decision {
  if (teaches(access)) return allow;
  if (!belongs(access) || !isSeen) return denyNotFound("announcement");
  return changes ? onlyStaff({ access }) : allow;
}

const ofAnnouncement = (claim: string, changes: boolean) =>
  announcementRows.policy(claim, ({ row, access }) =>
    decideAnnouncement(access, { isSeen: row.posted && row.removed_at === null, changes }),
  );

/** Everyone in the course for posted announcements, instructors for all others. */
export const seesAnnouncement = ofAnnouncement(
  "is in the announcement's course; teaches it, if the announcement is scheduled or removed",
  false,
);

/** Instructors of the course. */
export const changesAnnouncement = ofAnnouncement("teaches the announcement's course", true);

/** Everyone in the course for posted announcements, instructors for scheduled and removed ones. */
export const listsAnnouncements = coursePolicy<{
  readonly courseId: string;
  readonly list: "posted" | "scheduled" | "removed";
}>("is in the course; teaches it, to see scheduled or removed announcements", (found, { input }) =>
  input.list === "posted" ? onlyMembers(found) : onlyStaff(found),
);

/** People with a role in the course, since we record what they have read. */
export const readsInCourse = coursePolicy(
  "is in the course, with their own role",
  only((access) => "role" in access && access.role !== null, "You're not in this course."),
);

/** Everyone for all of their own courses. For one course, its members. */
export const countsAnnouncements = optionalCoursePolicy(onlyMembers);

const fileRows = courseRow<CoursesTables>()({
  table: "announcement_files",
  noun: "file",
  idField: "fileId",
  partOf: (row) => row.announcement_id,
});

/** Anyone who sees the announcement. Before it is posted, the person who added the file. */
export const seesAnnouncementFile = fileRows.policy(
  "can see the announcement with the file; added the file, before it's posted",
  async ({ row, access }, question) => {
    const { announcement_id: announcementId } = row;
    const isSeen =
      announcementId === null
        ? isPerson(question.actor, row.added_by) && belongs(access)
        : (await seesAnnouncement.decide({ ...question, input: { announcementId } })).allowed;
    return isSeen ? allow : denyNotFound("file");
  },
);
