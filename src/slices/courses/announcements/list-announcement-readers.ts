import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { assignedStudents } from "../assign/look-ups.ts";
import { studentsByName } from "../members/students.ts";
import { onlyAmong, visibleStudents } from "../sections/sections-of-people.ts";
import { operation } from "../tables.ts";
import { changesAnnouncement } from "./announcement-policy.ts";
import { AnnouncementReader, announcementIdField } from "./announcement-schema.ts";

/** Lists the students of the course by name, with when they read the announcement. */
export const listAnnouncementReaders = operation({
  name: "courses.listAnnouncementReaders",
  summary: "Lists the students of a course and when each one read an announcement.",
  kind: "read",
  input: z.strictObject({ announcementId: announcementIdField, ...pageFields }),
  output: pageOf(AnnouncementReader),
  policy: changesAnnouncement,
  async handle({ input, found, db }) {
    const meant = await assignedStudents(db, found.courseId, input.announcementId);
    const page = await studentsByName(db, found.courseId, {
      ...input,
      among: onlyAmong(meant, await visibleStudents(db, found)),
    });
    const reads = await db
      .selectFrom("announcement_reads")
      .select(["person_id", "read_at"])
      .where("announcement_id", "=", input.announcementId)
      .execute();
    const readAt = new Map(reads.map((row) => [row.person_id, row.read_at]));
    return {
      items: page.items.map((person) => ({ person, readAt: readAt.get(person.personId) ?? null })),
      nextCursor: page.nextCursor,
    };
  },
});
