/** Each submission's results, by the attempt that counts. A class's results are large, so only call it in a heavy read. */
import { batchesOf } from "#base/batches.ts";
import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { listSubmitted, loadTestedWork } from "#slices/assignments/api.ts";
import { visibleInWork } from "#slices/courses/api.ts";
import { settingsOf } from "../rows.ts";
import type { TestResult } from "../stored-values.ts";
import type { AutogradersTables } from "../tables.ts";

const submissionsAtOnce = 50;
/** An unprotected autograder lets a student invent tests. Those that the fewest submissions have are left out. */
const testsMax = 500;

type Outcome = Pick<TestResult, "points" | "isPassed" | "failure">;
type Found = Parameters<typeof visibleInWork>[1] & { readonly row: Parameters<typeof loadTestedWork>[1] };

interface ClassTest {
  readonly name: string;
  readonly pointsMax: number | null;
  /** By the id of the submission. */
  readonly outcomes: Map<string, Outcome>;
}

/** Only what the reader may see. Submissions are sorted by name, and tests are in the order of the results. */
export async function loadClassResults(looking: Looking, found: Found) {
  const db = tablesOf<AutogradersTables>(looking.database);
  const settings = await settingsOf(db, found.row.id);
  if (settings === undefined) return { submissions: [], tests: [] };
  const ids = (await listSubmitted(db, found.row.id, await visibleInWork(db, found, found.row))).map(
    ({ id }) => id,
  );
  const tests = new Map<string, ClassTest>();
  const submissions = [];
  for (const some of batchesOf(ids, submissionsAtOnce)) {
    const { tested } = await loadTestedWork(looking, found.row, some);
    if (tested.length === 0) continue;
    const runs = await db
      .selectFrom("test_runs")
      .select(["submission_id", "edition", "score_hundredths", "failure", "results"])
      .where(({ or, and }) =>
        or(tested.map(({ submissionId: submission_id, attempt }) => and({ submission_id, attempt }))),
      )
      .orderBy("submission_id")
      .execute();
    for (const { submission_id, results } of runs) addResults(tests, submission_id, results?.tests ?? []);
    for (const { submissionId, name, studentId, attempt } of tested) {
      const run = runs.find((each) => each.submission_id === submissionId);
      const hasResults = (run?.results?.tests.length ?? 0) > 0;
      const isOutdated = hasResults && run?.edition !== settings.edition;
      submissions.push({
        submissionId,
        name,
        studentId,
        // The number of attempts could tell whose pseudonym it is.
        attempt: studentId === null ? null : attempt,
        failure: run?.failure ?? null,
        hasResults,
        isOutdated,
        hundredths: run?.score_hundredths ?? null,
      });
    }
  }
  const all = [...tests.values()];
  const kept = new Set(all.toSorted((a, b) => b.outcomes.size - a.outcomes.size).slice(0, testsMax));
  return {
    submissions: submissions.sort(
      (a, b) => a.name.localeCompare(b.name) || a.submissionId.localeCompare(b.submissionId),
    ),
    tests: all.filter((test) => kept.has(test)),
  };
}

/** Tests have no ids, so they are told apart by their name, and by their order if several share one. */
function addResults(
  tests: Map<string, ClassTest>,
  submissionId: string,
  results: readonly TestResult[],
): void {
  const seen = new Map<string, number>();
  for (const { name, points, pointsMax, isPassed, failure } of results) {
    if (isPassed === null && points === null) continue;
    const number = (seen.get(name) ?? 0) + 1;
    seen.set(name, number);
    const key = `${number} ${name}`;
    const test = tests.get(key) ?? {
      name: number === 1 ? name : `${name} (${number})`,
      pointsMax,
      outcomes: new Map(),
    };
    tests.set(key, test);
    test.outcomes.set(submissionId, { points, isPassed, failure });
  }
}
