/** Where people come across quizzes: in search, and from another LMS. */

import { on } from "#kernel/declare/event.ts";
import { editionOf, idsOf, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse } from "#slices/courses/api.ts";
import { launchableWork } from "#slices/grading/api.ts";
import { attemptRescored, attemptSubmitted, quizCreated, quizDeleted, quizUpdated } from "../events.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { quizSubject } from "../subjects.ts";
import type { QuizzesTables } from "../tables.ts";

const { kind } = quizSubject;

/** Only titles, so that neither search nor the tutor can reveal what a quiz asks. */
export const indexedQuizzes = searchable({
  kind,
  path: quizSubject.path,
  changed: on([quizCreated, quizUpdated, quizDeleted], ({ quizId }) => quizId),
  idsAfter: idsOf<QuizzesTables>()("quizzes"),
  async changes(database, ids) {
    const rows = new Map((await quizzesByIds(database, ids)).map((row) => [row.id, row]));
    return ids.map((sourceId): SourceChange => {
      const row = rows.get(sourceId);
      if (row === undefined) return { kind, sourceId, change: "remove" };
      return {
        kind,
        sourceId,
        change: "replace",
        part: "about",
        audiences: [audienceOfCourse(row.course_id)],
        entries: [{ place: "", title: row.title, heading: "", body: "" }],
        edition: editionOf(row.title),
      };
    });
  },
  async readable(viewing, ids) {
    const seen = await quizSubject.seenBy(viewing, ids);
    return new Map([...seen].map(([id, quiz]) => [id, { ...quiz, edition: editionOf(quiz.title) }]));
  },
});

export const launchableQuizzes = launchableWork(quizSubject, [attemptSubmitted, attemptRescored]);
