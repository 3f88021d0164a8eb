/**
 * How scores become grades. A person decides when, and sees what would change. The assignments slice keeps the tests' points apart
 * from a grader's, so neither is ever guessed from the other.
 */

import { z } from "zod";
import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gradesIn } from "#slices/activities/api.ts";
import {
  applyTestScores,
  assignmentIdField,
  isStaffOfAssignment,
  loadTestedWork,
  pointsField,
  submissionIdField,
  testedAttempts,
  testScores,
} from "#slices/assignments/api.ts";
import { addsToTests, currentRubric, fromHundredths, toHundredths } from "#slices/grading/api.ts";
import { runsOfSubmission, selectRuns, settingsOf } from "./rows.ts";
import { hasTestedCode, TestFailure } from "./stored-values.ts";
import type { AutogradersTables } from "./tables.ts";
import { operation } from "./tables.ts";

type Assignment = Parameters<typeof loadTestedWork>[1];

/** A run keeps its score while it's repeated. */
export const scoresOfRuns = testScores(async (database, submissionIds) => {
  const runs = await selectRuns(tablesOf(database)).where("submission_id", "in", submissionIds).execute();
  return runs.flatMap(
    ({
      submission_id: submissionId,
      attempt,
      score_hundredths: hundredths,
      extra_hundredths: extraHundredths,
    }) => (hundredths === null ? [] : { submissionId, attempt, hundredths, extraHundredths }),
  );
});

export const attemptsWithRuns = testedAttempts(async (database, submissionId) =>
  (await runsOfSubmission(tablesOf(database), submissionId))
    .filter(hasTestedCode)
    .map(({ attempt }) => attempt),
);

/** Each submission with its runs, and what applying their scores would do. Nothing is applied while one of them is still to come. */
async function loadScores(looking: Looking, assignment: Assignment, ids?: readonly string[]) {
  const { tested, ...grading } = await loadTestedWork(looking, assignment, ids);
  const all = selectRuns(tablesOf<AutogradersTables>(looking.database)).where(
    "assignment_id",
    "=",
    assignment.id,
  );
  const found = await (ids === undefined ? all : all.where("submission_id", "in", ids)).execute();
  const runsOf = Map.groupBy(found, (run) => run.submission_id);
  const scores = tested.map((work) => {
    const runs = runsOf.get(work.submissionId) ?? [];
    const run = runs.find(({ attempt }) => attempt === work.attempt);
    const isDone = run !== undefined && runs.every(({ state }) => state === "done");
    // If the tests failed, the last attempt could be the best, so an earlier one's score must not become the grade.
    const hasFailed = run !== undefined && run.failure !== null && run.failure !== "files";
    return { ...work, run, isDone, next: isDone && !hasFailed ? work.next : null };
  });
  return { scores, ...grading };
}

const pointsOf = (hundredths: number | null | undefined) =>
  typeof hundredths === "number" ? fromHundredths(hundredths) : null;

/** What a grader of this attempt starts from: its points with today's score. Null if that's what its grade already has. */
export async function newGradeOf(
  looking: Looking,
  assignment: Assignment,
  { submissionId, attempt }: { readonly submissionId: string; readonly attempt: number },
): Promise<number | null> {
  const [work] = (await loadTestedWork(looking, assignment, [submissionId])).tested;
  return work?.next == null ? null : pointsOf(work.startOf(attempt));
}

export const listScores = operation({
  name: "autograders.listTestScores",
  summary: "Lists the test score of each submission, and whose grade would change if you applied the scores.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({
    hasTwoGraders: z.boolean().meta({ description: "Then the graders enter every grade themselves." }),
    needsRubric: z.boolean().meta({
      description:
        "A rubric adds to the tests, so a submission has no grade until a grader has filled it in.",
    }),
    gradesWithoutTests: z.int().meta({
      description:
        "How many grades lack the points that the rubric leaves to tests, and can't get them by applying scores: there are no tests, or two graders.",
    }),
    scores: z.array(
      z
        .object({
          submissionId: z.string(),
          name: z.string().meta({ description: "A pseudonym while names are hidden." }),
          studentId: z.string().nullable().meta({ description: "Null while names are hidden." }),
          isDone: z.boolean(),
          isOutdated: z.boolean().meta({ description: "The tests have changed since." }),
          failure: TestFailure.nullable(),
          score: z.number().nullable().meta({ description: "Of the attempt that would count." }),
          grade: z.number().nullable().meta({ description: "Before deductions and late deductions." }),
          isGradedByHand: z
            .boolean()
            .meta({ description: "A grader has replaced the score, so the tests don't change it." }),
          newGrade: z.number().nullable().meta({ description: "Null if nothing would change." }),
          points: z.number().nullable().meta({ description: "`grade` after its deductions." }),
          newPoints: z.number().nullable().meta({ description: "`newGrade` after its deductions." }),
          isProvisional: z.boolean().meta({
            description:
              "Whether no one has graded it by hand or released its grade. Either would end the student's attempts.",
          }),
          hasMoreTime: z.boolean().meta({
            description:
              "Whether they have a later deadline than the class, which hasn't passed. False while names are hidden.",
          }),
        })
        .meta({ id: "TestScore" }),
    ),
  }),
  policy: isStaffOfAssignment,
  async handle({ db, slices, now, found: { row } }) {
    const settings = await settingsOf(db, row.id);
    const looking = { database: db, slices, now };
    if (settings === undefined) {
      const needsRubric = addsToTests(await currentRubric(db, row.id));
      const works = needsRubric ? (await loadTestedWork(looking, row)).tested : [];
      const gradesWithoutTests = works.filter(({ lacksTestPoints }) => lacksTestPoints).length;
      return { hasTwoGraders: false, needsRubric, gradesWithoutTests, scores: [] };
    }
    const { scores, ...grading } = await loadScores(looking, row);
    return {
      ...grading,
      gradesWithoutTests: scores.filter(
        ({ lacksTestPoints, run }) => grading.hasTwoGraders && lacksTestPoints && run?.score_hundredths,
      ).length,
      scores: scores
        .map(
          ({
            submissionId,
            name,
            studentId,
            isDone,
            isGradedByHand,
            isProvisional,
            hasMoreTime,
            run,
            start,
            next,
            ...after
          }) => ({
            ...{ submissionId, name, studentId, isDone, isGradedByHand, isProvisional, hasMoreTime },
            isOutdated: run?.state === "done" && run.edition !== settings.edition,
            failure: run?.failure ?? null,
            score: pointsOf(run?.score_hundredths),
            grade: pointsOf(start),
            newGrade: pointsOf(next),
            points: pointsOf(after.hundredths),
            newPoints: next === null ? null : pointsOf(after.nextHundredths),
          }),
        )
        .sort((a, b) => a.name.localeCompare(b.name) || a.submissionId.localeCompare(b.submissionId)),
    };
  },
});

export const applyScores = operation({
  name: "autograders.applyTestScores",
  summary:
    "Turns test scores into grades. Points given by hand, deductions and feedback stay. It releases nothing, and students can still submit.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject({
    assignmentId: assignmentIdField,
    changes: z
      .array(
        z
          .strictObject({ submissionId: submissionIdField, newGrade: pointsField })
          .meta({ id: "TestScoreChange" }),
      )
      .min(1)
      .max(25)
      .meta({
        description: "From `listTestScores`. One that is no longer true is skipped, and so is your own work.",
      }),
  }),
  output: z.object({ applied: z.int() }),
  policy: isStaffOfAssignment,
  changesGrades: ({ found }) => ({ ...gradesIn(found.row), isGiven: (id) => id === found.row.id }),
  async handle(context) {
    const { tx, input, found, slices, now } = context;
    const seen = new Map(
      input.changes.map(({ submissionId, newGrade }) => [submissionId, toHundredths(newGrade)]),
    );
    let applied = 0;
    const { scores } = await loadScores({ database: tx, slices, now }, found.row, [...seen.keys()]);
    for (const work of scores.filter(({ submissionId, next }) => next === seen.get(submissionId)))
      applied += Number(await applyTestScores(tx, { ...context, access: found.access }, work));
    return { applied };
  },
});
