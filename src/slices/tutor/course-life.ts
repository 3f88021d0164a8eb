/** Conversations are deleted with their course, and never copied. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import { tutorFiles } from "./conversations/attachments.ts";
import type { TutorTables } from "./tables.ts";

export const tutorLife = courseLifeFor<TutorTables>()({
  async purge(step, courseId) {
    if ((await tutorFiles.drop(step, { course_id: courseId })) > 0) return true;
    return dropRowsOfCourse(step.tx, ["tutor_turns", "tutor_conversations"], courseId);
  },
  async bytes(db, courseIds) {
    const bytes = await tutorFiles.bytes(db, courseIds);
    return new Map([...bytes].map(([courseId, handedIn]) => [courseId, { taught: 0, handedIn }]));
  },
});
