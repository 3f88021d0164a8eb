/** The pages of an assignment with tests. Browser tests have no container engine, so the results are made here. */
import { present } from "#base/assert.ts";
import { tablesOf } from "#engines/store/port.ts";
import { scriptedRunner } from "#slices/autograders/fixtures.ts";
import { runOf, setRun } from "#slices/autograders/rows.ts";
import { testProgram } from "#slices/autograders/runs/program-results.ts";
import { ProgramTests } from "#slices/autograders/stored-values.ts";
import type { Demo } from "../demo.ts";
import { soon } from "../soon.ts";

const program = ProgramTests.parse({
  language: "python",
  tests: [
    { name: "A day in March", input: "12", expected: "Hours of daylight:\n12", points: 4 },
    { name: "The polar night", input: "-1", expected: "Hours of daylight:\n0", points: 4 },
    {
      name: "Midsummer",
      input: "24",
      expected: "Hours of daylight:\n24",
      points: 2,
      visibility: "after_published",
    },
  ],
});

export async function autograderPagesOf(demo: Demo, courseId: string) {
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    courseId,
    title: "Hours of daylight",
    pointsMax: 10,
    acceptsText: true,
    published: true,
  });
  await demo.call("ines", "autograders.setTests", { assignmentId, version: 0, program });
  const { version } = await demo.call<{ version: number }>("mira", "assignments.saveDraft", {
    assignmentId,
    version: 0,
    text: "print(input())",
  });
  const { submissionId } = await demo.call<{ submissionId: string }>("mira", "assignments.submitDraft", {
    assignmentId,
    version,
  });
  const results = await testProgram(
    { runner: scriptedRunner, signal: new AbortController().signal },
    { program, seconds: 1, mebibytes: 256 },
    {
      files: [{ path: "main.py", content: Buffer.from("<<<Hours of daylight:\nINPUT>>>") }],
      dataFiles: [],
      chosen: null,
    },
  );
  await soon(async () => {
    await demo.kernel.store.write(async ({ database }) => {
      const run = present(
        await runOf(tablesOf(database), { submission_id: submissionId, attempt: 1 }),
        "it's in line",
      );
      await setRun(tablesOf(database), run, { state: "done", edition: 1, results, score_hundredths: 600 });
    });
  });
  const path = `/courses/${courseId}/assignments/${assignmentId}`;
  return [
    { name: "tests", who: "ines", path: `${path}/tests` },
    { name: "tests-edit", who: "ines", path: `${path}/tests/edit` },
    { name: "test-statistics", who: "ines", path: `${path}/statistics` },
    { name: "similar-programs", who: "ines", path: `${path}/similarity` },
    { name: "test-results", who: "mira", path },
    { name: "test-runner", who: "rowan", path: "/integrations/test-runner" },
  ] as const;
}
