/** Loads surveys, and works out what they are for one person. */
import { present } from "#base/assert.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { CourseAccess } from "#contributions/membership.ts";
import type { Viewing } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import {
  changedBy,
  loadAccessByCourse,
  loadAssigned,
  loadStaffDates,
  onlyAssigned,
  studies,
  teaches,
} from "#slices/courses/api.ts";
import type { Survey } from "./schema.ts";
import type { SurveyRow, SurveysTables } from "./tables.ts";

/** Without the long texts, which lists don't need. */
export type ListedRow = Omit<SurveyRow, "description" | "questions" | "updated_by">;

/** One student's dates, and whether they have taken part. */
type Own = Pick<Survey, "opensAt" | "closesAt" | "hasAnswered">;

/** The surveys with one of these values. */
export function surveysWith(
  database: Database,
  column: "id" | "course_id",
  values: readonly string[],
): Promise<ListedRow[]> {
  return tablesOf<SurveysTables>(database)
    .selectFrom("surveys")
    .select(["id", "course_id", "title", "anonymous", "points_hundredths", "published"])
    .select(["opens_at", "closes_at", "ended_at", "version", "updated_at"])
    .where(column, "in", values)
    .orderBy("id")
    .execute();
}

export const surveysIn = (database: Database, courseIds: readonly string[]) =>
  surveysWith(database, "course_id", courseIds);

/** Before asking who it's assigned to. Observers see no surveys. */
export const knowsOf = (access: CourseAccess, row: ListedRow) =>
  teaches(access) || (studies(access) && row.published);

const datesOf = (row: ListedRow) => ({ opensAt: row.opens_at, closesAt: row.closes_at });

/** Loads the dates and participation of these students, in a fixed number of queries. Neither list may be empty. */
export async function loadOwn(database: Database, rows: readonly ListedRow[], studentIds: readonly string[]) {
  const assigned = await loadAssigned(
    database,
    rows.map((row) => row.course_id),
    studentIds,
  );
  const participants = await tablesOf<SurveysTables>(database)
    .selectFrom("survey_participants")
    .select(["survey_id", "student_id"])
    .where(
      "survey_id",
      "in",
      rows.map(({ id }) => id),
    )
    .where("student_id", "in", studentIds)
    .execute();
  const answered = new Set(participants.map((each) => gradeKey(each.survey_id, each.student_id)));
  return (row: ListedRow, studentId: string) => ({
    ...assigned.datesOf(row.id, studentId, datesOf(row)),
    hasAnswered: answered.has(gradeKey(row.id, studentId)),
    assignedSince: assigned.since(row.id, studentId),
  });
}

/** Those of `rows` that the actor may see. Students get their own dates. */
export async function surveysSeenBy(viewing: Viewing, rows: readonly ListedRow[]): Promise<Survey[]> {
  if (rows.length === 0) return [];
  const { database, actor, now } = viewing;
  const personId = changedBy(actor);
  const accessByCourse = await loadAccessByCourse(
    database,
    actor,
    rows.map((row) => row.course_id),
  );
  const ownOf = await loadOwn(database, rows, [personId]);
  const staffDatesOf = await loadStaffDates(
    database,
    [...accessByCourse].map(([courseId, access]) => ({ courseId, access })),
  );
  return (await onlyAssigned(viewing, rows)).flatMap((row) => {
    const access = accessByCourse.get(row.course_id) ?? { kind: "outsider" };
    return knowsOf(access, row)
      ? {
          ...shownSurvey(row, now, studies(access) ? ownOf(row, personId) : undefined),
          assignedDates: staffDatesOf(row, datesOf(row)),
        }
      : [];
  });
}

/** The same for one survey, after its policy. */
export async function surveyFor(viewing: Viewing, row: ListedRow): Promise<Survey> {
  return present((await surveysSeenBy(viewing, [row]))[0], "the policy allowed the survey");
}

/** The row for the API. */
export function shownSurvey(
  row: ListedRow,
  now: number,
  own: Own = { ...datesOf(row), hasAnswered: false },
): Survey {
  return {
    surveyId: row.id,
    courseId: row.course_id,
    title: row.title,
    isAnonymous: row.anonymous,
    points: row.points_hundredths / 100,
    opensAt: own.opensAt,
    closesAt: own.closesAt,
    assignedDates: [],
    state: stateOf(row, own, now),
    hasAnswered: own.hasAnswered,
    version: row.version,
  };
}

/** Students can only answer while it's `open` for them. */
export function stateOf(row: ListedRow, { opensAt, closesAt }: Own, now: number): Survey["state"] {
  if (!row.published) return "draft";
  if (row.ended_at !== null) return "ended";
  if (now < (opensAt ?? now)) return "upcoming";
  return closesAt !== null && closesAt <= now ? "closed" : "open";
}
