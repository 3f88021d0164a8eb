/** Deletes the files of threads with a course. What students wrote is never copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { threadFiles } from "./attachments/attachments.ts";
import { forumParts } from "./discussions/course-parts.ts";
import type { ForumTables } from "./tables.ts";

export const forumLife = courseLifeFor<ForumTables>()({
  parts: forumParts,
  purge: async (step, courseId) => (await threadFiles.drop(step, { course_id: courseId })) > 0,
  async bytes(db, courseIds) {
    const bytes = await threadFiles.bytes(db, courseIds);
    return new Map([...bytes].map(([id, submitted]) => [id, { taught: 0, submitted }]));
  },
});
