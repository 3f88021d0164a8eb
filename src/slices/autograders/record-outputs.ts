/** Fills in the expected outputs from the instructor's solution. Nothing is stored, so they can check them before they save. */

import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { UnusableFiles } from "#engines/sandbox/pack-files.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { assignmentIdField, isStaffOfAssignment } from "#slices/assignments/api.ts";
import { programLimits } from "./edit-tests.ts";
import { linesOf } from "./programs/compare.ts";
import { findProgram } from "./programs/find-program.ts";
import { programOrderOf } from "./programs/program-order.ts";
import { autograderOf, dataFilesOf, fileNamed, isReady, runnerState } from "./rows.ts";
import { answerOf, compilerOutputOf } from "./runs/program-results.ts";
import { readFiles } from "./runs/submitted-files.ts";
import { ProgramTests, shortened, TestFailure, testsMax, testText, textLengthFor } from "./stored-values.ts";
import { operation } from "./tables.ts";

const RecordedOutput = z
  .object({
    expected: z.string().nullable().meta({ description: "Null if the solution failed with this input." }),
    failure: TestFailure.nullable(),
    errors: z.string().meta({ description: "What it printed about that." }),
  })
  .meta({ id: "RecordedOutput" });

export const recordOutputs = operation({
  name: "autograders.recordTestOutputs",
  summary: "Runs your solution from `trySolution` with these inputs, and returns its output for each.",
  kind: "stream",
  deadlineMs: 10 * minuteMs,
  input: ProgramTests.pick({ language: true, isForFunction: true, mainFile: true }).extend({
    assignmentId: assignmentIdField,
    inputs: z.array(testText).min(1).max(testsMax),
  }),
  chunks: { output: RecordedOutput },
  policy: isStaffOfAssignment,
  refusals: { no_solution: "failed_precondition", no_runner: "failed_precondition" },
  async *handle({ input, read, services, signal }) {
    const { assignmentId } = input;
    const { solution, data, saved, state } = await read(async (db) => ({
      solution: await fileNamed(db, assignmentId, "solution"),
      data: await dataFilesOf(db, assignmentId),
      saved: await autograderOf(db, assignmentId),
      state: await runnerState(db),
    }));
    if (solution === undefined) throw new Refusal("no_solution", "Upload your solution first.");
    const { runner } = services;
    if (runner === null || !isReady({ ...state, status: await runner.status(signal) }))
      throw new Refusal(
        "no_runner",
        "No test runner is ready. Ask an admin to set one up, or type the expected outputs.",
      );
    try {
      const { main, ...found } = findProgram(await readFiles(services, [fileOf(solution)]), input);
      if (main === null)
        throw new Refusal(
          "no_solution",
          "Your solution has several files. Enter the name of the one to run.",
        );
      const dataFiles = await readFiles(services, data.map(fileOf));
      const order = await programOrderOf(input, { ...found, main, dataFiles }, input.inputs);
      const { seconds, mebibytes } = saved?.program ? saved : programLimits;
      const { compilation, executions } = await runner.runProgram({ ...order, seconds, mebibytes }, signal);
      for (const at of input.inputs.keys()) {
        const execution = executions[at];
        const { failure, answer, rest } = execution
          ? answerOf(input, execution)
          : { failure: "crash" as const, answer: "", rest: compilerOutputOf(compilation) };
        const expected = shortened(linesOf(answer).join("\n"), Infinity);
        const problem = failure ?? (testText.safeParse(expected).success ? null : "output");
        const errors = problem === null ? "" : shortened(rest, textLengthFor(input.inputs.length));
        yield { output: { expected: problem === null ? expected : null, failure: problem, errors } };
      }
    } catch (error) {
      throw error instanceof UnusableFiles ? new Refusal("no_solution", error.message) : error;
    }
  },
});
