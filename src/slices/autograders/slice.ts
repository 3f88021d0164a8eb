/** Programming assignments that are tested when students submit. See the README. */

import { notification } from "#contributions/notifications.ts";
import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { assignmentSubject } from "#slices/assignments/api.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { staffRoles } from "#slices/courses/api.ts";
import { autogradersLife } from "./course-life.ts";
import { addDataFile, removeDataFile } from "./data-files.ts";
import {
  deleteRunsJob,
  downloadAutograder,
  getTests,
  removeTests,
  rerunTests,
  setTests,
  trySolution,
  uploadAutograder,
} from "./edit-tests.ts";
import { testsFailed } from "./events.ts";
import { chooseMainFile, getDraftProgram } from "./main-file.ts";
import { migrations } from "./migrations.ts";
import { autogradersPerson } from "./person-life.ts";
import { recordOutputs } from "./record-outputs.ts";
import { getResults, getTerms } from "./results.ts";
import { acceptLimits, checkRunner, getRunner } from "./runner.ts";
import { followSubmissions, rerunJob } from "./runs/follow-submissions.ts";
import { checkJob, runJob, trialJob } from "./runs/queue.ts";
import { applyScores, attemptsWithRuns, listScores, scoresOfRuns } from "./scores.ts";
import { exportResults } from "./statistics/export-test-results.ts";
import { getStatistics } from "./statistics/get-test-statistics.ts";
import type { AutogradersTables } from "./tables.ts";
import { autogradersTables } from "./tables.ts";
import { testFeedback } from "./tutor-feedback.ts";

/** Once for each edition of the tests, however many submissions it fails on. */
const testsFailedNotification = notification({
  kind: "tests_failed",
  about: assignmentSubject,
  when: on([testsFailed], ({ courseId, assignmentId: id, edition }) => ({
    courseId,
    id,
    to: { roles: staffRoles },
    oncePer: edition,
  })),
  mail: "at_once",
  line: (title) => `The tests couldn't score a submission: ${title}`,
  because: "you teach the course",
});

/** Says whether a course has any tests, so that the assignment pages of other courses needn't ask for them. */
const testsPart = courseParts(async (database, courseId) => {
  const any = tablesOf<AutogradersTables>(database)
    .selectFrom("autograders")
    .select("assignment_id")
    .where("course_id", "=", courseId)
    .limit(1);
  return { tests: (await any.executeTakeFirst()) !== undefined };
});

export const autogradersSlice = {
  name: "autograders",
  grpcService: "AutogradersService",
  uses: ["identity", "courses", "activities", "grading", "assignments"],
  audience: "none",
  summary: "Programming assignments that are tested when students submit.",
  operations: [
    getTests,
    setTests,
    uploadAutograder,
    downloadAutograder,
    trySolution,
    addDataFile,
    removeDataFile,
    recordOutputs,
    removeTests,
    getTerms,
    getDraftProgram,
    chooseMainFile,
    getResults,
    rerunTests,
    listScores,
    applyScores,
    getStatistics,
    exportResults,
    getRunner,
    checkRunner,
    acceptLimits,
  ],
  staysOpen: [
    { reason: "Whether the school can run tests on programs." },
    { reason: "How a programming assignment is tested, which only instructors write.", only: [getTerms] },
    {
      reason: "The names of the files that a student is about to submit alone.",
      only: [getDraftProgram],
      when: ({ row }: { row: { group_set_id: string | null } }) => row.group_set_id === null,
    },
    {
      reason: "The test results of programs that a student writes alone.",
      only: [getResults, chooseMainFile],
      when: ({ row }: { row: { group_id: string | null } }) => row.group_id === null,
    },
  ],
  withinSections: [
    { reason: "The runner belongs to no course." },
    { reason: "The tests themselves.", only: [getTerms, getTests, downloadAutograder] },
    { reason: "Filtered by `visibleInWork`.", only: [getStatistics, exportResults] },
    {
      reason: "One submission.",
      isAboutWork: true,
      only: [getResults, chooseMainFile],
      students: ({ row }: FoundRow<{ student_id: string }>) => [row.student_id],
    },
  ],
  migrations,
  tables: autogradersTables,
  subscribers: [followSubmissions],
  jobs: [runJob, trialJob, checkJob, rerunJob, deleteRunsJob],
  course: autogradersLife,
  person: autogradersPerson,
  contributes: [scoresOfRuns, attemptsWithRuns, testsFailedNotification, testsPart, testFeedback],
} as const satisfies Slice;
