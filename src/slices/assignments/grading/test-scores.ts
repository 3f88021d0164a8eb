/** The scores of automatic tests. They become part of a grade when a person applies them, or grades the submission. */

import type { School } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { contributionPoint, gather } from "#kernel/contributions/point.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import type { Score } from "#slices/grading/api.ts";
import { loadParticipation } from "../submissions/own-attempts.ts";

interface TestScore {
  readonly submissionId: string;
  readonly attempt: number;
  readonly hundredths: number;
  /** How much of it is extra credit, or null. */
  readonly extraHundredths: number | null;
}

/** Reads the current score of each attempt of these submissions that has one. The list is never empty. */
export const testScores =
  contributionPoint<
    (database: Database, submissionIds: readonly string[]) => Promise<readonly TestScore[]>
  >();

/** Reads which attempts of a submission have been tested, whether or not that gave a score. */
export const testedAttempts =
  contributionPoint<(database: Database, submissionId: string) => Promise<readonly number[]>>();

/** Today's scores of these submissions. As in the gradebook, more than twice the points is taken for a mistake. */
async function loadTestScores(
  { database, slices }: School,
  { points_max_hundredths: max }: ActivityRow,
  submissionIds: readonly string[],
) {
  const scores = await gather(submissionIds.length === 0 ? [] : testScores.of(slices), (read) =>
    read(database, submissionIds),
  );
  return scores.map((score) => ({
    ...score,
    extraHundredths: Math.min(score.extraHundredths ?? 0, max) || null,
  }));
}

/** What today's score of an attempt counts, or null. `ceiling` is the most that its grade can be: the assignment's points and any extra credit. */
export async function loadTestScore(
  school: School,
  assignment: ActivityRow,
  submissionId: string,
  attempt: number,
) {
  const scores = await loadTestScores(school, assignment, [submissionId]);
  const score = scores.find((each) => each.attempt === attempt);
  const ceiling = assignment.points_max_hundredths + (score?.extraHundredths ?? 0);
  return {
    hundredths: score === undefined ? null : Math.min(Math.max(0, score.hundredths), ceiling),
    ceiling,
  };
}

/** Returns a function that gives the parts which are new or different in one student's scores if today's test scores are applied. */
export async function loadNewTestParts(
  { database, slices }: School,
  assignment: ActivityRow,
  submissionIds: readonly string[],
) {
  const found = await loadTestScores({ database, slices }, assignment, submissionIds);
  const bySubmission = Map.groupBy(found, ({ submissionId }) => submissionId);
  const { countableAttempts } = await loadParticipation(tablesOf(database), [...bySubmission.keys()]);
  return (work_id: string, student_id: string, scores: readonly Score[]): Score[] =>
    (bySubmission.get(work_id) ?? [])
      .filter(({ attempt }) => countableAttempts(student_id, work_id).some((own) => own.attempt === attempt))
      .filter(
        ({ attempt, hundredths, extraHundredths }) =>
          !scores.some(
            (each) =>
              each.source === "tests" &&
              each.attempt === attempt &&
              each.hundredths === hundredths &&
              each.extra_hundredths === extraHundredths,
          ),
      )
      .map(({ attempt, hundredths, extraHundredths }) => ({
        ...{ work_id, student_id, attempt, part_id: "tests", source: "tests" as const },
        ...{ activity_id: assignment.id, course_id: assignment.course_id },
        ...{
          hundredths,
          extra_hundredths: extraHundredths,
          hundredths_max: assignment.points_max_hundredths,
        },
        ...{
          replaces_tests: false,
          tests_by_hand: null,
          is_adjusted: false,
          waives_lateness: false,
          rubric_version: null,
          levels: null,
          chosen_levels: null,
          exact_shares: null,
          deductions: null,
        },
        ...{ feedback: "", graded_by: "", graded_at: 0 },
      }));
}
