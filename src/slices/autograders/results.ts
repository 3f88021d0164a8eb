/** Who sees which results. `shownRun` alone decides that, for pages, the command line and exports. */

import { z } from "zod";
import { hasCome } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import type { Viewing } from "#contributions/subject.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { loadOver } from "#slices/activities/api.ts";
import {
  assignmentIdField,
  attemptForGraders,
  loadAttempt,
  loadHistory,
  seesAssignment,
  seesSubmission,
  submissionIdField,
} from "#slices/assignments/api.ts";
import { teaches } from "#slices/courses/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { runOf, runsOfSubmission, settingsOf, trialOf } from "./rows.ts";
import { countedRuns } from "./runs/follow-submissions.ts";
import { newGradeOf } from "./scores.ts";
import { noResults, Results, TestFailure, TestResult, TestVisibility } from "./stored-values.ts";
import type { Db, RunRow } from "./tables.ts";
import { operation } from "./tables.ts";

export const TestRun = z
  .object({
    state: z
      .enum(["waiting", "paused", "running", "done"])
      .meta({ id: "TestRunState", description: "It's `paused` while no runner is ready." }),
    place: z.int().nullable().meta({ description: "In this assignment's line, from 1." }),
    isWithheld: z
      .boolean()
      .meta({ description: "It was over the daily limit, so the results come with the grade." }),
    failure: TestFailure.nullable().meta({ description: "Why there is no score." }),
    problem: serverText.meta({ description: "What is wrong with the files, or empty." }),
    score: z
      .number()
      .nullable()
      .meta({ description: "Also null until the grade is released, if some tests are hidden." }),
    hasHiddenTests: z.boolean(),
    tests: z.array(TestResult),
    output: Results.shape.output,
    log: z.string(),
  })
  .meta({ id: "TestRun" });
export type TestRun = z.output<typeof TestRun>;

type History = NonNullable<Awaited<ReturnType<typeof loadHistory>>>;

/** What a student can see of one attempt. Their grade doesn't open what waits for the closing date: classmates could copy it. */
export async function reachOf(
  looking: Omit<Viewing, "actor">,
  { assignment, releasedAttempt }: History,
  attempt: number,
): Promise<TestVisibility[]> {
  const reach: TestVisibility[] = ["visible"];
  const overOf = await loadOver(looking, [assignment.course_id]);
  if (hasCome((await overOf(assignment.id)).at, looking.now)) reach.push("after_due_date");
  if (releasedAttempt !== null && attempt <= releasedAttempt) reach.push("after_published");
  return reach;
}

/** A run for someone who can see `reach`. Staff see all. Without a row, it's about to join the line. */
export function shownRun(run: RunRow | undefined, reach: readonly TestVisibility[]): TestRun {
  const sees = (visibility: TestVisibility) => reach.includes(visibility);
  const failure = run?.failure ?? null;
  const isWithheld = run?.is_withheld === true && !sees("after_published") && failure !== "files";
  const results = (isWithheld ? null : run?.results) ?? noResults;
  const tests = results.tests.filter(({ visibility }) => sees(visibility));
  const hasHiddenTests =
    results.tests.length === 0 ? !sees(results.visibility) : tests.length < results.tests.length;
  const score = run?.score_hundredths ?? null;
  const showsScore = sees("after_published") || (results !== noResults && !hasHiddenTests);
  return {
    state: (
      { held: "waiting", waiting: "waiting", stalled: "paused", running: "running", done: "done" } as const
    )[run?.state ?? "held"],
    place: null,
    isWithheld,
    failure: isWithheld ? null : failure,
    problem: failure === "files" ? results.output.text : "",
    score: score !== null && showsScore ? fromHundredths(score) : null,
    hasHiddenTests,
    tests,
    output: sees(results.visibility) && failure !== "files" ? results.output : noResults.output,
    log: sees(results.logVisibility) ? results.log : "",
  };
}

/** For anonymous grading. Files are often named after their student, and error messages name files. */
function withoutFileNames(run: TestRun, files: readonly { readonly fileName: string }[]): TestRun {
  const stems = files
    .map(({ fileName }) => fileName.slice(0, fileName.lastIndexOf(".") + 1))
    .filter((stem) => stem.length > 1);
  const hide = (text: string) => stems.reduce((left, stem) => left.replaceAll(stem, "submission."), text);
  const hideIn = (output: TestRun["output"]) => ({ ...output, text: hide(output.text) });
  const tests = run.tests.map((test) => ({ ...test, output: hideIn(test.output) }));
  return { ...run, tests, output: hideIn(run.output), log: hide(run.log), problem: hide(run.problem) };
}

async function placeOf(db: Db, run: RunRow | undefined): Promise<number | null> {
  if (run?.state !== "waiting") return null;
  const { count } = await db
    .selectFrom("test_runs")
    .select(({ fn }) => fn.countAll<number>().as("count"))
    .where("assignment_id", "=", run.assignment_id)
    .where("state", "=", "waiting")
    .where("is_rerun", "=", run.is_rerun)
    .where("ticket", "<=", run.ticket)
    .executeTakeFirstOrThrow();
  return Number(count);
}

export const getResults = operation({
  name: "autograders.getTestResults",
  summary: "Returns the test results of a submission. Students don't see hidden tests before their time.",
  kind: "read",
  input: z.strictObject({
    submissionId: submissionIdField,
    attempt: z
      .int()
      .min(1)
      .optional()
      .meta({ description: "Default: the latest. Graders always get that one while names are hidden." }),
  }),
  output: z.object({
    run: TestRun.nullable().meta({ description: "Null if it isn't tested." }),
    newGrade: z
      .number()
      .nullable()
      .meta({ description: "For graders: as in `listTestScores`, for this attempt." }),
    runsLeft: z.int().nullable().meta({
      description: "For a student with a daily limit: how many more attempts would get results now.",
    }),
    nextRunAt: z.int().nullable().meta({ description: "If none would: when one will." }),
  }),
  policy: seesSubmission,
  async handle({ input, db, actor, now, slices, found: { row, access } }) {
    const isStaff = teaches(access);
    const settings = await settingsOf(db, row.assignment_id);
    const history = settings && (await loadHistory(db, row.id, isStaff ? null : personOf(actor).personId));
    const looking = { database: db, slices, now };
    const wanted =
      isStaff && history
        ? await attemptForGraders(looking, history.assignment, row, input.attempt)
        : input.attempt;
    const attempt = history?.attempts.findLast(
      (each) => wanted === undefined || each.attempt === wanted,
    )?.attempt;
    const nothing = { run: null, newGrade: null, runsLeft: null, nextRunAt: null };
    if (!settings || !history || attempt === undefined) return nothing;
    const run = await runOf(db, { submission_id: row.id, attempt });
    if (run === undefined && (attempt !== row.attempt || row.withdrawn_at !== null)) return nothing;
    if (isStaff) {
      const all = shownRun(run, TestVisibility.options);
      const files = history.assignment.hides_names
        ? ((await loadAttempt(db, row.id, attempt))?.files ?? [])
        : [];
      return {
        ...nothing,
        run: withoutFileNames(all, files),
        newGrade: await newGradeOf(looking, history.assignment, { submissionId: row.id, attempt }),
      };
    }

    const runs = await runsOfSubmission(db, row.id);
    const shown = {
      ...shownRun(
        run && { ...run, is_withheld: run.is_withheld && settings.runs_per_day !== null },
        await reachOf(looking, history, attempt),
      ),
      place: await placeOf(db, run),
    };
    // It's behind an earlier attempt that can't run.
    if (run?.state === "held" && runs.some(({ state }) => state === "stalled")) shown.state = "paused";
    if (settings.runs_per_day === null) return { ...nothing, run: shown };
    const used = countedRuns(runs, history.attempts, now);
    const blocking = used.at(-settings.runs_per_day);
    return {
      ...nothing,
      run: shown,
      runsLeft: Math.max(0, settings.runs_per_day - used.length),
      nextRunAt: blocking === undefined ? null : blocking + dayMs,
    };
  },
});

export const getTerms = operation({
  name: "autograders.getTestTerms",
  summary: "Shows whether submissions to an assignment are tested, and how often.",
  kind: "read",
  input: z.strictObject({ assignmentId: assignmentIdField }),
  output: z.object({
    isTested: z.boolean(),
    runsPerDay: z.int().nullable(),
    isBroken: z.boolean().meta({ description: "For staff: whether the autograder couldn't be built." }),
  }),
  policy: seesAssignment,
  async handle({ input, db, found }) {
    const settings = await settingsOf(db, input.assignmentId);
    const trial =
      settings && teaches(found.access) ? await runOf(db, trialOf(input.assignmentId)) : undefined;
    return {
      isBroken: trial?.state === "done" && trial.failure === "build",
      isTested: settings !== undefined,
      runsPerDay: settings?.runs_per_day ?? null,
    };
  },
});
