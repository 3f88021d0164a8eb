/** Decides which problems someone can work on. A problem shows its solution, so everything asks here. */

import type { Kysely } from "kysely";
import type { Asking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { awaitedWork } from "#slices/activities/api.ts";
import { loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { moduleTitles } from "#slices/skills/api.ts";
import type { ProblemsTables, SheetSummary } from "../tables.ts";
import { withNoticed, withWaits } from "./withheld.ts";

/** Without their marks and texts, oldest first. */
export function sheetsIn(db: Kysely<ProblemsTables>, courseId: string): Promise<SheetSummary[]> {
  return db
    .selectFrom("problem_sheets")
    .select([
      "id",
      "course_id",
      "title",
      "module_id",
      "activity_id",
      "state",
      "failure",
      "problem_strips",
      "solution_strips",
      "earlier_hashes",
    ])
    .select(["material_ids", "is_released", "job_token", "removed_at", "version", "updated_by", "updated_at"])
    .where("course_id", "=", courseId)
    .where("removed_at", "is", null)
    .orderBy("id")
    .execute();
}

/** The confirmed problems of a course, or of one of its sheets, without their content, sheet by sheet. It checks no access. */
export async function confirmedProblems(database: Database, courseId: string, sheetId?: string) {
  const db = tablesOf<ProblemsTables>(database);
  const sheets = await sheetsIn(db, courseId);
  if (sheets.length === 0) return [];
  const inCourse = db
    .selectFrom("problems")
    .select(["id", "sheet_id", "label", "text", "part_count"])
    .where("course_id", "=", courseId)
    .orderBy("position");
  const rows = await (sheetId === undefined ? inCourse : inCourse.where("sheet_id", "=", sheetId)).execute();
  const bySheet = Map.groupBy(rows, (row) => row.sheet_id);
  return sheets.flatMap((sheet) => (bySheet.get(sheet.id) ?? []).map((row) => ({ ...row, sheet })));
}

/** The same as `confirmedProblems`, with what each one still waits for. */
export async function courseProblems(asking: Asking, courseId: string, sheetId?: string) {
  const problems = await confirmedProblems(asking.database, courseId, sheetId);
  return problems.length === 0 ? [] : withWaits(asking, courseId, problems);
}

export type CourseProblem = Awaited<ReturnType<typeof courseProblems>>[number];

/** Staff can try all of them. Students get those of shown modules that wait for nothing. */
export async function openProblems(
  asking: Asking,
  courseId: string,
  sheetId?: string,
): Promise<CourseProblem[]> {
  const problems = await courseProblems(asking, courseId, sheetId);
  if (problems.length === 0 || teaches(await loadCourseAccess(asking.database, asking.actor, courseId)))
    return problems;
  const modules = await moduleTitles(asking.database, courseId, { drafts: false });
  return problems.filter(({ sheet, waits }) => waits.length === 0 && modules.has(sheet.module_id));
}

/** One of `openProblems` with its content, and the open ones of its sheet. Refuses any other as if it didn't exist. */
export async function requireOpenProblem(
  asking: Asking,
  { courseId, problemId }: Readonly<Record<"courseId" | "problemId", string>>,
) {
  const row = await tablesOf<ProblemsTables>(asking.database)
    .selectFrom("problems")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("id", "=", problemId)
    .executeTakeFirst();
  const onSheet = row === undefined ? [] : await openProblems(asking, courseId, row.sheet_id);
  const listed = onSheet.find(({ id }) => id === problemId);
  if (row === undefined || listed === undefined) throw refusalOfDecision(denyNotFound("problem"));
  return { row, sheet: listed.sheet, onSheet };
}

/** The work that instructors have chosen for their sheets, and the work that has their files or problems. */
export const workAwaitedBySheets = awaitedWork(async (school, courseId) => {
  const sheets = await tablesOf<ProblemsTables>(school.database)
    .selectFrom("problem_sheets")
    .selectAll()
    .where("course_id", "=", courseId)
    .execute();
  const waiting = sheets.filter((sheet) => !sheet.is_released);
  if (waiting.length === 0) return [];
  const noticed = await withNoticed(
    school,
    courseId,
    waiting,
    await confirmedProblems(school.database, courseId),
  );
  return noticed.flatMap(({ activity_id, askedIn }) => askedIn.concat(activity_id ?? []));
});
