/** Decides which problems someone can work on. A problem shows its solution, so everything asks here. */

import type { Kysely } from "kysely";
import { LRUCache } from "lru-cache";
import { hasCome } from "#base/time.ts";
import { taskFiles } from "#contributions/grades.ts";
import type { Asking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { sharedCount, shinglesOf } from "#engines/text-analysis/wording.ts";
import { gather } from "#kernel/contributions/point.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { Activity } from "#slices/activities/api.ts";
import {
  anyActivitiesById,
  isTask,
  loadDatesOfAll,
  workInCourse,
  workOpenTo,
} from "#slices/activities/api.ts";
import { loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { moduleTitles } from "#slices/skills/api.ts";
import { sheetFiles } from "../sheets/files.ts";
import type { ProblemSheetsTable, ProblemsTables } from "../tables.ts";

/** Texts that share this many runs of words were copied from each other. A short problem needs half of its own. */
const copied = { runLength: 6, runs: 14 };

/** Without their marks, oldest first. */
export function sheetsIn(
  db: Kysely<ProblemsTables>,
  courseId: string,
): Promise<Omit<ProblemSheetsTable, "marks">[]> {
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
    ])
    .select(["job_token", "removed_at", "version", "updated_by", "updated_at"])
    .where("course_id", "=", courseId)
    .where("removed_at", "is", null)
    .orderBy("id")
    .execute();
}

/** The confirmed problems of a course without their content, sheet by sheet. It checks no access. */
export async function confirmedProblems(database: Database, courseId: string) {
  const db = tablesOf<ProblemsTables>(database);
  const sheets = await sheetsIn(db, courseId);
  if (sheets.length === 0) return [];
  const rows = await db
    .selectFrom("problems")
    .select(["id", "sheet_id", "label", "text", "part_count"])
    .where("course_id", "=", courseId)
    .orderBy("position")
    .execute();
  const bySheet = Map.groupBy(rows, (row) => row.sheet_id);
  return sheets.flatMap((sheet) => (bySheet.get(sheet.id) ?? []).map((row) => ({ ...row, sheet })));
}

/** Work with a task that counts toward the grade, drafts included. */
export async function gradedTasks(
  school: Pick<Asking, "database" | "slices">,
  courseId: string,
): Promise<Activity[]> {
  return (await workInCourse(school, courseId)).filter((work) => work.graded && isTask(work.declared, work));
}

/** Graded work that someone can still submit or has yet to get, or that is open to this student. */
async function unfinishedWork(asking: Asking, courseId: string) {
  const graded = await gradedTasks(asking, courseId);
  const datesOf = await loadDatesOfAll(asking, graded);
  const own = new Map(
    (await workOpenTo(asking, courseId, (work) => work.graded)).map((work) => [work.id, work]),
  );
  const unfinished = graded.filter((work) => {
    const ends = datesOf(work).map(
      ({ closesAt, dueAt }) => closesAt ?? dueAt ?? work.released_at ?? Infinity,
    );
    return (
      own.has(work.id) ||
      !work.published ||
      ends.length === 0 ||
      !ends.every((end) => hasCome(end, asking.now))
    );
  });
  // Of a quiz, only the questions that this student has seen: a problem that vanished earlier would say what it asks.
  return unfinished.map((work) => ({
    work,
    loadText: async () =>
      (await (own.get(work.id)?.loadText() ?? work.declared.loadText?.(asking.database, work))) ?? "",
  }));
}

/**
 * The same as `confirmedProblems`. `withheldFor` is the title of unfinished graded work that asks the problem: an
 * instructor has said so, it has one of the sheet's files, or its text has the problem's words.
 */
export async function courseProblems(asking: Asking, courseId: string) {
  const { database, slices } = asking;
  const problems = await confirmedProblems(database, courseId);
  if (problems.length === 0) return [];
  const sources = await sheetFiles.list(tablesOf<ProblemsTables>(database), {
    course_id: courseId,
    name: "source",
  });
  const tasks = await gather(await unfinishedWork(asking, courseId), async ({ work, loadText }) => {
    const files = await gather(taskFiles.of(slices), (list) => list(database, { courseId, id: work.id }));
    const sheetIds = sources
      .filter((row) => files.some(({ sha256 }) => sha256 === row.sha256))
      .map((row) => row.sheet_id);
    return [{ work, sheetIds, runs: runsOf(await loadText()) }];
  });
  const chosen = await anyActivitiesById(
    database,
    problems.flatMap(({ sheet }) => sheet.activity_id ?? []),
  );
  return problems.map((problem) => {
    const { sheet } = problem;
    // Work in the trash can be restored or imported again, so its solutions stay closed.
    const gradedAs = chosen.get(sheet.activity_id ?? "");
    if (gradedAs?.graded && gradedAs.deleted_at !== null) return { ...problem, withheldFor: gradedAs.title };
    const asking = tasks.find(({ work, sheetIds, runs }) => {
      if (sheet.activity_id === work.id || sheetIds.includes(sheet.id)) return true;
      const own = runs.size === 0 ? runs : runsOf(problem.text);
      return own.size > 0 && sharedCount(own, runs) >= Math.min(copied.runs, own.size / 2);
    });
    return { ...problem, withheldFor: asking?.work.title ?? null };
  });
}

const knownRuns = new LRUCache<string, ReadonlySet<string>>({
  maxSize: 1_000_000,
  sizeCalculation: (_runs, text) => text.length + 1,
  memoMethod: (text) => shinglesOf(text, copied.runLength),
});
const runsOf = (text: string) => knownRuns.memo(text);

export type CourseProblem = Awaited<ReturnType<typeof courseProblems>>[number];

/** Staff can try all of them. Students get those of shown modules that no graded work withholds. */
export async function openProblems(asking: Asking, courseId: string): Promise<CourseProblem[]> {
  const problems = await courseProblems(asking, courseId);
  if (problems.length === 0 || teaches(await loadCourseAccess(asking.database, asking.actor, courseId)))
    return problems;
  const modules = await moduleTitles(asking.database, courseId, { drafts: false });
  return problems.filter(({ sheet, withheldFor }) => withheldFor === null && modules.has(sheet.module_id));
}

/** One of `openProblems` with its content. Refuses any other as if it didn't exist. */
export async function requireOpenProblem(
  asking: Asking,
  { courseId, problemId }: Readonly<Record<"courseId" | "problemId", string>>,
) {
  const all = await openProblems(asking, courseId);
  const listed = all.find(({ id }) => id === problemId);
  if (listed === undefined) throw refusalOfDecision(denyNotFound("problem"));
  const row = await tablesOf<ProblemsTables>(asking.database)
    .selectFrom("problems")
    .selectAll()
    .where("id", "=", problemId)
    .executeTakeFirstOrThrow();
  return { row, sheet: listed.sheet, all };
}
