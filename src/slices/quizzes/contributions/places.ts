/** Where people come across quizzes: in search, on the calendar and in modules. */

import { calendarDates } from "#contributions/calendar.ts";
import { courseContents } from "#contributions/contents.ts";
import { launchable } from "#contributions/launchable.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { on } from "#kernel/declare/event.ts";
import { editionOf, idsOf, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import { audienceOfCourse, loadCalendarDates } from "#slices/courses/api.ts";
import { accommodationsOf, datesOfQuiz, rulesFor } from "../accommodations/rules.ts";
import {
  attemptRescored,
  attemptSubmitted,
  quizCreated,
  quizDeleted,
  quizPublished,
  quizUnpublished,
  quizUpdated,
  resultsHidden,
  resultsReleased,
} from "../events.ts";
import { knownQuizzes } from "../policy.ts";
import { quizzesByIds, quizzesIn } from "../quiz/quizzes.ts";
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

/** The closing date is the due date, because nothing is accepted late. */
export const datedQuizzes = calendarDates({
  about: quizSubject,
  async between({ database, actor, courses, from, to }) {
    const accessByCourse = new Map(courses.map(({ courseId, access }) => [courseId, access]));
    const quizzes = await quizzesIn(database, [...accessByCourse.keys()]);
    if (quizzes.length === 0) return [];
    const own = await accommodationsOf(database, { studentId: changedBy(actor) });
    const assignedOf = await loadCalendarDates({ database, actor, courses });
    return (await knownQuizzes({ database, actor }, quizzes, (courseId) => accessByCourse.get(courseId)))
      .flatMap((quiz) => assignedOf(quiz, datesOfQuiz(quiz)).map((sittings) => ({ quiz, sittings })))
      .map(({ quiz, sittings }) => {
        const { opensAt, closesAt, hasOwnDates } = rulesFor(quiz, sittings, own);
        return {
          id: quiz.id,
          courseId: quiz.course_id,
          title: quiz.title,
          isDraft: !quiz.published,
          dates: { available: opensAt, due: closesAt },
          version: quiz.version,
          updatedAt: Math.max(quiz.updated_at, ...(hasOwnDates ? own.map((row) => row.updated_at) : [])),
        };
      })
      .filter(({ dates }) => Object.values(dates).some((at) => at !== null && at >= from && at < to));
  },
});

/** Students complete a quiz by submitting an attempt. */
export const quizzesInContents = courseContents({
  about: quizSubject,
  inCourse: async (database, courseId) =>
    (await quizzesIn(database, [courseId])).map(({ id, published }) => ({
      id,
      isDraft: !published,
    })),
  changes: [
    on([quizCreated, quizUnpublished], ({ courseId, quizId: id }) => ({ courseId, id, change: "drafted" })),
    on([quizPublished], ({ courseId, quizId: id }) => ({ courseId, id, change: "published" })),
    on([quizDeleted], ({ courseId, quizId: id }) => ({ courseId, id, change: "deleted" })),
    on([attemptSubmitted], ({ courseId, quizId: id, studentId }) => ({
      courseId,
      id,
      change: "completed",
      studentIds: [studentId],
      hidesNames: false,
    })),
  ],
});

export const launchableQuizzes = launchable({
  about: quizSubject,
  idsIn: async ({ database }, courseId) => (await quizzesIn(database, [courseId])).map(({ id }) => id),
  gradeEvents: [attemptSubmitted, attemptRescored, resultsReleased, resultsHidden],
});
