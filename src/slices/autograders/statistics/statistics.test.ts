import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import type { Runner } from "#engines/sandbox/port.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { buildSubmission } from "#slices/assignments/fixtures.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { scriptedRunner } from "../fixtures.ts";

/** A program that prints "loop" is stopped by the time limit. */
const runner: Runner = {
  ...scriptedRunner,
  async runProgram(order, signal) {
    const { executions } = await scriptedRunner.runProgram(order, signal);
    return {
      compilation: null,
      executions: executions.map((each) => (each.stdout === "loop" ? { ...each, ending: "time" } : each)),
    };
  },
};

let built: BuiltCourse;
before(async () => {
  built = await buildCourse(await openTestKernel({ slices, runner }));
});
after(() => built.test.close());

const send = <Name extends OperationName>(name: Name, input: InputOf<Name>, as: Persona = "instructor") =>
  built.test.must<OutputOf<Name>>(built.people[as].token, name, input as JsonObject);

/** The student's first attempt passes both tests, so it counts. The classmate fails the second test. */
async function testedClass(isAnonymous: boolean, classmatePrints = "1") {
  const settings = {
    courseId: built.course.courseId,
    title: "Echo",
    pointsMax: 5,
    published: true,
    isAnonymous,
  };
  const assignment = await send("assignments.createAssignment", settings);
  const { assignmentId } = assignment;
  const tests = [
    { name: "One", input: "1", expected: "1", points: 2 },
    { name: "=Two", input: "2", expected: "2", points: 3 },
  ];
  await send("autograders.setTests", { assignmentId, version: 0, program: { language: "python", tests } });
  for (const [as, prints] of [
    ["student", "INPUT"],
    ["student", "2"],
    ["classmate", classmatePrints],
  ] as const) {
    await buildSubmission(built, assignment, { as, fileName: "main.py", text: `<<<${prints}>>>` });
    await built.test.kernel.settle();
  }
  return { assignmentId };
}

test("the most failed test comes first, by the attempt that counts, and an assistant only sees their sections", async () => {
  const asked = await testedClass(false);
  const { student, classmate, assistant } = built.people;
  const seenBy = async (as: Persona) => {
    const { tests, submissions } = await send("autograders.getTestStatistics", asked, as);
    const { text } = await send("autograders.exportTestResults", asked, as);
    return {
      tests: tests.map(({ name, passed, failedBy }) => [
        name,
        passed,
        failedBy.map((at) => submissions[at]?.studentId),
      ]),
      lines: text.trim().split("\r\n"),
    };
  };
  const head =
    "Student ID,Name,Email,Attempt,Score,Why no score,One: Result,One: Points out of 2,'=Two: Result,'=Two: Points out of 3";
  const own = `,${student.name},${student.email},1,5,,passed,2,passed,3`;
  const all = await seenBy("instructor");
  assert.deepEqual(all.tests, [
    ["=Two", 1, [classmate.id]],
    ["One", 2, []],
  ]);
  assert.deepEqual(
    new Set(all.lines),
    new Set([head, own, `,${classmate.name},${classmate.email},1,2,,passed,2,failed,0`]),
  );

  const { courseId } = built.course;
  const { sectionId } = await send("courses.createSection", { courseId, name: "Friday" });
  const people = [student, assistant].map(({ id }) => ({ personId: id, sectionIds: [sectionId] }));
  await send("courses.setSectionsOfPeople", { courseId, people });
  const { items } = await send("courses.listEnrollments", { courseId });
  const { enrollmentId = "" } = items.find(({ role }) => role === "teaching_assistant") ?? {};
  await send("courses.limitAssistant", { enrollmentId, isLimited: true });
  assert.deepEqual(await seenBy("assistant"), {
    tests: [
      ["One", 1, []],
      ["=Two", 1, []],
    ],
    lines: [head, own],
  });
});

test("the export tells a timeout from a wrong output", async () => {
  const { text } = await send("autograders.exportTestResults", await testedClass(false, "loop"));
  assert.match(text, /,1,0,,timed out,0,timed out,0/);
});

test("while names are hidden, the statistics and the export only have pseudonyms", async () => {
  const asked = await testedClass(true);
  const { submissions } = await send("autograders.getTestStatistics", asked);
  assert.deepEqual(
    submissions.map(({ studentId }) => studentId),
    [null, null],
  );
  const { text } = await send("autograders.exportTestResults", asked);
  assert.deepEqual(
    text
      .trim()
      .split("\r\n")
      .slice(1)
      .map((line) => line.split(",", 4).join()),
    submissions.map(({ name }) => `,${name},,`),
  );
  for (const { name } of submissions) assert.match(name, /^Student \w{4}-\w{4}$/);
});
