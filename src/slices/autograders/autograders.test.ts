/** The queue, hidden tests and grades. `npm run prove -- autograders` runs real code in real containers. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { extract } from "tar-stream";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { workFeedback } from "#contributions/feedback.ts";
import { Unavailable } from "#engines/errors.ts";
import { packFiles, UnusableFiles, unzip } from "#engines/sandbox/pack-files.ts";
import type { Runner, RunnerStatus } from "#engines/sandbox/port.ts";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import type { CallRead } from "#kernel/declare/stream.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { buildAssignment, buildGrade, buildSubmission } from "#slices/assignments/fixtures.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import { coursesTaughtBy } from "#slices/courses/api.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { coursesSlice } from "#slices/courses/slice.ts";
import { gradingSlice } from "#slices/grading/slice.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { sendFile } from "#slices/materials/fixtures.ts";
import { autograderZip, hostileArchives, scriptedRunner, zipOf } from "./fixtures.ts";
import { requireReadable } from "./programs/program-order.ts";
import { runnerMetrics } from "./runner.ts";
import { autogradersSlice } from "./slice.ts";

let built: BuiltCourse;
let unenforced: RunnerStatus["unenforced"] = [];
let deaths = 0;
/** What the runner was given, in order. */
const orders: { files: string; inputs: readonly string[] }[] = [];
/** The last autograder that it was given to build, as a tar archive. */
let builtSource: Uint8Array = new Uint8Array();

const runner: Runner = {
  ...scriptedRunner,
  status: async (signal) => ({ ...(await scriptedRunner.status(signal)), unenforced }),
  build(autograder, signal) {
    builtSource = autograder.source;
    return scriptedRunner.build(autograder, signal);
  },
  async runProgram(order, signal) {
    if (deaths-- > 0) throw new Unavailable("The runner is gone.");
    orders.push({ files: Buffer.from(order.files).toString(), inputs: order.inputs });
    return scriptedRunner.runProgram(order, signal);
  },
};

before(async () => {
  const slices = [
    identitySlice({ coursesTaughtBy }),
    coursesSlice,
    activitiesSlice,
    gradingSlice,
    assignmentsSlice,
    autogradersSlice,
  ];
  built = await buildCourse(await openTestKernel({ slices, runner }));
});
after(() => built.test.close());

type Name<Full = OperationName> = Full extends `autograders.${infer Short}` ? Short : never;

/** Does the background work, until a round changes nothing. */
async function settle(): Promise<void> {
  const { kernel, clock } = built.test;
  let hasChanged = true;
  const stopListening = kernel.store.onCommit(() => {
    hasChanged = true;
  });
  for (let round = 0; round < 6 && hasChanged; round++) {
    hasChanged = false;
    await kernel.settle();
    clock.advance(2_000);
  }
  stopListening();
}

/** Also waits through the pauses before a job is tried again. */
async function waitForRetries(): Promise<void> {
  for (let round = 0; round < 6; round++) {
    await built.test.kernel.settle();
    await built.test.clock.advance(2_000);
  }
}

const send = <Short extends Name>(as: Persona, name: Short, input: InputOf<`autograders.${Short}`>) =>
  built.test.must<OutputOf<`autograders.${Short}`>>(
    built.people[as].token,
    `autograders.${name}`,
    input as JsonObject,
  );

const program = (second = "2") => ({
  language: "python" as const,
  tests: [
    { name: "Late", input: "2", expected: second, points: 4, visibility: "after_due_date" as const },
    { name: "Early", input: "1", expected: "1 \n\n", points: 3 },
  ],
});

async function tested(settings: { runsPerDay?: number } = {}) {
  const assignment = await buildAssignment(built);
  const { assignmentId } = assignment;
  await send("instructor", "setTests", { assignmentId, version: 0, program: program(), ...settings });
  await built.test.kernel.settle();
  return {
    assignmentId,
    submit: (prints: string, as: Persona = "student") =>
      buildSubmission(built, assignment, { as, fileName: "main.py", text: `<<<${prints}>>>` }),
    scores: async () => (await send("instructor", "listTestScores", { assignmentId })).scores,
  };
}

async function runOf(as: Persona, { submissionId }: { submissionId: string }) {
  await settle();
  return present((await send(as, "getTestResults", { submissionId })).run, "it's tested");
}

test("a hidden test runs last, and neither it nor the score is shown before its time", async () => {
  const { assignmentId, submit } = await tested();
  const work = await submit("INPUT");
  const early = await runOf("student", work);
  assert.deepEqual(orders.at(-1)?.inputs, ["1\n", "2\n"]);
  assert.deepEqual(
    [early.tests.map(({ name }) => name), early.score, early.hasHiddenTests],
    [["Early"], null, true],
  );
  assert.equal((await runOf("assistant", work)).score, 7);
  await built.test.clock.advance(dayMs);
  assert.equal((await runOf("student", work)).score, null, "late work is still possible");
  const closing = { assignmentId, version: 1, untilAt: built.test.clock.now() };
  await built.test.must(built.people.instructor.token, "assignments.updateAssignment", closing);
  assert.equal((await runOf("student", work)).score, null, "a submission may still be waiting");
  await built.test.clock.advance(afterClosingMs);
  assert.equal((await runOf("student", work)).score, 7);
  const { course, people, test: school } = built;
  const closesAt = school.clock.now() + dayMs;
  await school.must(people.instructor.token, "activities.setExtension", {
    courseId: course.courseId,
    activityId: assignmentId,
    studentId: people.classmate.id,
    closesAt,
  });
  assert.equal((await runOf("student", work)).hasHiddenTests, true, "a classmate can still submit");
});

test("nothing runs until an admin accepts a missing limit, and then students take turns", async () => {
  const { submit } = await tested();
  unenforced = ["disk"];
  orders.length = 0;
  const work = await submit("first");
  for (const prints of ["second", "third"]) await submit(prints);
  await waitForRetries();
  await submit("classmate", "classmate");
  await waitForRetries();
  assert.deepEqual([(await runOf("student", work)).state, orders], ["paused", []]);
  const metrics = () => runnerMetrics(built.test.kernel.store);
  assert.deepEqual(await metrics(), { runner_ready: 0, test_runs_stalled: 2 });
  await send("admin", "acceptUnenforcedLimits", { limits: ["disk"] });
  await settle();
  assert.deepEqual(await metrics(), { runner_ready: 1, test_runs_stalled: 0 });
  assert.deepEqual(orders.map(({ files }) => /<<<(\w+)/.exec(files)?.[1]).slice(2), ["second", "third"]);
});

test("a run is repeated if the runner dies, and gets no score if it keeps dying", async () => {
  const { submit, scores } = await tested();
  deaths = 1;
  const repeated = await submit("INPUT");
  await waitForRetries();
  assert.equal((await runOf("instructor", repeated)).score, 7);
  deaths = 3;
  const lost = await submit("INPUT");
  await waitForRetries();
  assert.equal((await runOf("student", lost)).failure, "runner");
  assert.deepEqual(
    (await scores()).map(({ score, newGrade }) => [score, newGrade]),
    [[null, null]],
  );
  assert.ok((await built.test.events()).some(({ type }) => type === "autograder.failed"));
});

test("points given by hand stay on top when fixed tests are rerun", async () => {
  const { assignmentId, submit, scores } = await tested();
  const [work] = [await submit("1"), await submit("INPUT", "classmate")];
  await settle();
  await buildGrade(built, work, { points: 5, feedback: "Neat." });
  await send("instructor", "setTests", { assignmentId, version: 1, program: program("1") });
  await send("instructor", "rerunTests", { assignmentId });
  await settle();
  const changes = (await scores()).map(({ submissionId, newGrade }) => ({
    submissionId,
    newGrade: newGrade ?? 0,
  }));
  assert.deepEqual(changes.map(({ newGrade }) => newGrade).sort(), [3, 9]);
  assert.equal((await send("instructor", "applyTestScores", { assignmentId, changes })).applied, 2);
  assert.equal((await send("instructor", "applyTestScores", { assignmentId, changes })).applied, 0);
  const { work: graded } = await built.test.must<OutputOf<"assignments.getSubmission">>(
    built.people.instructor.token,
    "assignments.getSubmission",
    { submissionId: work.submissionId },
  );
  assert.deepEqual([graded.grade?.points, graded.grade?.feedback], [9, "Neat."]);
});

test("an attempt over the daily limit is scored, but its student sees nothing", async () => {
  const { submit } = await tested({ runsPerDay: 1 });
  await runOf("student", await submit("0"));
  const work = await submit("INPUT");
  const run = await runOf("student", work);
  assert.deepEqual([run.isWithheld, run.tests, (await runOf("instructor", work)).score], [true, [], 7]);
});

test("an autograder's visibility is followed, and results that can't be read are never a zero", async () => {
  const { assignmentId, submit } = await tested();
  const uploadId = await sendFile(built, built.people.instructor, "grader.zip", await autograderZip());
  await send("instructor", "uploadAutograder", { assignmentId, uploadId });
  const tests = [
    { name: 1, score: "1.5", max_score: 2, visibility: "visible" },
    { score: 2 },
    { score: 1, visibility: "Hidden" },
  ];
  const work = await submit(JSON.stringify({ visibility: "after_published", output: "Secret", tests }));
  const run = await runOf("student", work);
  assert.deepEqual([run.tests.map(({ points }) => points), run.output.text, run.log], [[1.5], "", ""]);
  assert.equal((await runOf("instructor", work)).score, 4.5);
  const unloaded = JSON.stringify({ score: 0, tests: [{ name: "Failed to import", status: "failed" }] });
  assert.equal((await runOf("student", await submit(unloaded))).failure, "incomplete");
  for (const broken of ["{", "{}", '{"score": ""}']) {
    const { failure, score } = await runOf("instructor", await submit(broken));
    assert.deepEqual([failure, score], ["bad_results", null]);
  }
});

test("an autograder's files keep their modes, and a script can be run", async () => {
  const { assignmentId } = await buildAssignment(built);
  const zip = await zipOf({ "setup.sh": "true", run_autograder: "#!/bin/sh", "answers.txt": "42" }, 0o100640);
  const uploadId = await sendFile(built, built.people.instructor, "grader.zip", zip);
  await send("instructor", "uploadAutograder", { assignmentId, uploadId });
  await settle();
  const [entries, modes] = [extract(), new Map<string, number | undefined>()];
  entries.end(Buffer.from(builtSource));
  for await (const entry of entries) modes.set(entry.resume().header.name, entry.header.mode);
  assert.deepEqual(Object.fromEntries(modes), {
    "setup.sh": 0o640,
    run_autograder: 0o750,
    "answers.txt": 0o640,
  });
});

test("an archive with a link or a path that leads outside is refused", async () => {
  for (const archive of Object.values(await hostileArchives()))
    await assert.rejects(unzip(archive, 1_000), UnusableFiles);
  await assert.rejects(unzip(await zipOf({ "main.py": "0".repeat(1_001) }), 1_000), UnusableFiles);
});

test("deep paths and huge notebooks are refused before they can cost anything", async () => {
  await assert.rejects(
    async () => packFiles([{ path: `${"a/".repeat(32_000)}x`, content: Buffer.alloc(0) }]),
    /too long/,
  );
  const content = Buffer.from(
    JSON.stringify({ cells: Array(5_001).fill({ cell_type: "code", source: "" }) }),
  );
  assert.throws(() => requireReadable({ path: "main.ipynb", content }), UnusableFiles);
});

test("a score above the assignment's points isn't mistaken for a deduction by hand", async () => {
  const { assignmentId, submit, scores } = await tested();
  const worth = async (points: number, version: number) => {
    await send("instructor", "setTests", {
      assignmentId,
      version,
      program: { language: "python", tests: [{ name: "All", expected: "", points }] },
    });
    await send("instructor", "rerunTests", { assignmentId });
    await settle();
  };
  const work = await submit("");
  await worth(12, 1);
  await buildGrade(built, work, { points: 10 });
  await worth(10, 2);
  assert.deepEqual(
    (await scores()).map(({ score, newGrade }) => [score, newGrade]),
    [[10, null]],
  );
});

const inAssignments = <Short extends string>(as: Persona, name: Short, input: JsonObject) =>
  built.test.must<OutputOf<`assignments.${Short}` & OperationName>>(
    built.people[as].token,
    `assignments.${name}`,
    input,
  );

async function applyAll({ assignmentId, scores }: Awaited<ReturnType<typeof tested>>): Promise<void> {
  const changes = (await scores()).flatMap(({ submissionId, newGrade }) =>
    newGrade === null ? [] : { submissionId, newGrade },
  );
  await send("instructor", "applyTestScores", { assignmentId, changes });
}

const opened = async ({ submissionId }: { readonly submissionId: string }) =>
  (await inAssignments("instructor", "getSubmission", { submissionId })).work;

test("a late attempt doesn't lower a score from before the due date, and graders get the one that counts", async () => {
  const assignment = await tested();
  const { assignmentId, submit } = assignment;
  await inAssignments("instructor", "updateAssignment", {
    assignmentId,
    version: 1,
    latePolicy: "fixed",
    latePercent: 50,
  });
  await runOf("instructor", await submit("INPUT"));
  await built.test.clock.advance(dayMs);
  const work = await submit("INPUT");
  await settle();
  assert.equal((await opened(work)).attempt, 1);
  await applyAll(assignment);
  assert.partialDeepStrictEqual((await opened(work)).grade, { points: 7, countedAttempt: 1, testPoints: 7 });
  // The later attempt gets the same points on top, so it's no way around them.
  const { grade } = await buildGrade(built, work, { points: 2 });
  assert.deepEqual(
    grade?.attempts.map(({ points }) => points),
    [2, 1],
  );
});

test("applying scores ends no one's attempts, and says who has more time than the class", async () => {
  const assignment = await tested();
  const { assignmentId, submit, scores } = assignment;
  const extension = {
    courseId: built.course.courseId,
    activityId: assignmentId,
    studentId: built.people.student.id,
    dueAt: built.test.clock.now() + 9 * dayMs,
  };
  await built.test.must(built.people.instructor.token, "activities.setExtension", extension);
  await runOf("instructor", await submit("1"));
  assert.deepEqual(
    (await scores()).map(({ hasMoreTime }) => hasMoreTime),
    [true],
  );
  await applyAll(assignment);
  const work = await submit("INPUT");
  await settle();
  await applyAll(assignment);
  assert.equal((await opened(work)).grade?.points, 7);
  assert.partialDeepStrictEqual(await scores(), [{ isProvisional: true }]);
  await inAssignments("instructor", "releaseGrades", { assignmentId });
  assert.partialDeepStrictEqual(await scores(), [{ isProvisional: false }]);
});

test("a group's work that no longer counts for anyone doesn't keep the scores from being applied", async () => {
  const { courseId } = built.course;
  const teach = <Output>(name: string, input: JsonObject) =>
    built.test.must<Output>(built.people.instructor.token, name, input);
  const set = { courseId, name: "Pairs", groupCount: 2 };
  const { groupSetId } = await teach<{ groupSetId: string }>("courses.createGroupSet", set);
  const assignment = await tested();
  const { assignmentId } = assignment;
  await teach("assignments.updateAssignment", { assignmentId, version: 1, groupSetId });
  const groups = await teach<{ items: { groupId: string }[] }>("courses.listGroups", { groupSetId });
  for (const { groupId } of groups.items) {
    await teach("courses.setGroupOfPerson", { groupSetId, personId: built.people.student.id, groupId });
    await assignment.submit("INPUT");
  }
  await settle();
  await applyAll(assignment);
  assert.deepEqual(
    (await assignment.scores()).map(({ grade, newGrade }) => [grade, newGrade]),
    [[7, null]],
  );
});

test("a group member's own points are offered on top of a new score, so that saving again keeps them", async () => {
  const { courseId } = built.course;
  const teach = <Output>(name: string, input: JsonObject) =>
    built.test.must<Output>(built.people.instructor.token, name, input);
  const set = { courseId, name: "Team", groupCount: 1 };
  const { groupSetId } = await teach<{ groupSetId: string }>("courses.createGroupSet", set);
  const { assignmentId, submit } = await tested();
  await teach("assignments.updateAssignment", { assignmentId, version: 1, groupSetId });
  const { items } = await teach<{ items: { groupId: string }[] }>("courses.listGroups", { groupSetId });
  const studentId = built.people.student.id;
  await teach("courses.setGroupOfPerson", {
    groupSetId,
    personId: studentId,
    groupId: items[0]?.groupId ?? "",
  });
  const { submissionId } = await submit("1");
  await settle();
  const { version } = await opened({ submissionId });
  await teach("assignments.gradeSubmission", {
    submissionId,
    version,
    points: 3,
    adjustments: [{ studentId, points: 5 }],
  });
  await send("instructor", "setTests", { assignmentId, version: 1, program: program("1") });
  await send("instructor", "rerunTests", { assignmentId });
  await settle();
  const { memberPoints } = await inAssignments("instructor", "getSubmission", { submissionId });
  assert.partialDeepStrictEqual(memberPoints, [{ points: 9, isOwn: true }]);
});

test("a total that was typed on top of an old score is refused, and a zero in spite of passed tests stays", async () => {
  const { assignmentId, submit, scores } = await tested();
  const work = await submit("1");
  await settle();
  const { version } = await opened(work);
  const rerunWith = async (expected: string, version: number) => {
    await send("instructor", "setTests", { assignmentId, version, program: program(expected) });
    await send("instructor", "rerunTests", { assignmentId });
    await settle();
  };
  await rerunWith("1", 1);
  await assert.rejects(buildGrade(built, work, { points: 5, version }), /changed this submission/);
  await buildGrade(built, work, { points: 0 });
  await rerunWith("2", 2);
  assert.partialDeepStrictEqual(await scores(), [{ grade: 0, newGrade: null, isGradedByHand: true }]);
});

const criteria = [
  {
    title: "Style",
    description: "",
    levels: [3, 0].map((points) => ({ title: `${points}`, description: "", points })),
  },
];

test("a rubric that leaves points to the tests is added to their score", async () => {
  const { assignmentId, submit } = await tested();
  const rubric = await inAssignments("instructor", "setRubric", {
    assignmentId,
    version: 0,
    criteria,
    testPoints: 7,
  });
  const { submissionId } = await submit("INPUT");
  await settle();
  const changes = [{ submissionId, newGrade: 7 }];
  assert.equal(
    (await send("instructor", "applyTestScores", { assignmentId, changes })).applied,
    0,
    "the rubric would count as 0",
  );
  const levels = rubric.criteria.map(({ criterionId, levels: [best] }) => ({
    criterionId,
    levelId: best?.levelId ?? "",
  }));
  const { version } = await opened({ submissionId });
  const { grade } = await inAssignments("instructor", "gradeSubmission", { submissionId, version, levels });
  assert.partialDeepStrictEqual(grade, { points: 10, testPoints: 7 });

  const heavier = rubric.criteria.map((criterion) => ({
    ...criterion,
    levels: criterion.levels.map((level) => ({ ...level, points: 2 * level.points })),
  }));
  await inAssignments("instructor", "setRubric", {
    assignmentId,
    version: 1,
    criteria: heavier,
    testPoints: 7,
    takesPoints: true,
  });
  await inAssignments("instructor", "applyRubric", { assignmentId, version: 2 });
  await settle();
  assert.partialDeepStrictEqual((await opened({ submissionId })).grade, { points: 13, testPoints: 7 });
});

test("a rubric that is added to applied scores sends their work back to the graders, until it's removed", async () => {
  const assignment = await tested();
  const { assignmentId } = assignment;
  const { submissionId } = await assignment.submit("INPUT");
  await settle();
  await applyAll(assignment);
  const queue = async () => (await inAssignments("instructor", "getSubmission", { submissionId })).queue;
  const { version } = await inAssignments("instructor", "setRubric", {
    assignmentId,
    version: 0,
    criteria,
    testPoints: 7,
  });
  assert.equal((await inAssignments("instructor", "previewRubric", { assignmentId })).regrades, 1);
  await inAssignments("instructor", "applyRubric", { assignmentId, version });
  await settle();
  assert.equal(await queue(), "to_grade");
  await inAssignments("instructor", "setRubric", { assignmentId, version, criteria: [] });
  assert.notEqual(await queue(), "to_grade");

  await buildGrade(built, { submissionId }, { points: 7 });
  await inAssignments("instructor", "setRubric", {
    assignmentId,
    version: version + 1,
    criteria,
    testPoints: 7,
  });
  const { regrades } = await inAssignments("instructor", "previewRubric", { assignmentId });
  assert.equal(regrades, 1, "a grader who only confirmed the score hasn't filled in the rubric either");
});

test("if it's unclear which file to run, the student sees that before submitting, and can choose once", async () => {
  const { assignmentId, scores } = await tested();
  const zip = await zipOf({ "a.py": "<<<INPUT>>>", "b.py": "", "env/pyvenv.cfg": "", "env/main.py": "" });
  const uploadId = await sendFile(built, built.people.student, "work.zip", zip);
  const { version } = await inAssignments("student", "addDraftFile", { assignmentId, uploadId });
  assert.partialDeepStrictEqual(await send("student", "getDraftProgram", { assignmentId }), {
    ...{ mainFile: null, fileCount: 2, mainChoices: ["a.py", "b.py"], leftOut: ["env/"] },
  });
  const work = await inAssignments("student", "submitDraft", { assignmentId, version });
  assert.equal((await runOf("student", work)).failure, "main_file");
  assert.partialDeepStrictEqual(await scores(), [{ score: null, newGrade: null }]);
  const choice = { submissionId: work.submissionId, attempt: 1, path: "a.py" };
  await built.test.clock.advance(dayMs);
  await inAssignments("instructor", "updateAssignment", {
    assignmentId,
    version: 1,
    untilAt: built.test.clock.now() - 1,
  });
  await built.test.clock.advance(afterClosingMs);
  await assert.rejects(send("student", "chooseMainFile", choice), { code: "closed" });
  await send("instructor", "chooseMainFile", choice);
  assert.partialDeepStrictEqual(await runOf("instructor", work), { mainFile: "a.py", score: 7 });
  await assert.rejects(send("student", "chooseMainFile", { ...choice, path: "b.py" }), {
    code: "already_tested",
  });
});

test("hidden names don't let a student choose the file to run once the hidden tests are open", async () => {
  const { assignmentId } = await tested();
  const { clock } = built.test;
  const settings = { assignmentId, version: 1, isAnonymous: true, untilAt: clock.now() + dayMs };
  await inAssignments("instructor", "updateAssignment", settings);
  const zip = await zipOf({ "a.py": "<<<INPUT>>>", "b.py": "" });
  const uploadId = await sendFile(built, built.people.student, "work.zip", zip);
  const work = await inAssignments("student", "submitAssignment", { assignmentId, uploadId });
  assert.equal((await runOf("student", work)).failure, "main_file");
  await clock.advance(dayMs + afterClosingMs);
  const choice = { submissionId: work.submissionId, attempt: 1, path: "a.py" };
  await assert.rejects(send("student", "chooseMainFile", choice), { code: "closed" });
});

test("withdrawing only gives an attempt back before it's scored, and its results then never appear", async () => {
  const { assignmentId, submit } = await tested();
  await inAssignments("instructor", "updateAssignment", { assignmentId, version: 1, attemptsMax: 2 });
  const withdraw = (attempt: number) =>
    inAssignments("student", "withdrawSubmission", { assignmentId, attempt });
  const { submissionId } = await submit("1");
  await withdraw(1);
  await settle();
  assert.equal((await send("student", "getTestResults", { submissionId, attempt: 1 })).run, null);
  await runOf("student", await submit("2"));
  await withdraw(2);
  await runOf("student", await submit("3"));
  await assert.rejects(withdraw(3), { code: "withdrawal_closed" });
  await assert.rejects(submit("4"), { code: "attempts_exhausted" });
});

test("tests that come with the grade also wait for a classmate's extension", async () => {
  const { assignmentId, submit } = await tested();
  const tests = [{ name: "Secret", expected: "1", visibility: "after_published" as const }];
  await send("instructor", "setTests", { assignmentId, version: 1, program: { language: "python", tests } });
  const work = await submit("1");
  await settle();
  const { clock } = built.test;
  const dates = (at: number) => ({ assignmentId, dueAt: at, untilAt: at });
  await inAssignments("instructor", "updateAssignment", { ...dates(clock.now()), version: 1 });
  await built.test.must(built.people.instructor.token, "activities.setExtension", {
    courseId: built.course.courseId,
    activityId: assignmentId,
    dueAt: clock.now() + dayMs,
    closesAt: clock.now() + dayMs,
    studentId: built.people.classmate.id,
  });
  await buildGrade(built, work, { points: 1 });
  await inAssignments("instructor", "releaseGrades", { assignmentId });
  assert.partialDeepStrictEqual(await runOf("student", work), { score: 1, hasHiddenTests: true });
  await clock.advance(dayMs + afterClosingMs);
  assert.equal((await runOf("student", work)).tests.length, 1);
});

test("an autograder's extra credit reaches the grade, and stays when a grader adds points", async () => {
  const assignment = await tested();
  const { assignmentId, submit } = assignment;
  const uploadId = await sendFile(built, built.people.instructor, "grader.zip", await autograderZip());
  await send("instructor", "uploadAutograder", { assignmentId, uploadId });
  const tests = [
    { score: 9, max_score: 9 },
    { score: 2, max_score: 0 },
  ];
  const work = await submit(JSON.stringify({ tests }));
  await settle();
  await applyAll(assignment);
  assert.equal((await opened(work)).grade?.points, 11);
  await assert.rejects(buildGrade(built, work, { points: 12.5 }), /Enter 0 to 12 points/);
  assert.partialDeepStrictEqual((await buildGrade(built, work, { points: 12 })).grade, {
    points: 12,
    testPoints: 11,
  });
});

test("a score in percent is no extra credit, and feedback without a score uses up its attempt", async () => {
  const assignment = await tested();
  const { assignmentId, submit } = assignment;
  const uploadId = await sendFile(built, built.people.instructor, "grader.zip", await autograderZip());
  await send("instructor", "uploadAutograder", { assignmentId, uploadId });
  await inAssignments("instructor", "updateAssignment", { assignmentId, version: 1, attemptsMax: 1 });
  const work = await submit(JSON.stringify({ score: 100, tests: [{ score: 1, max_score: 1 }] }), "classmate");
  await runOf("student", await submit(JSON.stringify({ score: 0, tests: [{ output: "Line 3 is wrong" }] })));
  await assert.rejects(inAssignments("student", "withdrawSubmission", { assignmentId, attempt: 1 }), {
    code: "withdrawal_closed",
  });
  await applyAll(assignment);
  assert.equal((await opened(work)).grade?.points, 10);
});

test("while names are hidden, errors name no file or folder of the student's", async () => {
  const { assignmentId, submit } = await tested();
  const uploadId = await sendFile(built, built.people.instructor, "grader.zip", await autograderZip());
  await send("instructor", "uploadAutograder", { assignmentId, uploadId });
  await inAssignments("instructor", "updateAssignment", { assignmentId, version: 1, isAnonymous: true });
  const output = 'File "/tmp/work/./Ada HW1/ada_utils.py", line 2\n./ada list.cpp:3: error';
  const { tests } = await runOf(
    "instructor",
    await submit(JSON.stringify({ tests: [{ score: 1, output }] })),
  );
  assert.equal(tests[0]?.output.text, 'File "submission.py", line 2\nsubmission.cpp:3: error');
});

test("while names are hidden, a function test's errors don't name the files of a ZIP by their relative paths", async () => {
  const { assignmentId } = await tested();
  const tests = [{ name: "Sum", input: "add(1, 2)", expected: "3" }];
  await send("instructor", "setTests", {
    assignmentId,
    version: 1,
    program: { language: "c", isForFunction: true, tests },
  });
  await inAssignments("instructor", "updateAssignment", { assignmentId, version: 1, isAnonymous: true });
  const errors = "./Ada HW1/ada_list.h:3: error\nada_sum.c:9: Assertion failed";
  const zip = await zipOf({ "Ada HW1/ada_sum.c": `<<<${errors}>>>`, README: "" });
  const uploadId = await sendFile(built, built.people.student, "work.zip", zip);
  const { version } = await inAssignments("student", "addDraftFile", { assignmentId, uploadId });
  const run = await runOf(
    "instructor",
    await inAssignments("student", "submitDraft", { assignmentId, version }),
  );
  assert.equal(run.tests[0]?.output.text, "submission.h:3: error\nsubmission.c:9: Assertion failed");
  assert.equal(run.tests[0]?.difference?.isForFunction, true);
  assert.doesNotMatch(JSON.stringify(run), /ada/i);
});

test("data files reach the runner, and the solution's outputs can be recorded before there are tests", async () => {
  const { assignmentId } = await buildAssignment(built);
  const upload = async (name: string, text: string) => ({
    assignmentId,
    uploadId: await sendFile(built, built.people.instructor, name, Buffer.from(text)),
  });
  await send("instructor", "addTestDataFile", await upload("words.txt", "quokka"));
  await send("instructor", "trySolution", await upload("main.py", "<<<Got INPUT  >>>"));
  const input = { assignmentId, language: "python", inputs: ["1", "2"] };
  const chunks = await built.test.must(built.people.instructor.token, "autograders.recordTestOutputs", input);
  assert.partialDeepStrictEqual(chunks, [
    { output: { expected: "Got 1" } },
    { output: { expected: "Got 2" } },
  ]);
  assert.match(orders.at(-1)?.files ?? "", /quokka/);
});

test("the tutor gets the failed tests of a released grade, but no hidden test", async () => {
  const { assignmentId, submit } = await tested();
  const secret = { name: "Secret", input: "3", expected: "3", points: 1, visibility: "hidden" as const };
  await send("instructor", "setTests", {
    assignmentId,
    version: 1,
    program: { ...program(), tests: [...program().tests, secret] },
  });
  const work = await submit("oops");
  await settle();
  await buildGrade(built, work);
  const callRead: CallRead = ({ name }, input) =>
    built.test.must(built.people.student.token, name, input as JsonObject);
  const { lines } = present(workFeedback.of([autogradersSlice])[0], "the feedback for `my_work`");
  assert.deepEqual(await lines(callRead, assignmentId), []);
  await built.test.must(built.people.instructor.token, "assignments.releaseGrades", { assignmentId });
  await built.test.kernel.settle();
  const feedback = (await lines(callRead, assignmentId)).join("\n");
  assert.match(feedback, /Failed test: Early.*0 of 3.*Expected: 1.*Output: oops/s);
  assert.doesNotMatch(feedback, /Secret/);
});
