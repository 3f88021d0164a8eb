/** Staff write or upload the tests of an assignment. Each change tries them on the staff's own solution. */

import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { UnusableFiles } from "#engines/sandbox/pack-files.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { FileReference, uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { assignmentIdField, isStaffOfAssignment } from "#slices/assignments/api.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { shownRun, staffReach, TestRun } from "./results.ts";
import {
  autograderFiles,
  autograderOf,
  dataFilesOf,
  deleteRun,
  fileNamed,
  runnerState,
  runOf,
  selectRuns,
  trialOf,
} from "./rows.ts";
import { RunnerReadiness, readinessOf } from "./runner.ts";
import { rerunJob } from "./runs/follow-submissions.ts";
import { queueRun } from "./runs/queue.ts";
import { packAutograder, readFiles } from "./runs/submitted-files.ts";
import { ProgramTests } from "./stored-values.ts";
import type { AutograderRow, AutogradersTables, Db, FileRow, Writing } from "./tables.ts";
import { job, operation } from "./tables.ts";

type Assignment = { readonly id: string; readonly course_id: string };

/** The default limits for tests from the form, and for an uploaded autograder. The latter are close to Gradescope's. */
export const programLimits = { seconds: 5, mebibytes: 512 };
const autograderLimits = { seconds: 600, mebibytes: 2_048 };
export const programSecondsMax = 30;
export const secondsField = z.int().min(1).max(2_400);
export const mebibytesField = z.int().min(256).max(6_144);
export const runsPerDayField = z.int().min(1).max(1_000);

const testRefusals = { no_tests: "failed_precondition" } as const;
export const uploadRefusals = { ...fileRefusals, course_storage_full: "too_large" } as const;

async function requireTests(db: Db, { id }: Assignment): Promise<AutograderRow> {
  const row = await autograderOf(db, id);
  if (row === undefined)
    throw new Refusal("no_tests", "This assignment has no tests yet. Write some, or upload an autograder.");
  return row;
}

const tryTests = (step: Writing, { id, course_id }: Assignment) =>
  queueRun(step, { ...trialOf(id), assignment_id: id, course_id, is_rerun: false });

type Settings = Pick<AutograderRow, "program" | "seconds" | "mebibytes" | "runs_per_day">;

async function saveTests(
  step: Writing,
  assignment: Assignment,
  old: AutograderRow | undefined,
  settings: Settings,
  isNewFile = false,
) {
  const { id: assignment_id, course_id } = assignment;
  const isChanged =
    isNewFile ||
    (["program", "seconds", "mebibytes"] as const).some(
      (key) => !isDeepStrictEqual(old?.[key], settings[key]),
    );
  const row = {
    ...settings,
    version: (old?.version ?? 0) + 1,
    edition: (old?.edition ?? 0) + Number(isChanged),
  };
  await step.tx
    .insertInto("autograders")
    .values({ ...row, assignment_id, course_id })
    .onConflict((conflict) => conflict.column("assignment_id").doUpdateSet(row))
    .execute();
  if (isChanged) await tryTests(step, assignment);
  if (old === undefined) await step.enqueue(rerunJob, { courseId: course_id, assignmentId: assignment_id });
  return { version: row.version };
}

/** Makes earlier results outdated. The version stays, because the files change while the form is open. */
export async function noteNewFiles(step: Writing, assignment: Assignment): Promise<void> {
  const changed = await step.tx
    .updateTable("autograders")
    .set((row) => ({ edition: row("edition", "+", 1) }))
    .where("assignment_id", "=", assignment.id)
    .returning("edition")
    .executeTakeFirst();
  if (changed !== undefined) await tryTests(step, assignment);
}

export const getTests = operation({
  name: "autograders.getTests",
  summary: "Returns the tests of an assignment, and how they did on your own solution.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({
    runner: RunnerReadiness,
    version: z.int().meta({ description: "0 without tests." }),
    program: ProgramTests.nullable(),
    autograder: FileReference.nullable(),
    seconds: z.int(),
    mebibytes: z.int(),
    runsPerDay: z.int().nullable(),
    solution: FileReference.nullable(),
    dataFiles: z.array(FileReference),
    trial: TestRun.nullable(),
  }),
  policy: isStaffOfAssignment,
  async handle({ input: { assignmentId }, db }) {
    const row = await autograderOf(db, assignmentId);
    const [archive, solution] = [
      await fileNamed(db, assignmentId, "autograder"),
      await fileNamed(db, assignmentId, "solution"),
    ];
    const trial = await runOf(db, trialOf(assignmentId));
    const { seconds, mebibytes } = row ?? programLimits;
    return {
      runner: readinessOf(await runnerState(db)),
      version: row?.version ?? 0,
      program: row?.program ?? null,
      autograder: archive ? fileOf(archive) : null,
      seconds,
      mebibytes,
      runsPerDay: row?.runs_per_day ?? null,
      solution: solution ? fileOf(solution) : null,
      dataFiles: (await dataFilesOf(db, assignmentId)).map(fileOf),
      trial: trial ? shownRun(trial, staffReach) : null,
    };
  },
});

export const setTests = operation({
  name: "autograders.setTests",
  summary:
    "Saves tests with inputs and expected outputs, and the limits of any tests. Earlier results stay until you rerun them.",
  kind: "command",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    version: z.int().min(0).meta({ description: "From `getTests`." }),
    program: ProgramTests.optional().meta({
      description: "It replaces an uploaded autograder. Leave it out to change only the limits.",
    }),
    seconds: secondsField.optional().meta({
      description: `Of CPU time: for each test, up to ${programSecondsMax}, or for a whole run of an autograder.`,
    }),
    mebibytes: mebibytesField.optional(),
    runsPerDay: runsPerDayField
      .nullable()
      .optional()
      .meta({ description: "For how many attempts in 24 hours a student sees results. Null for all." }),
  }),
  output: z.object({ version: z.int() }),
  policy: isStaffOfAssignment,
  refusals: { ...testRefusals, stale_version: "conflict" },
  async handle(context) {
    const {
      input,
      tx,
      found: { row: assignment },
    } = context;
    const old = await (input.program ? autograderOf(tx, assignment.id) : requireTests(tx, assignment));
    if (input.version !== (old?.version ?? 0))
      throw new Refusal(
        "stale_version",
        "Someone else has changed the tests. Copy your changes, and reload the page.",
      );
    const program = input.program ?? old?.program ?? null;
    const usual = old === undefined || (old.program === null && program !== null) ? programLimits : old;
    const {
      seconds = usual.seconds,
      mebibytes = usual.mebibytes,
      runsPerDay = old?.runs_per_day ?? null,
    } = input;
    if (program !== null && seconds > programSecondsMax)
      throw invalidField("seconds", `A test can take at most ${programSecondsMax} seconds.`);
    if (program !== null)
      await autograderFiles.drop(context, { assignment_id: assignment.id, name: "autograder" });
    return saveTests(context, assignment, old, { program, seconds, mebibytes, runs_per_day: runsPerDay });
  },
});

export async function replaceFile(
  context: CommandContext<AutogradersTables, unknown, unknown>,
  { id, course_id }: Assignment,
  name: FileRow["name"],
) {
  await autograderFiles.drop(context, { assignment_id: id, name });
  await requireStorage(context, course_id, uploadOf(context).bytes);
  await autograderFiles.add(context, { assignment_id: id, course_id, name });
}

/** Refuses an upload that `read` can't use. */
export function requireUsable<Files>(read: () => Promise<Files>): Promise<Files> {
  return read().catch((error: unknown) => {
    throw error instanceof UnusableFiles ? invalidField("uploadId", error.message) : error;
  });
}

export const uploadInput = z.strictObject({ assignmentId: assignmentIdField, uploadId: uploadIdField });

export const uploadAutograder = operation({
  name: "autograders.uploadAutograder",
  summary:
    "Uploads an autograder in Gradescope's format, and starts to build it. It replaces the assignment's tests.",
  kind: "command",
  accepts: "blob",
  input: uploadInput,
  output: z.object({ version: z.int() }),
  policy: isStaffOfAssignment,
  refusals: uploadRefusals,
  prepare: async (context) =>
    void (await requireUsable(() => packAutograder(context.services, uploadOf(context)))),
  async handle(context) {
    const assignment = context.found.row;
    const old = await autograderOf(context.tx, assignment.id);
    const { seconds, mebibytes } = old?.program === null ? old : autograderLimits;
    await replaceFile(context, assignment, "autograder");
    for (const { name } of await dataFilesOf(context.tx, assignment.id))
      await autograderFiles.drop(context, { assignment_id: assignment.id, name });
    return saveTests(
      context,
      assignment,
      old,
      { program: null, seconds, mebibytes, runs_per_day: old?.runs_per_day ?? null },
      true,
    );
  },
});

export const trySolution = operation({
  name: "autograders.trySolution",
  summary: "Runs the tests on your own solution: one file, a notebook or a ZIP. Students never see it.",
  kind: "command",
  accepts: "blob",
  input: uploadInput,
  output: z.object({}),
  policy: isStaffOfAssignment,
  refusals: uploadRefusals,
  prepare: async (context) =>
    void (await requireUsable(() => readFiles(context.services, [uploadOf(context)]))),
  async handle(context) {
    const assignment = context.found.row;
    await replaceFile(context, assignment, "solution");
    if ((await autograderOf(context.tx, assignment.id)) !== undefined) await tryTests(context, assignment);
    return {};
  },
});

export const downloadAutograder = operation({
  name: "autograders.downloadAutograder",
  summary: "Downloads the autograder of an assignment.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: FileReference,
  policy: isStaffOfAssignment,
  async handle({ input, db }) {
    const file = await fileNamed(db, input.assignmentId, "autograder");
    if (file === undefined) throw refusalOfDecision(denyNotFound("file"));
    return fileOf(file);
  },
});

export const rerunTests = operation({
  name: "autograders.rerunTests",
  summary: "Tests everyone's latest attempt again. No grade changes until you apply the scores.",
  kind: "command",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({}),
  policy: isStaffOfAssignment,
  refusals: testRefusals,
  async handle(context) {
    const assignment = context.found.row;
    await requireTests(context.tx, assignment);
    await tryTests(context, assignment);
    await context.enqueue(rerunJob, { courseId: assignment.course_id, assignmentId: assignment.id });
    return {};
  },
});

export const removeTests = operation({
  name: "autograders.removeTests",
  summary: "Deletes the tests of an assignment, with all their results. Grades stay.",
  kind: "command",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({}),
  policy: isStaffOfAssignment,
  async handle(context) {
    const { assignmentId } = context.input;
    await autograderFiles.drop(context, { assignment_id: assignmentId });
    await context.tx.deleteFrom("autograders").where("assignment_id", "=", assignmentId).execute();
    await context.enqueue(deleteRunsJob, { assignmentId, before: context.newId() });
    return {};
  },
});

/** Deletes an assignment's runs with tickets older than `before`. Runs of tests that were added since have later tickets, and stay. */
export const deleteRunsJob = job({
  name: "autograders.deleteRuns",
  title: "Delete test results",
  inputSchema: z.object({ assignmentId: z.string(), before: z.string() }),
  async run({ input: { assignmentId, before }, write }) {
    const deleteSome = async ({ tx }: Writing) => {
      const runs = await selectRuns(tx)
        .where("assignment_id", "=", assignmentId)
        .where("ticket", "<", before)
        .limit(100)
        .execute();
      for (const run of runs) await deleteRun(tx, run);
      return runs.length > 0;
    };
    while (await write(deleteSome));
    return {};
  },
});
