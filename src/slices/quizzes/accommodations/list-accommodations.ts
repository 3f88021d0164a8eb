import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { selectExtensions } from "#slices/activities/api.ts";
import { courseIdField, idField, isAmong, isCourseStaff, visibleStudents } from "#slices/courses/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { namesForStaff } from "#slices/identity/api.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { operation } from "../tables.ts";
import { accommodationFields } from "./accommodation-schema.ts";
import { ineffectiveExtras } from "./no-effect.ts";

const Accommodation = z
  .object({
    accommodationId: z.string(),
    name: z.string(),
    warnings: z.array(serverText).meta({ description: "What has no effect on the quiz that you named." }),
    ...accommodationFields,
  })
  .meta({ id: "QuizAccommodation" });

/** Newest first. Students only see the effect of their own, in the rules of a quiz. */
export const listAccommodations = operation({
  name: "quizzes.listAccommodations",
  summary: "Lists the accommodations for all quizzes of a course, and optionally those for one quiz.",
  replacedBy: "activities.listExtensions",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    quizId: idField("a quiz whose accommodations are included").optional(),
    studentId: personField("a student, to list only theirs").optional(),
    ...pageFields,
  }),
  output: pageOf(Accommodation),
  policy: isCourseStaff,
  async handle({ input: { courseId, quizId, studentId, ...page }, found, db }) {
    const quiz = (await quizzesByIds(db, quizId === undefined ? [] : [quizId])).find(
      (row) => row.course_id === courseId,
    );
    const select = selectExtensions(db)
      .where("course_id", "=", courseId)
      .where(isAmong("owner_id", await visibleStudents(db, found)))
      .where("scope_id", "in", [courseId, quiz?.id ?? courseId])
      .$call((all) => (studentId === undefined ? all : all.where("owner_id", "=", studentId)));
    const { items, nextCursor } = await pageById(select, page, "newest first");
    const nameOf = await namesForStaff(
      db,
      items.map((row) => row.owner_id),
    );

    const shown = items.map((row) => ({
      accommodationId: row.id,
      studentId: row.owner_id,
      name: nameOf(row.owner_id),
      quizId: row.scope_id === courseId ? null : row.scope_id,
      timeFactor: row.time_percent === null ? null : fromHundredths(row.time_percent),
      extraMinutes: row.extra_minutes,
      extraAttempts: row.extra_attempts,
      opensAt: row.opens_at,
      closesAt: row.closes_at,
    }));
    return {
      items: shown.map((each) => ({
        ...each,
        warnings: quiz === undefined ? [] : ineffectiveExtras(quiz, each).map(({ message }) => message),
      })),
      nextCursor,
    };
  },
});
