/** The answers to a question that a grader goes through, and which of them is next. */

import type { Kysely } from "kysely";
import { z } from "zod";
import {
  changedBy,
  type InCourse,
  idField,
  isAmong,
  sectionFilterField,
  visibleStudents,
} from "#slices/courses/api.ts";
import { claimWork, GraderClaim } from "#slices/grading/api.ts";
import { itemIdField } from "#slices/question-bank/api.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation, type QuizzesTables } from "../tables.ts";
import { submittedAnswers } from "./answers.ts";
import { accessToQuestion } from "./question-graders.ts";

const GraderPlace = z.strictObject({
  quizId: quizIdField,
  itemId: itemIdField,
  sectionId: sectionFilterField,
  answerId: idField("the answer to begin with").optional(),
});

/** The grader's answers in order, with their access to the question and the students of the chosen section. */
export async function answersToGrade(
  db: Kysely<QuizzesTables>,
  found: InCourse,
  { quizId, itemId, sectionId, answerId }: z.output<typeof GraderPlace>,
) {
  const inCourse = await accessToQuestion(db, found, { quiz_id: quizId, item_id: itemId });
  const visible = await submittedAnswers(db, quizId)
    .where(isAmong("student_id", await visibleStudents(db, inCourse)))
    .select(["id", "student_id", "points_hundredths"])
    .where("item_id", "=", itemId)
    .orderBy("id")
    .execute();
  // An assistant who was given this question grades it for everyone.
  const chosen = await visibleStudents(
    db,
    inCourse,
    inCourse.access === found.access ? sectionId : undefined,
  );
  // A link to an answer works whichever section is chosen.
  const all = visible.filter((row) => row.id === answerId || (chosen?.has(row.student_id) ?? true));
  return { inCourse, chosen, all };
}

/** Claims the given answer if it needs a grade and is free, or else the next such answer. */
export const claimAnswer = operation({
  name: "quizzes.claimAnswer",
  summary: "Gives you the next answer to a question that isn't graded. Other graders get different ones.",
  kind: "command",
  leavesWorkAlone: true,
  input: GraderPlace,
  output: GraderClaim,
  policy: isStaffOfQuiz,
  async handle({ input, found, actor, tx, now, skipAudit }) {
    skipAudit();
    const { all } = await answersToGrade(tx, found, input);
    const { ids, withOthers } = await claimWork(
      { tx, now },
      {
        courseId: found.courseId,
        graderId: changedBy(actor),
        candidates: all.map((row) => ({
          id: row.id,
          studentId: row.student_id,
          needsGrade: row.points_hundredths === null,
        })),
        fromId: input.answerId,
        portion: "one",
      },
    );
    return { claimedId: ids[0] ?? null, withOthers };
  },
});
