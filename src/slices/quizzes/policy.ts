/** Who may see, take and change quizzes. For students, drafts and quizzes in a hidden module don't exist. Observers of a course see no quizzes. */

import type { CourseAccess } from "#contributions/membership.ts";
import { withFact } from "#kernel/access/explain-policy.ts";
import { allow, allowIf, type Decision, denyNotFound } from "#kernel/declare/policy.ts";
import { activityRows } from "#slices/activities/api.ts";
import {
  coursePolicy,
  type FoundRow,
  manages,
  only,
  studies,
  takesPart,
  teaches,
} from "#slices/courses/api.ts";
import type { QuizzesTable, QuizzesTables } from "./tables.ts";

/** The quizzes of a course, including drafts. */
export const quizRows = activityRows<QuizzesTables>()({ table: "quizzes", noun: "quiz", idField: "quizId" });

const observersDoNot = "Observers of a course can't see its quizzes.";

/** Whether someone may know of a quiz: its title and dates. */
const knowsOf = (access: CourseAccess, isVisible: boolean) =>
  teaches(access) || (studies(access) && isVisible);

function quizRule(claim: (access: CourseAccess, isVisible: boolean) => boolean, otherwise: string) {
  return ({ row, access }: FoundRow<QuizzesTable>): Decision => {
    const published = row.published;
    const decision =
      published || teaches(access) ? allowIf(claim(access, published), otherwise) : denyNotFound("quiz");
    return withFact(decision, "quiz", row.id, { published });
  };
}

/** The rule of `seesQuiz`, for what belongs to a quiz. */
const maySeeQuiz = quizRule(knowsOf, observersDoNot);

/** The rule of `isStaffOfQuiz`, for what belongs to a quiz. */
const mayTeachQuiz = quizRule(teaches, "Only people who teach the course can do this.");

/** Everyone who studies or teaches in the course. */
export const takesPartInCourse = coursePolicy("is in the course", only(takesPart, observersDoNot));

/** People who teach the course, and its students once it's published. */
export const seesQuiz = quizRows.policy("can see the quiz", maySeeQuiz);

/** Students of the course, once it's published. */
export const takesQuiz = quizRows.policy(
  "is a student of the published quiz's course",
  quizRule(
    (access, isVisible) => studies(access) && isVisible,
    "Only students of the course can take a published quiz.",
  ),
);

/** Instructors and teaching assistants. */
export const isStaffOfQuiz = quizRows.policy("teaches the quiz's course", mayTeachQuiz);

/** Instructors and admins. */
export const managesQuiz = quizRows.policy(
  "manages the quiz's course",
  quizRule(manages, "Only instructors of the course can do this."),
);

/** The answers of all attempts. */
export const answerRows = quizRows.child({
  table: "quiz_answers",
  noun: "answer",
  idField: "answerId",
  parentId: (row) => row.quiz_id,
});

/** People who teach the course. */
export const gradesAnswer = answerRows.policy("teaches the answer's course", ({ access }) =>
  teaches(access) ? allow : denyNotFound("answer"),
);
