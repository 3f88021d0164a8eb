/** An assignment with an autograder, in the school for the authorization matrix. */

import type { JsonObject } from "#base/json.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { autograderZip } from "#slices/autograders/fixtures.ts";
import type { BuiltPerson } from "#slices/identity/fixtures.ts";

/** Fills every table of autograders, and returns an input for each operation. */
export async function autograderInputs(
  kernel: TestKernel,
  { instructor, student }: Readonly<Record<"instructor" | "student", BuiltPerson>>,
  courseId: string,
): Promise<Record<string, JsonObject>> {
  const { assignmentId } = await kernel.must<{ assignmentId: string }>(
    instructor.token,
    "assignments.createAssignment",
    {
      courseId,
      title: "Add two numbers",
      pointsMax: 10,
      published: true,
    },
  );
  const uploadId = await kernel.upload(`person:${instructor.id}`, "autograder.zip", await autograderZip());
  await kernel.must(instructor.token, "autograders.uploadAutograder", { assignmentId, uploadId });
  // Jobs take random bytes, so they must run at the same point in every school.
  await kernel.kernel.settle();
  const { submissionId } = await kernel.must<{ submissionId: string }>(
    student.token,
    "assignments.submitAssignment",
    {
      assignmentId,
      uploadId: await kernel.upload(`person:${student.id}`, "main.py", Buffer.from("print(3)")),
    },
  );
  await kernel.kernel.settle();
  const upload = { assignmentId, uploadId: "any" };
  return {
    getTests: { assignmentId },
    setTests: { assignmentId, version: 1, runsPerDay: 3 },
    uploadAutograder: upload,
    downloadAutograder: { assignmentId },
    trySolution: upload,
    addTestDataFile: upload,
    removeTestDataFile: { assignmentId, fileName: "words.txt" },
    recordTestOutputs: { assignmentId, language: "python", inputs: ["1 2"] },
    getDraftProgram: { assignmentId },
    chooseMainFile: { submissionId, attempt: 1, path: "main.py" },
    removeTests: { assignmentId },
    getTestTerms: { assignmentId },
    getTestResults: { submissionId },
    rerunTests: { assignmentId },
    listTestScores: { assignmentId },
    getTestStatistics: { assignmentId },
    exportTestResults: { assignmentId },
    applyTestScores: { assignmentId, changes: [{ submissionId, newGrade: 1 }] },
    getTestRunner: {},
    checkTestRunner: {},
    acceptUnenforcedLimits: { limits: [] },
  };
}
