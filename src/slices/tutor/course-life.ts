/** Everything is deleted with its course. Rules and course answers are copied, conversations never. */
import { evenInView } from "#kernel/access/private-tables.ts";
import { courseLifeFor, privateBytes } from "#kernel/declare/course-life.ts";
import { tutorFiles } from "./conversations/attachments.ts";
import { copiedAnswers } from "./course-answers/course-answers.ts";
import { copiedModes, copiedRules } from "./rules/copied-rules.ts";
import type { TutorTables } from "./tables.ts";

export const tutorLife = courseLifeFor<TutorTables>()({
  parts: [copiedRules, copiedModes, copiedAnswers],
  purge: async (step, courseId) => (await tutorFiles.drop(step, { course_id: courseId })) > 0,
  bytes: async (db, courseIds) => privateBytes(await tutorFiles.bytes(evenInView(db), courseIds)),
});
