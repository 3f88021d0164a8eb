/** Writes submission_metadata.json. The format is at https://gradescope-autograders.readthedocs.io/en/latest/submission_metadata/. */

import { hash } from "node:crypto";
import { present } from "#base/assert.ts";
import { datesOf, loadHistory, reviewedAssignments } from "#slices/assignments/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { isTrial } from "../rows.ts";
import type { Results } from "../stored-values.ts";
import type { Db, RunRow } from "../tables.ts";

/** Gradescope's ids are numbers. */
const numberOf = (id: string) => hash("sha256", id, "buffer").readUInt32BE() >>> 1;

/** Autograders parse exactly this form: six decimals and an offset. */
const timeOf = (at: number | null) =>
  at === null ? null : new Date(at).toISOString().replace("Z", "000+00:00");

const datesFor = ({ availableFrom, dueAt, untilAt }: ReturnType<typeof datesOf>) => ({
  release_date: timeOf(availableFrom ?? 0),
  // Gradescope always has a due date, so we use a distant one if there is none.
  due_date: timeOf(dueAt ?? untilAt ?? Date.UTC(2100, 0)),
  late_due_date: timeOf(untilAt),
});

const outputOf = ({ text, isMarkdown }: Results["output"]) => ({
  output: text,
  output_format: isMarkdown ? "md" : "ansi",
});

/** Autograders that limit attempts write these back as their own results. */
function resultsFileOf({ points, output, visibility, tests, extraData }: Results) {
  return {
    score: points,
    ...outputOf(output),
    visibility,
    extra_data: JSON.parse(extraData),
    tests: tests.map((test) => ({
      name: test.name,
      score: test.points,
      max_score: test.pointsMax,
      ...(test.isPassed !== null && { status: test.isPassed ? "passed" : "failed" }),
      ...outputOf(test.output),
      visibility: test.visibility,
    })),
  };
}

/** With anonymous grading it names no one, because graders read what the autograder prints. */
export async function metadataOf(
  db: Db,
  run: RunRow,
  authorIds: readonly string[],
  now: number,
): Promise<string> {
  const { row: assignment } = present(
    (await reviewedAssignments(db, [run.assignment_id])).get(run.assignment_id),
    "a run has an assignment",
  );
  const history = await loadHistory(db, run.submission_id, null);
  const receivedAt = (attempt: number) =>
    history?.attempts.find((each) => each.attempt === attempt)?.received_at ?? now;
  const people = await peopleByIds(db, assignment.anonymous ? [] : [...authorIds]);
  const earlier = await db
    .selectFrom("test_runs")
    .select(["attempt", "score_hundredths", "failure", "results"])
    .where("submission_id", "=", run.submission_id)
    .where("attempt", "<", run.attempt)
    .orderBy("attempt")
    .execute();
  return JSON.stringify({
    id: numberOf(`${run.submission_id} ${run.attempt}`),
    created_at: timeOf(receivedAt(run.attempt)),
    assignment: {
      ...datesFor(datesOf(assignment)),
      id: numberOf(assignment.id),
      course_id: numberOf(assignment.course_id),
      title: assignment.title,
      total_points: fromHundredths(assignment.points_max_hundredths).toFixed(2),
      group_submission: assignment.group_set_id !== null,
      group_size: assignment.group_set_id === null ? null : authorIds.length,
    },
    submission_method: "upload",
    users: (isTrial(run) ? [""] : authorIds).map((id) => ({
      id: numberOf(people.has(id) ? id : run.submission_id),
      name: people.get(id)?.name ?? "Student",
      email: people.get(id)?.email ?? "student@example.com",
      sid: null,
      assignment: datesFor(history?.dates ?? datesOf(assignment)),
    })),
    previous_submissions: earlier.map(({ attempt, score_hundredths, failure, results }) => ({
      submission_time: timeOf(receivedAt(attempt)),
      score: fromHundredths(score_hundredths ?? 0),
      autograder_error: failure !== null,
      results: results === null ? {} : resultsFileOf(results),
    })),
  });
}
