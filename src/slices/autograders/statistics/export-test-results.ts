import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { lookUp } from "#base/look-up.ts";
import { gather } from "#kernel/contributions/point.ts";
import { csvText } from "#kernel/csv/csv-text.ts";
import { safeName } from "#kernel/files/archive-names.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { assignmentIdField, isStaffOfAssignment } from "#slices/assignments/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { TestFailure } from "../stored-values.ts";
import { operation } from "../tables.ts";
import { loadClassResults } from "./class-results.ts";

const failureTexts: Readonly<Record<TestFailure, string>> = {
  time: "timed out",
  memory: "out of memory",
  output: "too much output",
  disk: "out of disk space",
  crash: "crashed",
  files: "unusable files",
  main_file: "no file chosen",
  build: "autograder not built",
  no_results: "no results",
  bad_results: "unreadable results",
  incomplete: "autograder failed",
  runner: "runner failed",
  tampered: "results may be forged",
};

/** A line for each submission, with two columns for each test. While names are hidden, it only has pseudonyms. */
export const exportResults = operation({
  name: "autograders.exportTestResults",
  summary: "Exports each submission's result and points in each test as CSV, by the attempt that counts.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: TextFile,
  policy: isStaffOfAssignment,
  async handle({ found, db, slices, now }) {
    const { submissions, tests } = await loadClassResults({ database: db, slices, now }, found);
    const studentIds = submissions.flatMap(({ studentId }) => studentId ?? []);
    const people = new Map(await gather([...batchesOf(studentIds, 500)], (ids) => peopleByIds(db, ids)));
    const titles = tests.flatMap(({ name, pointsMax }) => [
      `${name}: Result`,
      pointsMax === null ? `${name}: Points` : `${name}: Points out of ${pointsMax}`,
    ]);
    const lines = submissions.map(({ submissionId, name, studentId, hundredths, attempt, ...run }) => {
      const person = lookUp(people, studentId);
      const cells = tests.flatMap(({ outcomes }) => {
        const { isPassed = null, points = null, failure = null } = outcomes.get(submissionId) ?? {};
        const result = isPassed === null ? null : isPassed ? "passed" : "failed";
        return [failure === null ? result : failureTexts[failure], points];
      });
      const score = hundredths === null ? null : fromHundredths(hundredths);
      const problem = run.failure && failureTexts[run.failure];
      return [person?.studentNumber ?? "", name, person?.email ?? "", attempt, score, problem, ...cells];
    });
    return {
      fileName: safeName(`${found.row.title} test results.csv`),
      mediaType: "text/csv; charset=utf-8",
      text: csvText(
        [["Student ID", "Name", "Email", "Attempt", "Score", "Why no score", ...titles], ...lines],
        { bom: true },
      ),
    };
  },
});
