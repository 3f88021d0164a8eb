/** Loads surveys, and works out what they are for one person. */

import { present } from "#base/assert.ts";
import { hasCome, type Time } from "#base/time.ts";
import type { Asking } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { activitySubject, knownTo, ownStandings, withActivities } from "#slices/activities/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { loadStaffDates, studies } from "#slices/courses/api.ts";
import type { Survey } from "./schema.ts";
import type { SurveyRow, SurveysTables } from "./tables.ts";

/** Without the long texts, which lists don't need. */
type ListedRow = Omit<SurveyRow, "description" | "questions">;

/** One student's dates, and whether they have taken part. */
type Own = Pick<Survey, "opensAt" | "closesAt" | "hasAnswered">;

export const surveySubject = activitySubject(
  "survey",
  ({ courseId, id }) => `/courses/${courseId}/quizzes/surveys/${id}`,
);

/** The surveys of a course, oldest first. */
export async function surveysIn(database: Database, courseId: string): Promise<ListedRow[]> {
  const rows = await tablesOf<SurveysTables>(database)
    .selectFrom("surveys")
    .select(["id", "anonymous"])
    .where("course_id", "=", courseId)
    .orderBy("id")
    .execute();
  return withActivities(database, rows);
}

const datesOf = (row: ListedRow) => ({ opensAt: row.opens_at, closesAt: row.closes_at });

/** The survey as the actor sees it, after its policy. Students get their own dates. */
export async function surveyFor(asking: Asking, found: FoundRow<ListedRow>): Promise<Survey> {
  const row = present((await knownTo(asking, [found.row]))[0], "the policy allowed the survey");
  const own = studies(found.access) ? (await ownStandings(asking, [row]))(row) : undefined;
  const dates = own && { opensAt: own.opensAt, closesAt: own.closesAt, hasAnswered: own.isSubmitted };
  const staffDatesOf = await loadStaffDates(asking.database, [found]);
  return { ...shownSurvey(row, asking.now, dates), assignedDates: staffDatesOf(row, datesOf(row)) };
}

/** The row for the API. */
export function shownSurvey(
  row: ListedRow,
  now: Time,
  own: Own = { ...datesOf(row), hasAnswered: false },
): Survey {
  return {
    surveyId: row.id,
    courseId: row.course_id,
    title: row.title,
    isAnonymous: row.anonymous,
    points: row.points_max_hundredths / 100,
    opensAt: own.opensAt,
    closesAt: own.closesAt,
    assignedDates: [],
    state: stateOf(row, own, now),
    hasAnswered: own.hasAnswered,
    version: row.version,
  };
}

/** Students can only answer while it's `open` for them. */
function stateOf(row: ListedRow, { opensAt, closesAt }: Own, now: Time): Survey["state"] {
  if (!row.published) return "draft";
  if (row.ended_at !== null) return "ended";
  if (now < (opensAt ?? now)) return "upcoming";
  return closesAt !== null && hasCome(closesAt, now) ? "closed" : "open";
}
