/** Finds and changes the rows of this slice. */
import { attachments } from "#kernel/attachments/attachments.ts";
import type { AutograderRow, AutogradersTables, Db, FileRow, RunRow } from "./tables.ts";

export const autograderFiles = attachments<AutogradersTables, FileRow>({
  table: "autograder_files",
  key: ["assignment_id", "name"],
  holder: (row) => `autograder_files:${row.assignment_id}:${row.name}`,
});

export async function fileNamed(
  db: Db,
  assignment_id: string,
  name: FileRow["name"],
): Promise<FileRow | undefined> {
  return (await autograderFiles.list(db, { assignment_id, name }))[0];
}

export async function dataFilesOf(db: Db, assignment_id: string): Promise<FileRow[]> {
  return (await autograderFiles.list(db, { assignment_id })).filter(({ name }) => name.startsWith("data:"));
}

export function autograderOf(db: Db, assignmentId: string): Promise<AutograderRow | undefined> {
  return db
    .selectFrom("autograders")
    .selectAll()
    .where("assignment_id", "=", assignmentId)
    .executeTakeFirst();
}

/** Without the tests, which can be large and which students must not see. */
export function settingsOf(db: Db, assignmentId: string) {
  return db
    .selectFrom("autograders")
    .select(["edition", "runs_per_day"])
    .where("assignment_id", "=", assignmentId)
    .executeTakeFirst();
}

export type RunKey = Pick<RunRow, "submission_id" | "attempt">;

export const trialOf = (assignmentId: string): RunKey => ({ submission_id: assignmentId, attempt: 0 });
export const isTrial = ({ attempt }: RunKey) => attempt === 0;

export function runOf(db: Db, { submission_id, attempt }: RunKey): Promise<RunRow | undefined> {
  return db
    .selectFrom("test_runs")
    .selectAll()
    .where("submission_id", "=", submission_id)
    .where("attempt", "=", attempt)
    .executeTakeFirst();
}

export async function setRun(
  tx: Db,
  { submission_id, attempt }: RunKey,
  changes: Partial<RunRow>,
): Promise<void> {
  await tx
    .updateTable("test_runs")
    .set(changes)
    .where("submission_id", "=", submission_id)
    .where("attempt", "=", attempt)
    .execute();
}

export async function deleteRun(tx: Db, { submission_id, attempt }: RunKey): Promise<void> {
  await tx
    .deleteFrom("test_runs")
    .where("submission_id", "=", submission_id)
    .where("attempt", "=", attempt)
    .execute();
}

/** A query for runs without their results. */
export const selectRuns = (db: Db) =>
  db
    .selectFrom("test_runs")
    .select([
      "submission_id",
      "attempt",
      "course_id",
      "assignment_id",
      "state",
      "is_rerun",
      "is_withheld",
      "edition",
      "score_hundredths",
      "extra_hundredths",
      "failure",
    ]);

export const runsOfSubmission = (db: Db, submissionId: string) =>
  selectRuns(db).where("submission_id", "=", submissionId).orderBy("attempt").execute();

type RunnerState = AutogradersTables["runner_state"];
const unchecked: RunnerState = { id: 1, status: null, accepted: [], check_at: null };

export async function runnerState(db: Db): Promise<RunnerState> {
  return (
    (await db.selectFrom("runner_state").selectAll().where("id", "=", unchecked.id).executeTakeFirst()) ??
    unchecked
  );
}

export async function setRunnerState(tx: Db, changes: Partial<RunnerState>): Promise<void> {
  await tx
    .insertInto("runner_state")
    .values({ ...unchecked, ...changes })
    .onConflict((conflict) => conflict.column("id").doUpdateSet(changes))
    .execute();
}

/** The one rule for whether code may run. */
export function isReady({ status, accepted }: Pick<RunnerState, "status" | "accepted">): boolean {
  return (
    status !== null && status.engine !== null && status.unenforced.every((limit) => accepted.includes(limit))
  );
}
