/** Where people come across quizzes: in search, and from another LMS. */

import { on } from "#kernel/declare/event.ts";
import { idsOf } from "#kernel/declare/indexed-source.ts";
import { searchableTitles } from "#slices/activities/api.ts";
import { launchableWork } from "#slices/grading/api.ts";
import { attemptRescored, attemptSubmitted, quizCreated, quizDeleted, quizUpdated } from "../events.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

export const indexedQuizzes = searchableTitles(quizSubject, {
  changed: on([quizCreated, quizUpdated, quizDeleted], ({ quizId }) => quizId),
  idsAfter: idsOf<QuizzesTables>()("quizzes"),
});

export const launchableQuizzes = launchableWork(quizSubject, [attemptSubmitted, attemptRescored]);
