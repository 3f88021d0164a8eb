/** What assistants see of anonymous work doesn't change when a student moves, because that would tell whose work it is. */
import assert from "node:assert/strict";
import { after, before, beforeEach, test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildBareCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { slices } from "../../../src/app/slices.ts";

type Answer = Record<`${"section" | "enrollment" | "assignment" | "submission" | "groupSet"}Id`, string> & {
  items: JsonObject[];
};

let school: BuiltCourse;
let courseId: string, tuesday: string, friday: string;
let courseCount = 0;

const call = (as: Persona, name: string, input: JsonObject) =>
  school.test.must<Answer>(school.people[as].token, name, input);
const teach = (name: string, input: JsonObject) => call("instructor", name, { courseId, ...input });
const enroll = (who: Persona, role: string) =>
  teach("courses.enrollPerson", { email: school.people[who].email, role });
const move = (who: Persona, sectionId: string) =>
  teach("courses.setSectionsOfPeople", {
    people: [{ personId: school.people[who].id, sectionIds: [sectionId] }],
  });
const assign = (more: JsonObject = {}) =>
  teach("assignments.createAssignment", {
    title: "Essay",
    pointsMax: 10,
    acceptsText: true,
    published: true,
    isAnonymous: true,
    ...more,
  });
const submit = (as: Persona, assignmentId: string) =>
  call(as, "assignments.submitDraft", { assignmentId, version: 0, text: "Done." });
const listed = async (as: Persona, assignmentId: string) =>
  (await call(as, "assignments.listSubmissions", { assignmentId })).items;

async function grade(as: Persona, submissionId: string) {
  const { work } = await school.test.must<{ work: { version: number } }>(
    school.people[as].token,
    "assignments.getSubmission",
    { submissionId },
  );
  await call(as, "assignments.gradeSubmission", {
    submissionId,
    attempt: 1,
    version: work.version,
    points: 7,
  });
}

/** The assistant's answers to these reads, and to those that count the work of the whole course. */
async function seen(reads: readonly [string, JsonObject][]) {
  await school.test.kernel.settle();
  const answers = [];
  for (const [name, input] of [
    ...reads,
    ["activities.listActivities", { courseId }],
    ["progress.getToday", { courseId }],
  ] as const)
    answers.push([name, await school.test.call(school.people.assistant.token, name, input)] as const);
  return answers;
}

before(async () => {
  school = await buildCourse(await openTestKernel({ slices }));
});
after(() => school.test.close());
beforeEach(async () => {
  ({ courseId } = await buildBareCourse(school.test, school.people.instructor, {
    code: `ANON-${++courseCount}`,
  }));
  tuesday = (await teach("courses.createSection", { name: "Tuesday" })).sectionId;
  friday = (await teach("courses.createSection", { name: "Friday" })).sectionId;
  for (const who of ["student", "classmate"] as const) await enroll(who, "student");
  const { enrollmentId } = await enroll("assistant", "teaching_assistant");
  await call("instructor", "courses.limitAssistant", { enrollmentId, isLimited: true });
  for (const who of ["assistant", "student"] as const) await move(who, tuesday);
  await move("classmate", friday);
  school.test.clock.advance(1_000);
});

test("anonymous submissions stay with their assistant until names are shown, and then follow the student", async () => {
  const { assignmentId } = await assign();
  const [own, other] = [await submit("student", assignmentId), await submit("classmate", assignmentId)];
  await grade("instructor", other.submissionId);
  const reads = ["getAssignment", "listSubmissions", "getSubmittedAssignment", "downloadSubmissions"].map(
    (name): [string, JsonObject] => [`assignments.${name}`, { assignmentId }],
  );
  reads.push(["assignments.getGrades", { courseId }]);
  for (const { submissionId } of [own, other]) reads.push(["assignments.getSubmission", { submissionId }]);
  const atFirst = await seen(reads);
  for (const [who, sectionId] of [
    ["student", friday],
    ["classmate", tuesday],
    ["student", tuesday],
    ["student", friday],
  ] as const) {
    await move(who, sectionId);
    assert.deepEqual(await seen(reads), atFirst);
  }
  await grade("assistant", own.submissionId);
  await call("instructor", "assignments.showNames", { assignmentId, reason: "The student has moved." });
  assert.deepEqual(
    (await listed("assistant", assignmentId)).map((row) => row.submissionId),
    [other.submissionId],
  );
});

test("so do anonymous papers", async () => {
  const { examId, questionId } = await buildPaperExam(school.test, school.people.instructor.token, {
    courseId,
    hidesNames: true,
  });
  const { paperId, answerId } = await buildPaper(school.test, examId, school.people.student.id);
  const reads: [string, JsonObject][] = [
    ["paper-exams.getPaperExam", { examId }],
    ["paper-exams.listPapers", { examId }],
    ["paper-exams.listPaperAnswers", { examId, questionId }],
    ["paper-exams.getPaper", { paperId }],
    ["paper-exams.getPaperAnswer", { answerId }],
  ];
  const atFirst = await seen(reads);
  assert.deepEqual(
    atFirst.filter(([, answer]) => "failure" in answer),
    [],
  );
  await move("student", friday);
  assert.deepEqual(await seen(reads), atFirst);
});

test("a move counts if no one has started the work, and so does the section of a student who joins later", async () => {
  const { assignmentId } = await assign();
  await move("classmate", tuesday);
  await submit("classmate", assignmentId);
  await enroll("outsider", "student");
  await move("outsider", tuesday);
  await submit("outsider", assignmentId);
  assert.equal((await listed("assistant", assignmentId)).length, 2);
});

test("an instructor can still take anonymous work from an assistant, by taking them out of the section", async () => {
  const { assignmentId } = await assign();
  await submit("student", assignmentId);
  await move("assistant", friday);
  assert.deepEqual(await listed("assistant", assignmentId), []);
});

async function groups(count: number) {
  const { groupSetId } = await teach("courses.createGroupSet", { name: "Pairs", groupCount: count });
  const { items } = await call("instructor", "courses.listGroups", { groupSetId });
  const place = (who: Persona, number: number) =>
    call("instructor", "courses.setGroupOfPerson", {
      groupSetId,
      groupId: String(items[number]?.groupId),
      personId: school.people[who].id,
    });
  return { ...(await assign({ groupSetId })), place };
}

test("a group's anonymous work keeps its pseudonym and its assistant when its submitter switches groups", async () => {
  const { assignmentId, place } = await groups(2);
  for (const who of ["student", "classmate"] as const) await place(who, 0);
  const { submissionId } = await submit("student", assignmentId);
  const [atFirst] = await listed("assistant", assignmentId);
  const page = JSON.stringify(await call("assistant", "assignments.getSubmission", { submissionId }));
  for (const shown of [atFirst?.studentId, atFirst?.studentName]) assert(page.includes(String(shown)));
  await place("student", 1);
  await submit("student", assignmentId);
  const rows = await listed("assistant", assignmentId);
  assert.deepEqual(
    rows.find((row) => row.submissionId === submissionId),
    atFirst,
  );
  assert.equal(new Set(rows.map((row) => row.studentName)).size, 2);
});

test("two submissions of one student for different groups have different pseudonyms", async () => {
  const { assignmentId, place } = await groups(2);
  for (const number of [0, 1]) {
    await place("student", number);
    await submit("student", assignmentId);
  }
  assert.equal(new Set((await listed("instructor", assignmentId)).map((row) => row.studentName)).size, 2);
});
