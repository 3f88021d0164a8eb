/** Quizzes as a kind of activity. Practice quizzes have no column, and are never due. */

import { present } from "#base/assert.ts";
import { lastActive } from "#contributions/last-active.ts";
import { tablesOf } from "#engines/store/port.ts";
import { activityKind } from "#slices/activities/api.ts";
import { dropAccommodation } from "../accommodations/remove-accommodation.ts";
import { quizTiming } from "../accommodations/rules.ts";
import { accommodate } from "../accommodations/set-accommodation.ts";
import { quizFacts } from "../attempts/facts.ts";
import { coursesWithExams, loadSeenText, openQuizzes } from "../attempts/open-work.ts";
import { quizCreated, quizDeleted, quizUpdated } from "../events.ts";
import { correctionsOf, quizzesByIds } from "../quiz/quizzes.ts";
import { changeQuiz } from "../quiz/update-quiz.ts";
import { openRegradeRequests } from "../regrade-requests/requests.ts";
import { editedItemIds } from "../results/answers.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";
import { gradableQuestion } from "./gradable.ts";
import { itemsInQuizzes } from "./item-uses.ts";

export const quizKind = activityKind({
  about: quizSubject,
  ...quizTiming,
  part: "quizzes",
  facts: quizFacts,
  isDue: ({ graded }) => graded,
  gradingPath: (address) => `${quizSubject.path(address)}/submissions`,
  gradableTask: gradableQuestion,
  openRegradeRequests,
  loadSeenText,
  openTo: openQuizzes,
  coursesWithExams,
  questions: itemsInQuizzes,

  async pathToRegrade(database, { id, course_id: courseId }) {
    const [row] = await quizzesByIds(database, [id]);
    const quiz = present(row, "the activity is a quiz");
    const editedIds = await editedItemIds(tablesOf<QuizzesTables>(database), quiz);
    const corrections = correctionsOf(quiz);
    return editedIds.every((itemId) => corrections.has(itemId))
      ? null
      : `${quizSubject.path({ courseId, id })}/grading`;
  },

  async update(command, { id }, { dueAt: _, ...changes }) {
    const [row] = await quizzesByIds(command.tx, [id]);
    return changeQuiz(command, present(row, "the activity is a quiz"), changes);
  },

  announce({ emit }, { id: quizId, course_id: courseId }, what) {
    emit({ copied: quizCreated, deleted: quizDeleted, restored: quizUpdated }[what], { quizId, courseId });
  },

  extensions: {
    parts: ["opensAt", "closesAt", "timeFactor", "extraMinutes", "extraAttempts"],
    set: (command, { activity, ownerId, extras }) =>
      accommodate(command, {
        courseId: command.found.courseId,
        quizId: activity?.id ?? null,
        studentId: ownerId,
        timeFactor: extras.time_percent === null ? null : extras.time_percent / 100,
        extraMinutes: extras.extra_minutes,
        extraAttempts: extras.extra_attempts,
        lateDays: extras.extra_late_days,
        opensAt: extras.opens_at,
        closesAt: extras.closes_at,
      }),
    remove: dropAccommodation,
  },
});

/** When each student was last active in a quiz. Practice quizzes count too. */
export const lastAttempts = lastActive({
  kinds: [quizSubject.kind],
  async read(database, courseId) {
    const rows = await tablesOf<QuizzesTables>(database)
      .selectFrom("quiz_attempts")
      .select(({ fn }) => ["student_id", fn.max("started_at").as("at")])
      .where("course_id", "=", courseId)
      .groupBy("student_id")
      .execute();
    return new Map(rows.map((row) => [row.student_id, Number(row.at)]));
  },
});
