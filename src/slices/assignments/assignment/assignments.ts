/** Reads the rows of assignments and submissions for the operations of this slice. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { Time } from "#base/time.ts";
import type { Standing } from "#slices/activities/api.ts";
import { withActivities } from "#slices/activities/api.ts";
import { type Person, peopleByIds } from "#slices/identity/api.ts";
import { isLate } from "../deadlines/dates.ts";
import { shownDeductions } from "../deductions/deducted.ts";
import { feedbackFileOf, loadFeedbackFiles } from "../grading/feedback-files.ts";
import type { ChosenLevel } from "../grading/grading-schema.ts";
import type { FeedbackFilesTable } from "../grading/grading-tables.ts";
import { fromHundredths } from "../grading/points.ts";
import { type NameView, openNames, withoutLateness } from "../grading/pseudonyms.ts";
import type { Visibility } from "../policy.ts";
import { levelReader } from "../rubrics/rubrics.ts";
import type { Assignment, MyState } from "../schema.ts";
import type { Grade } from "../submissions/submission-schema.ts";
import type { AssignmentsTable, AssignmentsTables, GradesTable } from "../tables.ts";
import { settingsOf } from "./settings.ts";

/** The row of an assignment that is known to exist, such as that of a submission. */
export async function assignmentRow(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
): Promise<AssignmentsTable> {
  const rows = await db.selectFrom("assignments").selectAll().where("id", "=", assignmentId).execute();
  return present((await withActivities(db, rows, { inTrash: true }))[0], "the assignment exists");
}

/** The part of a student's standing that an assignment's page shows. Null if it's concealed from the reader. */
export function myStateOf(own: Standing): MyState | null {
  const {
    state,
    dueAt,
    closesAt: untilAt,
    isExtended: isOwnDate,
    isInProgress: hasDraft,
    submittedAt: receivedAt,
    isLate,
  } = own;
  return own.isConcealed ? null : { state, dueAt, untilAt, isOwnDate, hasDraft, receivedAt, isLate };
}

/** The assignment for the API, as far as its reader may see it. */
export function assignmentOf(
  row: AssignmentsTable,
  {
    now,
    timeZone,
    visibility,
  }: { readonly now: Time; readonly timeZone: string; readonly visibility: Visibility },
): Assignment {
  return {
    assignmentId: row.id,
    courseId: row.course_id,
    ...settingsOf(row),
    ...(visibility === "everything" ? {} : { instructions: "" }),
    timeZone,
    mine: null,
    counts: null,
    assignedDates: [],
    attachments: [],
    isPastDue: isLate(row.due_at, now),
    state: row.published ? "published" : "draft",
    version: row.version,
    createdAt: row.created_at,
    updatedAt: row.updated_at,
  };
}

/** What we need to show grades: the names of graders, the chosen levels and the feedback files. */
export interface GradeLookups {
  readonly people: ReadonlyMap<string, Person>;
  readonly levels: (row: GradesTable) => ChosenLevel[];
  readonly files: (row: GradesTable) => FeedbackFilesTable[];
}

/** Looks all of that up in a fixed number of queries. */
export async function gradeLookups(
  db: Kysely<AssignmentsTables>,
  rows: readonly GradesTable[],
  personIds: readonly string[] = [],
): Promise<GradeLookups> {
  return {
    people: await peopleByIds(db, [...personIds, ...rows.map((row) => row.graded_by)]),
    levels: await levelReader(db, rows),
    files: await loadFeedbackFiles(db, rows),
  };
}

/** The grade for the API. If names are hidden, graders see it without the late deduction (`NameView.hidesNames`). */
export function gradeOf(
  given: GradesTable,
  pointsMaxHundredths: number,
  lookups: GradeLookups,
  { hidesNames, attemptOf }: Pick<NameView, "hidesNames" | "attemptOf"> = openNames(new Map()),
): Grade {
  const row = hidesNames ? { ...given, ...withoutLateness(given) } : given;
  return {
    points: fromHundredths(row.points_hundredths),
    pointsMax: fromHundredths(pointsMaxHundredths),
    feedback: row.feedback,
    attempt: attemptOf(row.attempt),
    gradedBy: { personId: row.graded_by, name: lookups.people.get(row.graded_by)?.name ?? "" },
    gradedAt: row.graded_at,
    releasedAt: row.released_at,
    rawPoints: fromHundredths(row.raw_hundredths),
    latePercent: row.late_percent,
    lateDueAt: row.late_due_at,
    levels: lookups.levels(row),
    feedbackFiles: lookups.files(row).map(feedbackFileOf),
    ...shownDeductions({ hundredths: row.raw_hundredths, deductions: row.deductions }),
  };
}
