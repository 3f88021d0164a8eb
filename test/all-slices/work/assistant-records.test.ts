/** What no teaching assistant can do to students' records, what they still can, and the history of a grade. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs, minuteMs } from "#base/time-units.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { zipOf } from "#slices/course-import/fixtures.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { sampleManifest } from "#slices/scorm/fixtures.ts";
import { actions, recitalsSlice } from "./recitals-slice.ts";

type Ids = Record<
  | "id"
  | `${"assignment" | "submission" | "room" | "deck" | "import" | "attachment" | "feedbackFile" | "groupSet" | "group" | "class"}Id`,
  string
>;

let built: BuiltCourse;
let courseId: string, studentId: string;

const must = <Output = Ids>(who: Persona, name: string, input: JsonObject) =>
  built.test.must<Output>(built.people[who].token, name, input);
const teach = (name: string, input: JsonObject) => must("instructor", name, input);
const tries = async (name: string, input: JsonObject) =>
  codeOf(await built.test.call(built.people.assistant.token, name, input));
const upload = (who: Persona) =>
  built.test.upload(`person:${built.people[who].id}`, "essay.txt", Buffer.from(who));

before(async () => {
  built = await buildCourse(await openTestKernel({ slices: [...slices, recitalsSlice] }));
  ({ courseId } = built.course);
  studentId = built.people.student.id;
});
after(() => built.test.close());

/** Oldest first. It reads pages of two, so that they end in both of the history's tables. */
async function history(columnId: string, cursor?: string): Promise<string[]> {
  const { items, nextCursor } = await must<{ items: JsonObject[]; nextCursor: string | null }>(
    "instructor",
    "grades.listGradeChanges",
    { courseId, columnId, studentId, limit: 2, ...(cursor && { cursor }) },
  );
  const lines = items.map((each) => `${each.source} ${each.pointsBefore} to ${each.pointsAfter}`).reverse();
  return [...(nextCursor === null ? [] : await history(columnId, nextCursor)), ...lines];
}

/** An essay that was submitted late, for half of its points. */
async function lateEssay() {
  const { assignmentId } = await teach("assignments.createAssignment", {
    courseId,
    title: "Essay",
    pointsMax: 10,
    published: true,
    resubmission: "after_release",
    dueAt: built.test.clock.now() + minuteMs,
    latePolicy: "per_day",
    latePercent: 50,
  });
  built.test.clock.advance(hourMs);
  const { submissionId } = await must("student", "assignments.submitAssignment", {
    assignmentId,
    uploadId: await upload("student"),
  });
  await must("assistant", "assignments.gradeSubmission", { submissionId, version: 1, points: 8 });
  await teach("assignments.releaseGrades", { assignmentId });
  await built.test.kernel.settle();
  return assignmentId;
}

test("a slice that doesn't mention assistants is protected from them, and its grades have a history", async () => {
  const { id } = await teach("recitals.addRecital", { courseId });
  for (const action of Object.keys(actions)) {
    const input = { courseId, id, studentId, action };
    assert.equal(await tries("recitals.act", input), "forbidden", action);
    await teach("recitals.act", input);
    built.test.clock.advance(minuteMs);
    await built.test.kernel.settle();
  }
  assert.deepEqual(await history(id), ["work null to 9", "work 9 to 2", "work 2 to 3"]);
});

test("until a student has started, an assistant can change and delete the work", async () => {
  const { id } = await teach("recitals.addRecital", { courseId });
  for (const action of ["change the poem", "add a verse", "copy a verse", "delete the recital"])
    assert.equal(await tries("recitals.act", { courseId, id, studentId, action }), "done", action);
});

test("a started assignment keeps its task and its late policy, but an assistant can rename it and submit for a student", async () => {
  const assignmentId = await lateEssay();
  const { version } = await must<{ version: number }>("assistant", "assignments.getAssignment", {
    assignmentId,
  });
  const change = (fields: JsonObject) =>
    tries("assignments.updateAssignment", { assignmentId, version, ...fields });
  assert.equal(await change({ instructions: "Write a poem instead." }), "forbidden");
  assert.equal(await change({ latePolicy: "per_day", latePercent: 100 }), "forbidden");
  assert.equal(
    await tries("assignments.addAssignmentAttachment", { assignmentId, uploadId: await upload("assistant") }),
    "forbidden",
  );
  assert.equal(await change({ title: "First essay" }), "done");
  assert.equal(await tries("activities.duplicateActivity", { activityId: assignmentId }), "done");
  for (const { id } of [built.people.classmate, built.people.student]) {
    const input = { assignmentId, studentId: id, reason: "By email", uploadId: await upload("assistant") };
    assert.equal(await tries("assignments.submitForStudent", input), "done");
  }
});

test("the history has a score, an extension that removed a deduction, and an override, each once", async () => {
  const activityId = await lateEssay();
  await must("assistant", "activities.setExtension", {
    courseId,
    activityId,
    studentId,
    dueAt: built.test.clock.now() + hourMs,
  });
  await must("assistant", "grades.setGradeCells", {
    courseId,
    reason: "Talk",
    cells: [{ columnId: activityId, studentId, version: 1, excused: false, points: 9 }],
  });
  assert.deepEqual(await history(activityId), [
    "work null to 8",
    "calculation 4 to 8",
    "gradebook null to 9",
  ]);
});

test("the history doesn't tell whose anonymous work was graded", async () => {
  const { assignmentId } = await teach("assignments.createAssignment", {
    courseId,
    title: "Blind",
    isAnonymous: true,
    pointsMax: 10,
    published: true,
  });
  await must("student", "assignments.submitAssignment", { assignmentId, uploadId: await upload("student") });
  const { items } = await must<{ items: Ids[] }>("instructor", "assignments.listSubmissions", {
    assignmentId,
  });
  const submissionId = items.find((each) => each.submissionId)?.submissionId ?? "";
  const { work } = await must<{ work: { version: number } }>("instructor", "assignments.getSubmission", {
    submissionId,
  });
  await teach("assignments.gradeSubmission", { submissionId, version: work.version, points: 8 });
  assert.deepEqual(await history(assignmentId), []);
});

test("a question of the bank and the number of attempts are fixed once students have taken a graded quiz", async () => {
  const content = { type: "short_text", text: "Which tissue?", answers: [{ text: "xylem" }] };
  const { itemId } = await buildItem(built, content);
  const quizId = await buildQuiz(built, [{ itemId }], {
    attemptsMax: 2,
    closesAt: built.test.clock.now() + hourMs,
  });
  await buildAttempt(built, quizId, { responses: [{ text: "xylem" }] });
  const edit = () =>
    tries("question-bank.updateItem", {
      itemId,
      version: 1,
      content: { ...content, answers: [{ text: "bark" }] },
    });
  assert.equal(await edit(), "forbidden");
  built.test.clock.advance(2 * hourMs);
  assert.equal(await edit(), "forbidden");
  for (const change of [{ attemptsMax: 1 }, { password: "locked" }])
    assert.equal(
      await tries("quizzes.updateQuiz", { quizId, version: 1, ...change } as JsonObject),
      "forbidden",
    );
});

test("an assistant can't import questions while a graded quiz is drawing from the bank", async () => {
  await buildItem(built, { type: "essay", text: "Why?" }, { category: ["Final"] });
  const slots = [{ draw: { pool: { category: ["Final"] }, count: 1 }, points: 1 }];
  await buildAttempt(built, await buildQuiz(built, slots, { closesAt: built.test.clock.now() + hourMs }), {
    responses: [],
  });
  const uploadId = await built.test.upload(
    `person:${built.people.assistant.id}`,
    "easy.gift",
    Buffer.from("$CATEGORY: Final\n\nIs grass green? {T}"),
  );
  const { importId } = await must("assistant", "question-bank.uploadItemImport", { courseId, uploadId });
  await built.test.kernel.settle();
  assert.equal(await tries("question-bank.applyItemImport", { importId }), "forbidden");
  const lesson = await zipOf({ "imsmanifest.xml": sampleManifest("Safety"), "index.html": "<p>Hello</p>" });
  const scorm = await must("assistant", "course-import.uploadCourseImport", {
    courseId,
    uploadId: await built.test.upload(`person:${built.people.assistant.id}`, "lesson.zip", lesson),
  });
  await built.test.kernel.settle();
  assert.equal(await tries("course-import.applyCourseImport", { importId: scorm.importId }), "done");
  await built.test.kernel.settle();
  built.test.clock.advance(2 * hourMs);
  assert.equal(await tries("question-bank.applyItemImport", { importId }), "done");
});

test("an assistant can delete an empty chat room and their own deck, but not a colleague's", async () => {
  const { roomId } = await teach("chat.createRoom", { courseId, name: "Lab" });
  assert.equal(await tries("chat.deleteRoom", { roomId }), "done");
  for (const [who, expected] of [
    ["assistant", "done"],
    ["instructor", "forbidden"],
  ] as const) {
    const { deckId } = await must(who, "slides.createDeck", { courseId, title: "Roots" });
    assert.equal(await tries("slides.removeDeck", { deckId }), expected);
  }
});

test("an assistant can't replace a started assignment's file, or delete a colleague's feedback", async () => {
  const assignmentId = await lateEssay();
  const { attachmentId } = await teach("assignments.addAssignmentAttachment", {
    assignmentId,
    uploadId: await upload("instructor"),
  });
  assert.equal(
    await tries("assignments.replaceAssignmentAttachment", {
      attachmentId,
      version: 1,
      uploadId: await upload("assistant"),
    }),
    "forbidden",
  );
  const { items } = await must<{ items: Ids[] }>("instructor", "assignments.listSubmissions", {
    assignmentId,
  });
  const submissionId = items.find((each) => each.submissionId)?.submissionId ?? "";
  for (const who of ["assistant", "instructor"] as const) {
    const { feedbackFileId } = await must(who, "assignments.addFeedbackFile", {
      submissionId,
      uploadId: await upload(who),
    });
    assert.equal(
      await tries("assignments.removeFeedbackFile", { feedbackFileId }),
      who === "assistant" ? "done" : "forbidden",
    );
  }
});

test("an assistant can't remove a group that has a draft", async () => {
  const { groupSetId } = await teach("courses.createGroupSet", { courseId, name: "Teams", groupCount: 2 });
  const { items } = await must<{ items: Ids[] }>("instructor", "courses.listGroups", { groupSetId });
  const [groupId = "", emptyId = ""] = items.map((each) => each.groupId);
  await must("assistant", "courses.setGroupOfPerson", { groupSetId, groupId, personId: studentId });
  const { assignmentId } = await teach("assignments.createAssignment", {
    courseId,
    title: "Project",
    pointsMax: 10,
    published: true,
    groupSetId,
  });
  await must("student", "assignments.addDraftFile", { assignmentId, uploadId: await upload("student") });
  assert.equal(await tries("courses.removeGroup", { groupId }), "forbidden");
  assert.equal(await tries("courses.removeGroup", { groupId: emptyId }), "done");
  await must("student", "assignments.submitAssignment", { assignmentId, uploadId: await upload("student") });
  assert.equal(await tries("courses.removeGroupSet", { groupSetId }), "forbidden");
});

test("an assistant can't drop an absence by assigning its class to others", async () => {
  const startsAt = built.test.clock.now();
  const { items } = await must<{ items: Ids[] }>("instructor", "live-classes.createClass", {
    courseId,
    title: "Lab",
    startsAt,
    endsAt: startsAt + hourMs,
  });
  const classId = items[0]?.classId ?? "";
  await must("assistant", "live-classes.markAttendance", {
    classId,
    personIds: [studentId],
    status: "absent",
  });
  const assignTo = { everyoneElse: false, assignees: [{ kind: "student", id: built.people.classmate.id }] };
  assert.equal(await tries("live-classes.updateClass", { classId, version: 1, assignTo }), "forbidden");
  await teach("live-classes.startClass", { classId });
  await teach("live-classes.endClass", { classId });
  await must("assistant", "live-classes.markAttendance", { classId, personIds: [studentId], status: null });
  assert.equal(await tries("live-classes.deleteClass", { classId }), "forbidden");
});

test("waiving a late deduction is in the history, and deleting the work changes nothing there", async () => {
  const assignmentId = await lateEssay();
  const { items } = await must<{ items: Ids[] }>("instructor", "assignments.listSubmissions", {
    assignmentId,
  });
  const submissionId = items.find((each) => each.submissionId)?.submissionId ?? "";
  const { work } = await must<{ work: { version: number } }>("instructor", "assignments.getSubmission", {
    submissionId,
  });
  await must("assistant", "assignments.gradeSubmission", {
    submissionId,
    version: work.version,
    points: 8,
    waivesLateness: true,
    reason: "Ill",
  });
  for (const name of ["deleteActivity", "restoreActivity"])
    await teach(`activities.${name}`, { activityId: assignmentId });
  assert.deepEqual(await history(assignmentId), ["work null to 8", "waived 8 to 8"]);
});
