import { z } from "zod";
import { assignmentIdField, isStaffOfAssignment } from "#slices/assignments/api.ts";
import { operation } from "../tables.ts";
import { loadClassResults } from "./class-results.ts";

export const getStatistics = operation({
  name: "autograders.getTestStatistics",
  summary: "Shows which tests most students fail, and who fails them, by the attempt that counts.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({
    submissions: z
      .array(
        z
          .object({
            submissionId: z.string(),
            name: z.string().meta({ description: "A pseudonym while names are hidden." }),
            studentId: z.string().nullable().meta({ description: "Null while names are hidden." }),
          })
          .meta({ id: "TestedSubmission" }),
      )
      .meta({ description: "Those with results, by name." }),
    withoutResults: z.int().meta({ description: "How many more are waiting, or couldn't be tested." }),
    outdated: z.int().meta({ description: "How many results are from before the tests last changed." }),
    tests: z
      .array(
        z
          .object({
            name: z.string(),
            passed: z.int(),
            failedBy: z.array(z.int()).meta({ description: "Indexes in `submissions`." }),
          })
          .meta({ id: "TestStatistic" }),
      )
      .meta({ description: "The most failed first." }),
  }),
  policy: isStaffOfAssignment,
  async handle({ found, db, slices, now }) {
    const { submissions: all, tests } = await loadClassResults({ database: db, slices, now }, found);
    const tested = all.filter(({ hasResults }) => hasResults);
    return {
      submissions: tested.map(({ submissionId, name, studentId }) => ({ submissionId, name, studentId })),
      withoutResults: all.length - tested.length,
      outdated: tested.filter(({ isOutdated }) => isOutdated).length,
      tests: tests
        .map(({ name, outcomes }) => ({
          name,
          passed: [...outcomes.values()].filter(({ isPassed }) => isPassed).length,
          failedBy: tested.flatMap(({ submissionId }, at) =>
            outcomes.get(submissionId)?.isPassed === false ? at : [],
          ),
        }))
        .filter(({ passed, failedBy }) => passed + failedBy.length > 0)
        .sort((a, b) => b.failedBy.length - a.failedBy.length),
    };
  },
});
