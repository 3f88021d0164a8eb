/** Where people come across surveys: in what is due, the gradebook, the calendar and notifications. */

import { calendarDates } from "#contributions/calendar.ts";
import { gradedWork, gradeKey, ungraded } from "#contributions/grades.ts";
import { notification } from "#contributions/notifications.ts";
import { courseParts } from "#contributions/parts.ts";
import type { Subject } from "#contributions/subject.ts";
import { dueWork, type WorkState } from "#contributions/work.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { joinedAt } from "#slices/courses/api.ts";
import { surveyPublished } from "./events.ts";
import { countResponses } from "./responses.ts";
import { type ListedRow, loadOwn, stateOf, surveysIn, surveysSeenBy, surveysWith } from "./surveys.ts";

const about: Subject = {
  kind: "survey",
  keepsTitle: true,
  path: ({ courseId, id }) => `/courses/${courseId}/quizzes/surveys/${id}`,
  async seenBy(viewing, ids) {
    const seen = await surveysSeenBy(viewing, await surveysWith(viewing.database, "id", ids));
    return new Map(seen.map(({ surveyId, title }) => [surveyId, { title }]));
  },
};

export const surveyThing: ThingKind = {
  kind: about.kind,
  named: async (database, ids) =>
    new Map(
      (await surveysWith(database, "id", ids)).map((row) => [
        row.id,
        { title: row.title, courseId: row.course_id },
      ]),
    ),
};

const publishedIn = async (database: Database, courseIds: readonly string[]) =>
  (await surveysIn(database, courseIds)).filter((row) => row.published);

/** A closing date, or the time when staff ended the survey before that. */
const lastChance = ({ ended_at }: ListedRow, closesAt: number | null) =>
  ended_at === null ? closesAt : Math.min(ended_at, closesAt ?? ended_at);

/** Each student's part in each survey. It isn't expected of a student who never had the chance. */
async function loadParts(database: Database, rows: readonly ListedRow[], personIds: readonly string[]) {
  if (rows.length === 0 || personIds.length === 0) return [];
  const ownOf = await loadOwn(database, rows, personIds);
  const joined = await joinedAt(database, {
    courseIds: [...new Set(rows.map((row) => row.course_id))],
    personIds,
  });
  return rows.flatMap((row) =>
    personIds.map((studentId) => {
      const own = ownOf(row, studentId);
      const untilAt = lastChance(row, own.closesAt);
      const since = Math.max(own.opensAt ?? 0, own.assignedSince, joined(row.course_id, studentId));
      return { ...own, row, studentId, untilAt, isExpected: untilAt === null || since < untilAt };
    }),
  );
}

function workState(part: Awaited<ReturnType<typeof loadParts>>[number], now: number): WorkState {
  if (part.hasAnswered) return "submitted";
  const state = stateOf(part.row, part, now);
  if (state === "upcoming") return state;
  if (state === "open") return "to_do";
  return part.isExpected && part.row.points_hundredths > 0 ? "missing" : "closed";
}

const dueSurveys = dueWork({
  about,
  ofPerson: async (database, { personId, courseIds, now }) =>
    (await loadParts(database, await publishedIn(database, courseIds), [personId])).map((part) => ({
      id: part.row.id,
      courseId: part.row.course_id,
      title: part.row.title,
      state: workState(part, now),
      dueAt: part.untilAt,
      untilAt: part.untilAt,
      isOwnDate: false,
      receivedAt: null,
      hidesNames: false,
    })),
});

const surveyColumns = gradedWork({
  about,
  gradingPath: about.path,
  isParticipation: true,
  inCourse: async (database, courseId) =>
    (await surveysIn(database, [courseId])).map((row) => ({
      id: row.id,
      title: row.title,
      hundredthsMax: row.points_hundredths,
      dueAt: row.closes_at,
      opensAt: row.opens_at,
      closesAt: lastChance(row, row.closes_at),
      missingAfter: lastChance(row, row.closes_at),
      isDraft: !row.published,
      isStarted: async () => (await countResponses(tablesOf(database), row)) > 0,
    })),
  async grades(database, { courseId, studentIds }) {
    const parts = await loadParts(database, await surveysIn(database, [courseId]), studentIds);
    return new Map(
      parts.map(({ row, studentId, hasAnswered, closesAt, untilAt, isExpected }) => [
        gradeKey(row.id, studentId),
        {
          ...ungraded,
          isExpected,
          ...(closesAt !== row.closes_at && { ownDueAt: closesAt, ownMissingAfter: untilAt }),
          ...(hasAnswered && { hundredths: row.points_hundredths, isSubmitted: true, isReleased: true }),
        },
      ]),
    );
  },
});

const datedSurveys = calendarDates({
  about,
  async between(question) {
    const { database, courses } = question;
    const rows = await surveysIn(
      database,
      courses.map(({ courseId }) => courseId),
    );
    const seen = new Map((await surveysSeenBy(question, rows)).map((survey) => [survey.surveyId, survey]));
    return rows.flatMap(({ id, course_id: courseId, title, published, version, updated_at: updatedAt }) => {
      const survey = seen.get(id);
      if (survey === undefined) return [];
      const thing = { id, courseId, title, version, updatedAt, isDraft: !published };
      const all = survey.assignedDates.length === 0 ? [survey] : survey.assignedDates;
      return all.map(({ closesAt }) => ({ ...thing, dates: { due: closesAt } }));
    });
  },
});

export const surveysContributions = [
  dueSurveys,
  surveyColumns,
  datedSurveys,
  courseParts(async (database, courseId) => {
    const rows = await publishedIn(database, [courseId]);
    return { quizzes: rows.length > 0, grades: rows.some((row) => row.points_hundredths > 0) };
  }),
  notification({
    kind: "survey_published",
    about,
    when: on([surveyPublished], ({ courseId, surveyId: id }) => ({
      courseId,
      id,
      to: { roles: ["student"] },
    })),
    mail: "digest",
    line: (title) => `New survey: ${title}`,
    because: "you're a student in the course",
  }),
];
