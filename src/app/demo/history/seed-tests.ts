/**
 * An assignment with tests. Most computers have no container engine, so its results are stored: `results.json` has what the test
 * runner gave for these programs. After a change here, choose "Rerun all tests" in a demo with a runner, and store those.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { noResults, ProgramTests, TestResult } from "#slices/autograders/stored-values.ts";
import type { AutogradersTables } from "#slices/autograders/tables.ts";
import { toHundredths } from "#slices/grading/api.ts";
import { backdateSubmission } from "../backdate.ts";
import type { DemoCaller } from "../demo-caller.ts";
import { knownStudents, newStudents } from "./class.ts";
import { instructor } from "./seed-course.ts";

const folder = join(import.meta.dirname, "../content/python/pack");

const instructions = `Write \`pack\`, which shortens each run of the same letter: \`aaabcc\` becomes \`3ab2c\`. A single letter stays as it is, and so does an empty text. Capital and small letters are different.

Start from the attached \`main.py\`, and submit it when you're done.

> **The test results in this demo are stored.** To test a new attempt or rerun the tests, install Podman or Docker on this computer. An admin can check that under Integrations → Test runner.`;

const program = ProgramTests.parse({
  language: "python",
  tests: [
    { name: "The example", input: "aaabcc", expected: "[3ab2c]", points: 2 },
    { name: "Nothing to pack", input: "python", expected: "[python]", points: 1 },
    { name: "A letter comes back", input: "aabaad", expected: "[2ab2ad]", points: 2 },
    { name: "Twelve in a row", input: "zzzzzzzzzzzzy", expected: "[12zy]", points: 2 },
    { name: "Capital letters", input: "AAaab", expected: "[2A2ab]", points: 1 },
    { name: "An empty text", input: " ", expected: "[]", points: 2 },
  ],
});

/** By the name of each student's program, which is the start of their address. */
const StoredResults = z.record(z.string(), z.array(TestResult));

export async function seedTests(caller: DemoCaller, courseId: string, now: number): Promise<void> {
  const { assignmentId } = await caller.call<{ assignmentId: string }>(
    instructor,
    "assignments.createAssignment",
    {
      courseId,
      title: "Pack a text",
      instructions,
      pointsMax: 10,
      published: true,
    },
  );
  const upload = async (email: string, name: string) => ({
    assignmentId,
    uploadId: await caller.upload(email, "main.py", await readFile(join(folder, `${name}.py`))),
  });
  await caller.call(instructor, "assignments.addAssignmentAttachment", await upload(instructor, "starter"));

  const stored = StoredResults.parse(JSON.parse(await readFile(join(folder, "results.json"), "utf8")));
  const runs: AutogradersTables["test_runs"][] = [];
  const ids = { assignment_id: assignmentId, course_id: courseId };
  for (const [name, tests] of Object.entries(stored)) {
    const student = [...knownStudents, ...newStudents].find(({ email }) => email.startsWith(`${name}@`));
    const { email } = present(student, "a program is a student's");
    const { submissionId } = await caller.call<{ submissionId: string }>(
      email,
      "assignments.submitAssignment",
      await upload(email, name),
    );
    await backdateSubmission(caller.kernel, submissionId, {
      at: now - 9 * dayMs + runs.length * 5 * hourMs,
      dueAt: now,
    });
    const points = tests.reduce((sum, test) => sum + (test.points ?? 0), 0);
    runs.push({
      ...{ ...ids, submission_id: submissionId, attempt: 1, edition: 1 },
      ...{ state: "done", ticket: "", interruptions: 0, is_rerun: false, is_withheld: false, failure: null },
      ...{ score_hundredths: toHundredths(points), extra_hundredths: null, main_file: null },
      results: { ...noResults, tests, points, mainFile: "main.py" },
    });
  }
  // The tests come last, and not through `setTests`. A run would look for a container engine, and download its images.
  await caller.kernel.settle();
  await caller.kernel.store.write(async ({ database }) => {
    const db = tablesOf<AutogradersTables>(database);
    await db
      .insertInto("autograders")
      .values({ ...ids, version: 1, edition: 1, program, seconds: 5, mebibytes: 512, runs_per_day: null })
      .execute();
    await db.insertInto("test_runs").values(runs).execute();
  });
}
