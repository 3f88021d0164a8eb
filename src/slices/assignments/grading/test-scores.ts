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
}

/** Reads the current score of each attempt of these submissions that has one. The list is never empty. */
export const testScores =
  contributionPoint<
    (database: Database, submissionIds: readonly string[]) => Promise<readonly TestScore[]>
  >();

/** Returns a function that gives the parts which are new or different in one student's scores if today's test scores are applied. */
export async function loadNewTestParts(
  { database, slices }: School,
  assignment: ActivityRow,
  submissionIds: readonly string[],
) {
  const found = await gather(submissionIds.length === 0 ? [] : testScores.of(slices), (read) =>
    read(database, submissionIds),
  );
  const bySubmission = Map.groupBy(found, ({ submissionId }) => submissionId);
  const { countableAttempts } = await loadParticipation(tablesOf(database), [...bySubmission.keys()]);
  return (work_id: string, student_id: string, scores: readonly Score[]): Score[] =>
    (bySubmission.get(work_id) ?? [])
      .filter(({ attempt }) => countableAttempts(student_id, work_id).some((own) => own.attempt === attempt))
      .filter(
        ({ attempt, hundredths }) =>
          !scores.some(
            (each) => each.source === "tests" && each.attempt === attempt && each.hundredths === hundredths,
          ),
      )
      .map(({ attempt, hundredths }) => ({
        ...{ work_id, student_id, attempt, part_id: "tests", source: "tests" as const },
        ...{ activity_id: assignment.id, course_id: assignment.course_id },
        ...{ hundredths, hundredths_max: assignment.points_max_hundredths },
        ...{
          replaces_tests: false,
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
