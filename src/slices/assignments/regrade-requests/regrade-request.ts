/** Reads the regrade requests of submissions. */

import type { Kysely } from "kysely";
import type { Looking, School } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { OpenRegradeRequests } from "#slices/activities/api.ts";
import { activitiesIn, hasLateDays } from "#slices/activities/api.ts";
import {
  type NameView,
  openNames,
  queuedRequest,
  type RegradeRequestRow,
  selectChanges,
  threadReader,
  toHundredths,
  unansweredRequests,
} from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { type GradePlace, loadCountedGrades } from "../grading/counted-grades.ts";
import type { RegradeRequest } from "../grading/grading-schema.ts";
import { nameView } from "../grading/pseudonyms.ts";
import { submissionSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";

/** Says which grade a request is about. */
export function placeOfRequest({ work_id, activity_id, course_id, student_id }: RegradeRequestRow) {
  return { submission_id: work_id, assignment_id: activity_id, course_id, student_id };
}

/** The grade that the student sees, which is what they question. */
export async function questionedHundredths(looking: Looking, place: GradePlace): Promise<number> {
  const { counted, hundredths } = (await loadCountedGrades(looking, [place], "own"))(place);
  return counted === null ? (hundredths ?? 0) : toHundredths(counted.points);
}

/** Regrade requests as the student sees them. */
export async function regradeRequestsForStudent(
  db: Kysely<AssignmentsTables>,
  rows: readonly RegradeRequestRow[],
): Promise<RegradeRequest[]> {
  const people = await peopleByIds(
    db,
    rows.map((row) => row.student_id),
  );
  return regradeRequestsOf(db, rows, openNames(people));
}

/** Regrade requests of one assignment, as graders may see them. */
export async function regradeRequestsForGraders(
  school: School,
  rows: readonly RegradeRequestRow[],
): Promise<RegradeRequest[]> {
  const db = tablesOf<AssignmentsTables>(school.database);
  const [first] = rows;
  if (first === undefined) return [];
  const names = await nameView(
    db,
    first.activity_id,
    rows.map((row) => row.student_id),
  );
  if (!(await hidesLateness(school, first))) return regradeRequestsOf(db, rows, names);
  const seen: RegradeRequestRow[] = [];
  for (const row of rows) seen.push({ ...row, points_hundredths: await pointsBeforeLateness(db, row) });
  return regradeRequestsOf(db, seen, names);
}

/** Whether the points that the student sees could reveal who was late with anonymous work: this, or other work that takes late days. */
export async function hidesLateness(school: School, request: RegradeRequestRow): Promise<boolean> {
  const anonymous = (await activitiesIn(school.database, [request.course_id])).filter(
    (row) => row.hides_names,
  );
  if (anonymous.some(({ id }) => id === request.activity_id)) return true;
  return anonymous.some((row) => row.late_policy !== "none") && hasLateDays(school, request.course_id);
}

/** The points last given for the grade that a request is about, without the late deduction: before it was opened, or by now. */
export async function pointsBeforeLateness(
  db: Kysely<AssignmentsTables>,
  row: RegradeRequestRow,
  when: "opened" | "now" = "opened",
): Promise<number> {
  const change = await selectChanges(db)
    .select("hundredths")
    .where("work_id", "=", row.work_id)
    .where("student_id", "=", row.student_id)
    // Ids sort by time.
    .$if(when === "opened", (earlier) => earlier.where("id", "<", row.id))
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
  return change?.hundredths ?? row.points_hundredths;
}

async function regradeRequestsOf(
  db: Kysely<AssignmentsTables>,
  rows: readonly RegradeRequestRow[],
  names: NameView,
): Promise<RegradeRequest[]> {
  const threadOf = await threadReader(db, rows);
  return rows.map((row) => ({
    ...threadOf(row),
    submissionId: row.work_id,
    studentId: names.idOf(row.student_id, row.work_id),
    studentName: names.nameOf(row.student_id, row.work_id),
  }));
}

/** The open requests of these assignments, for the graders' To do. */
export const openRegradeRequests: OpenRegradeRequests = async (database, activityIds) => {
  const requests = await unansweredRequests(database, activityIds);
  if (requests.length === 0) return [];
  const works = await tablesOf<AssignmentsTables>(database)
    .selectFrom("submissions")
    .select(["id", "student_id"])
    .where(
      "id",
      "in",
      requests.map((row) => row.work_id),
    )
    .execute();
  const ownerIds = new Map(works.map((work) => [work.id, work.student_id]));
  return requests.map((row) => ({
    ...queuedRequest(
      row,
      submissionSubject.path({ courseId: row.course_id, id: row.work_id, parentId: row.activity_id }),
    ),
    // A team's work belongs to the sections of its owner, whichever member asks.
    studentId: ownerIds.get(row.work_id) ?? row.student_id,
  }));
};
