/**
 * How scores become grades. A grade ends a student's attempts, so a person decides when. It's the score plus what a grader
 * gave by hand, and that part stays when the score changes.
 */

import { z } from "zod";
import { present } from "#base/assert.ts";
import type { GivenGrade, GradableTask } from "#contributions/gradable.ts";
import { gradesIn } from "#slices/activities/api.ts";
import {
  assignmentIdField,
  fromHundredths,
  gradableAssignment,
  isStaffOfAssignment,
  pointsField,
  setStartPoints,
  submissionIdField,
  toHundredths,
} from "#slices/assignments/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import { selectRuns, setRun, settingsOf } from "./rows.ts";
import { TestFailure } from "./stored-values.ts";
import type { Db, RunRow } from "./tables.ts";
import { operation } from "./tables.ts";

type Scored = Pick<RunRow, "score_hundredths" | "grade_hundredths" | "hand_hundredths">;

/** Before deductions. */
const startOf = (grade: GivenGrade) => toHundredths(grade.details?.startPoints ?? grade.points);

const within = ({ pointsMax }: GradableTask, hundredths: number) =>
  Math.min(Math.max(0, hundredths), toHundredths(pointsMax));

/**
 * The part of a grade that was given by hand. A grader who has entered points since the score last changed saw that score.
 * Null if the grade has nothing to do with the tests: it's from a rubric, or was given without a score.
 */
function byHand(run: Scored, grade: GivenGrade, task: GradableTask): number | null {
  if (grade.levels.length > 0) return null;
  if (startOf(grade) === run.grade_hundredths) return run.hand_hundredths;
  return run.score_hundredths === null ? null : startOf(grade) - within(task, run.score_hundredths);
}

const taskOf = (db: Db, courseId: string, workId: string) =>
  gradableAssignment(db, { courseId, workId, partId: "" });

/** What to store with a run just before its score changes. */
export async function handPointsOf(db: Db, run: RunRow): Promise<Partial<Scored>> {
  const task = await taskOf(db, run.course_id, run.assignment_id);
  const [answer] = (await task?.answers([run.submission_id])) ?? [];
  if (task === null || !answer?.grade || answer.edition !== String(run.attempt)) return {};
  return { grade_hundredths: startOf(answer.grade), hand_hundredths: byHand(run, answer.grade, task) };
}

/** Each submission with its latest run, and the points that its grade should have if it has others. */
async function loadScores(
  db: Db,
  { id, course_id }: { readonly id: string; readonly course_id: string },
  ids?: readonly string[],
) {
  const task = present(await taskOf(db, course_id, id), "the policy has found it");
  const all = selectRuns(db).where("assignment_id", "=", id);
  const runs = await (ids === undefined ? all : all.where("submission_id", "in", ids)).execute();
  const byAttempt = new Map(runs.map((run) => [`${run.submission_id} ${run.attempt}`, run]));
  const scores = (await task.answers(ids)).map((answer) => {
    const run = byAttempt.get(`${answer.id} ${answer.edition}`);
    const start = answer.grade && startOf(answer.grade);
    const hand = run === undefined ? null : answer.grade === null ? 0 : byHand(run, answer.grade, task);
    const score = run?.state === "done" && task.byHandBecause === null ? run.score_hundredths : null;
    const sum = score === null || hand === null ? start : within(task, within(task, score) + hand);
    return { answer, run, start, hand, next: sum === start ? null : sum };
  });
  return { scores, hasTwoGraders: task.byHandBecause !== null };
}

const pointsOf = (hundredths: number | null | undefined) =>
  typeof hundredths === "number" ? fromHundredths(hundredths) : null;

/** What a grader starts from: the points that applying the score would give. Null if that would change nothing. */
export async function newGradeOf(
  db: Db,
  assignment: Parameters<typeof loadScores>[1],
  submissionId: string,
): Promise<number | null> {
  return pointsOf((await loadScores(db, assignment, [submissionId])).scores[0]?.next);
}

export const listScores = operation({
  name: "autograders.listTestScores",
  summary: "Lists the test score of each submission, and whose grade would change if you applied the scores.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({
    hasTwoGraders: z.boolean().meta({ description: "Then the graders enter every grade themselves." }),
    scores: z.array(
      z
        .object({
          submissionId: z.string(),
          name: z.string().meta({ description: "A pseudonym while names are hidden." }),
          isDone: z.boolean(),
          isOutdated: z.boolean().meta({ description: "The tests have changed since." }),
          failure: TestFailure.nullable(),
          score: z.number().nullable(),
          grade: z.number().nullable().meta({ description: "Before deductions and late deductions." }),
          isGradedByHand: z
            .boolean()
            .meta({ description: "With a rubric or without a score, so the tests don't change it." }),
          newGrade: z.number().nullable().meta({ description: "Null if nothing would change." }),
        })
        .meta({ id: "TestScore" }),
    ),
  }),
  policy: isStaffOfAssignment,
  async handle({ db, found: { row } }) {
    const settings = await settingsOf(db, row.id);
    if (settings === undefined) return { hasTwoGraders: false, scores: [] };
    const { scores, hasTwoGraders } = await loadScores(db, row);
    return {
      hasTwoGraders,
      scores: scores
        .map(({ answer, run, start, hand, next }) => ({
          submissionId: answer.id,
          name: answer.label,
          isDone: run?.state === "done",
          isOutdated: run?.state === "done" && run.edition !== settings.edition,
          failure: run?.failure ?? null,
          score: pointsOf(run?.score_hundredths),
          grade: pointsOf(start),
          isGradedByHand: start !== null && hand === null,
          newGrade: pointsOf(next),
        }))
        .sort((a, b) => a.name.localeCompare(b.name) || a.submissionId.localeCompare(b.submissionId)),
    };
  },
});

export const applyScores = operation({
  name: "autograders.applyTestScores",
  summary:
    "Turns test scores into grades. Points given by hand, deductions and feedback stay. It releases nothing.",
  kind: "command",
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
    const { tx, input, found, actor } = context;
    const seen = new Map(
      input.changes.map(({ submissionId, newGrade }) => [submissionId, toHundredths(newGrade)]),
    );
    let applied = 0;
    for (const { answer, run, hand, next } of (await loadScores(tx, found.row, [...seen.keys()])).scores) {
      if (
        run === undefined ||
        next === null ||
        next !== seen.get(answer.id) ||
        answer.authorIds.includes(changedBy(actor))
      )
        continue;
      await setStartPoints(tx, { ...context, access: found.access }, answer.id, next);
      await setRun(tx, run, { grade_hundredths: next, hand_hundredths: hand });
      applied++;
    }
    return { applied };
  },
});
