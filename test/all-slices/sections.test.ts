/** Sections across slices. `test/noninterference` checks that a limited assistant's reads leak nothing. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { slices } from "../../src/app/slices.ts";

type Ids = Record<
  | `${"section" | "enrollment" | "assignment" | "submission" | "column" | "quiz" | "announcement" | "groupSet" | "extension"}Id`
  | "address"
  | "text",
  string
>;

let built: BuiltCourse;
let courseId: string,
  tuesday: string,
  friday: string,
  enrollmentId: string,
  assignmentId: string,
  own: string,
  other: string;

const must = (who: Persona, name: string, input: JsonObject) =>
  built.test.must<Ids & { items: JsonObject[] }>(built.people[who].token, name, input);
const count = async (who: Persona, name: string, input: JsonObject) =>
  (await must(who, name, input)).items.length;
async function outcome(who: Persona, name: string, input: JsonObject) {
  const result = await built.test.call(built.people[who].token, name, input);
  return "failure" in result ? result.failure.code : "done";
}
const placing = (who: Persona, ...sectionIds: string[]) => ({
  courseId,
  people: [{ personId: built.people[who].id, sectionIds }],
});
const place = (who: Persona, ...sectionIds: string[]) =>
  must("instructor", "courses.setSectionsOfPeople", placing(who, ...sectionIds));
async function submit(who: Persona) {
  const uploadId = await built.test.upload(`person:${built.people[who].id}`, "lab.txt", Buffer.from(who));
  await must(who, "assignments.submitAssignment", { assignmentId, uploadId });
  const { items } = await must("instructor", "assignments.listSubmissions", {
    assignmentId,
    search: built.people[who].name,
  });
  return String(items[0]?.submissionId);
}
const onlyFor = (id: string) => ({ assignTo: { everyoneElse: false, assignees: [{ kind: "section", id }] } });
const essay = { title: "Lab report", pointsMax: 10, published: true };

before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
  ({ courseId } = built.course);
  tuesday = (await must("instructor", "courses.createSection", { courseId, name: "Tuesday" })).sectionId;
  friday = (await must("instructor", "courses.createSection", { courseId, name: "Friday" })).sectionId;
  await place("assistant", tuesday);
  await place("student", tuesday);
  await place("classmate", friday);
  ({ enrollmentId } = await must("instructor", "courses.enrollPerson", {
    courseId,
    email: built.people.assistant.email,
    role: "teaching_assistant",
  }));
  await must("instructor", "courses.limitAssistant", { enrollmentId, isLimited: true });
  ({ assignmentId } = await must("instructor", "assignments.createAssignment", { courseId, ...essay }));
  [own, other] = [await submit("student"), await submit("classmate")];
});
after(() => built.test.close());

test("lists filter by section, and a limited assistant only gets their own", async () => {
  for (const [name, input] of [
    ["grades.listGradebookRows", { courseId }],
    ["progress.listStudentProgress", { courseId }],
    ["assignments.listSubmissions", { assignmentId }],
  ] as const) {
    const counts = [];
    for (const who of ["instructor", "assistant"] as const)
      counts.push(await count(who, name, input), await count(who, name, { ...input, sectionId: friday }));
    assert.deepEqual(counts, [2, 1, 1, 0], name);
  }
  assert.match(
    (await must("instructor", "grades.exportGradebook", { courseId })).text,
    /,Section,.*,Friday,/s,
  );
});

test("a section can't narrow down anonymous work", async () => {
  const hidden = await must("instructor", "assignments.createAssignment", {
    courseId,
    ...essay,
    isAnonymous: true,
    acceptsText: true,
  });
  for (const who of ["student", "classmate"] as const)
    await must(who, "assignments.saveDraft", {
      assignmentId: hidden.assignmentId,
      text: "Begun.",
      version: 0,
    });
  assert.equal(
    await count("instructor", "assignments.listSubmissions", {
      assignmentId: hidden.assignmentId,
      sectionId: friday,
    }),
    2,
  );
});

test("a limited assistant grades and helps only their own students", async () => {
  const { columnId } = await must("instructor", "grades.addGradeColumn", {
    courseId,
    title: "Oral",
    pointsMax: 10,
  });
  for (const [who, submissionId, expected] of [
    ["student", own, "done"],
    ["classmate", other, "not_found"],
  ] as const) {
    const studentId = built.people[who].id;
    for (const [name, input] of Object.entries<JsonObject>({
      "assignments.gradeSubmission": { submissionId, version: 1, points: 7 },
      "activities.setExtension": { courseId, activityId: assignmentId, studentId, extraAttempts: 1 },
      "grades.setGradeCells": {
        courseId,
        cells: [{ columnId, studentId, version: 1, points: 8, excused: false }],
      },
      "progress.recordIntervention": {
        courseId,
        action: "message",
        studentIds: [studentId],
        title: "Hello",
        body: "Come by.",
      },
    }))
      assert.equal(await outcome("assistant", name, input), expected, name);
  }
});

test("a limited assistant is refused what no slice has listed, and can't lift the limit", async () => {
  const practice = { courseId, action: "practice", topic: "weak_skill", subjectId: "any" };
  assert.equal(await outcome("assistant", "progress.recordIntervention", practice), "limited_to_sections");
  assert.equal(
    await outcome("assistant", "ai-grading.openTask", { courseId, workId: assignmentId }),
    "limited_to_sections",
  );
  assert.equal(
    await outcome("assistant", "courses.limitAssistant", { enrollmentId, isLimited: false }),
    "forbidden",
  );
  assert.equal(
    await outcome("assistant", "courses.setSectionsOfPeople", placing("assistant", friday)),
    "forbidden",
  );
});

test("a limited assistant can't create, hold or delete the classes of other sections", async () => {
  const startsAt = built.test.clock.now();
  const lab = { courseId, title: "Lab", isInRoom: true, startsAt, endsAt: startsAt + hourMs };
  const create = async (who: Persona, more: JsonObject) => ({
    classId: String((await must(who, "live-classes.createClass", { ...lab, ...more })).items[0]?.classId),
  });
  const ownLab = await create("assistant", onlyFor(tuesday));
  const otherLab = await create("instructor", onlyFor(friday));
  const lecture = await create("instructor", {});
  for (const [name, input, expected] of [
    ["createClass", lab, "limited_to_sections"],
    ["updateClass", { ...ownLab, version: 1, assignTo: { everyoneElse: true } }, "limited_to_sections"],
    ["updateClass", { ...lecture, version: 1, ...onlyFor(tuesday) }, "limited_to_sections"],
    ["deleteClass", otherLab, "limited_to_sections"],
    ["startCheckIn", otherLab, "limited_to_sections"],
    ["getCheckInCode", otherLab, "limited_to_sections"],
    ["startCheckIn", lecture, "limited_to_sections"],
    ["deleteClass", ownLab, "done"],
  ] as const)
    assert.equal(await outcome("assistant", `live-classes.${name}`, input), expected, name);
});

test("a limited assistant only creates and changes what is just for their sections", async () => {
  const limited = "limited_to_sections";
  for (const [create, update, idField, fields] of [
    ["assignments.createAssignment", "assignments.updateAssignment", "assignmentId", essay],
    ["quizzes.createQuiz", "quizzes.updateQuiz", "quizId", { title: "Quiz" }],
    ["courses.postAnnouncement", "courses.updateAnnouncement", "announcementId", { title: "News" }],
  ] as const) {
    const made = async (who: Persona, more: JsonObject) => ({
      [idField]: (await must(who, create, { courseId, ...fields, ...more }))[idField],
      version: 1,
    });
    const mine = await made("assistant", onlyFor(tuesday));
    const theirs = await made("instructor", onlyFor(friday));
    const shared = await made("instructor", {});
    const ownPart = { assignTo: { ...onlyFor(tuesday).assignTo, everyoneElse: true } };
    assert.equal(await outcome("assistant", create, { courseId, ...fields }), limited, create);
    for (const [input, expected] of [
      [{ ...theirs, title: "New" }, limited],
      [{ ...theirs, ...onlyFor(tuesday) }, limited],
      [{ ...shared, ...onlyFor(tuesday) }, limited],
      [{ ...shared, ...ownPart, title: "New" }, limited],
      [{ ...mine, ...ownPart }, limited],
      [{ ...shared, ...ownPart }, "done"],
      [{ ...mine, title: "New" }, "done"],
    ] as const)
      assert.equal(await outcome("assistant", update, input), expected, JSON.stringify(input));
  }
  const { quizId } = await must("instructor", "quizzes.createQuiz", { courseId, title: "Quiz" });
  assert.equal(await outcome("assistant", "activities.deleteActivity", { activityId: quizId }), limited);
  const graded = { courseId, title: "Debate", body: "Why?", grading: { pointsMax: 5 } };
  assert.equal(await outcome("assistant", "forum.startDiscussion", graded), limited);
  assert.equal(
    await outcome("assistant", "forum.startDiscussion", { ...graded, ...onlyFor(tuesday) }),
    "done",
  );
});

test("a limited assistant can't give or take the extension of a group that spans sections", async () => {
  const { groupSetId } = await must("instructor", "courses.createGroupSet", {
    courseId,
    name: "Pairs",
    groupCount: 1,
  });
  const groupId = String((await must("instructor", "courses.listGroups", { groupSetId })).items[0]?.groupId);
  const join = (who: Persona) =>
    must("instructor", "courses.setGroupOfPerson", { groupSetId, groupId, personId: built.people[who].id });
  const project = await must("instructor", "assignments.createAssignment", {
    courseId,
    ...essay,
    groupSetId,
  });
  const extension = { courseId, activityId: project.assignmentId, groupId, extraAttempts: 1 };
  await join("student");
  const { extensionId } = await must("assistant", "activities.setExtension", extension);
  await join("classmate");
  for (const [name, input] of Object.entries({ setExtension: extension, removeExtension: { extensionId } }))
    assert.equal(await outcome("assistant", `activities.${name}`, input), "limited_to_sections");
});

test("a limited assistant can stop the tutor's answer", async () => {
  assert.equal(await outcome("assistant", "tutor.stopAnswer", { courseId, stopKey: "first" }), "done");
});

test("a link only gives a section to people who join with it", async () => {
  const { address } = await must("instructor", "courses.createCourseLink", {
    courseId,
    label: "Friday",
    sectionId: friday,
  });
  await place("classmate");
  for (const who of ["outsider", "classmate", "student", "assistant"] as const)
    await must(who, "courses.joinByLink", { linkToken: address });
  const { items } = await must("instructor", "courses.listEnrollments", { courseId, sectionId: friday });
  assert.deepEqual(
    items.map(({ personId }) => personId),
    [built.people.outsider.id],
  );
});

test("a copy has the sections without their people, and they can't be used in the original", async () => {
  await must("instructor", "courses.copyCourse", {
    courseId,
    code: "COPY",
    term: "Spring 2027",
    title: "Copy",
  });
  await built.test.kernel.settle();
  const [copy] = (await must("instructor", "courses.listCourses", { term: "Spring 2027" })).items;
  const { items } = await must("instructor", "courses.listSections", { courseId: String(copy?.courseId) });
  assert.deepEqual(
    items.map(({ name, studentCount }) => `${name} ${studentCount}`),
    ["Friday 0", "Tuesday 0"],
  );
  await assert.rejects(place("student", String(items[0]?.sectionId)), /doesn't have this section/);
});

test("work follows a student into a second section, and deleting a section lifts no limit", async () => {
  await place("classmate", friday, tuesday);
  assert.equal(await outcome("assistant", "assignments.getSubmission", { submissionId: other }), "done");
  await must("instructor", "courses.deleteSection", { sectionId: tuesday });
  assert.equal(await count("assistant", "grades.listGradebookRows", { courseId }), 0);
  assert.equal(await count("instructor", "assignments.listSubmissions", { assignmentId, filter: "work" }), 2);
});
