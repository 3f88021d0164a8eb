/** Everything is deleted with its course. Rules and course answers are copied, conversations never. */
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { dropRowsOfCourse } from "#kernel/declare/drop-rows.ts";
import { tutorFiles } from "./conversations/attachments.ts";
import { copiedAnswers } from "./course-answers/course-answers.ts";
import { copiedModes, copiedRules } from "./rules/copied-rules.ts";
import type { TutorTables } from "./tables.ts";

/** An exact count would show instructors and admins when a student attaches a file, and how large it is. */
const bytesStep = 100_000_000;

export const tutorLife = courseLifeFor<TutorTables>()({
  parts: [copiedRules, copiedModes, copiedAnswers],
  async purge(step, courseId) {
    if ((await tutorFiles.drop(step, { course_id: courseId })) > 0) return true;
    await step.tx.deleteFrom("tutor_course_rules").where("course_id", "=", courseId).execute();
    return dropRowsOfCourse(
      step.tx,
      ["tutor_turns", "tutor_conversations", "tutor_work_modes", "course_answers"],
      courseId,
    );
  },
  async bytes(db, courseIds) {
    const bytes = await tutorFiles.bytes(db, courseIds);
    const rounded = (exact: number) => exact - (exact % bytesStep);
    return new Map(
      [...bytes].map(([courseId, exact]) => [courseId, { taught: 0, handedIn: rounded(exact) }]),
    );
  },
});
