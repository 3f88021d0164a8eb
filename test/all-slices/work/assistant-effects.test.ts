/** The ways in which assistants reached other sections in version 0.3. `test/noninterference/mirror.test.ts` tries all commands. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { z } from "zod";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs, minuteMs } from "#base/time-units.ts";
import { unwrapped } from "#kernel/declare/instant-field.ts";
import { peopleIn } from "#kernel/declare/person-field.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { type BuiltCourse, buildCourse, type Persona } from "#slices/courses/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

type Ids = Record<
  `${"section" | "enrollment" | "assignment" | "module" | "groupSet" | "group" | "class" | "material" | "answer" | "submission" | "room" | "chatRoom" | "thread"}Id`,
  string
>;

let built: BuiltCourse;
let courseId: string, ownLab: string, otherLab: string;

const must = (who: Persona, name: string, input: JsonObject) =>
  built.test.must<Ids & { items: Ids[] }>(built.people[who].token, name, input);
const teach = (name: string, input: JsonObject) => must("instructor", name, input);
const tries = async (name: string, input: JsonObject) =>
  codeOf(await built.test.call(built.people.assistant.token, name, input));
const onlyFor = (id: string) => ({ assignTo: { everyoneElse: false, assignees: [{ kind: "section", id }] } });
const limited = "limited_to_sections";
const xylem = { type: "short_text", text: "Which tissue?", answers: [{ text: "xylem" }] };

async function meeting(settings: JsonObject) {
  const startsAt = built.test.clock.now();
  const { items } = await teach("live-classes.createClass", {
    courseId,
    title: "Class",
    startsAt,
    endsAt: startsAt + hourMs,
    ...settings,
  });
  return { classId: items[0]?.classId ?? "" };
}

before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
  ({ courseId } = built.course);
  const section = async (name: string) =>
    (await teach("courses.createSection", { courseId, name })).sectionId;
  [ownLab, otherLab] = [await section("Lab A"), await section("Lab B")];
  const { assistant, student, classmate } = built.people;
  const people = [assistant, student, classmate].map(({ id }) => ({
    personId: id,
    sectionIds: [id === classmate.id ? otherLab : ownLab],
  }));
  await teach("courses.setSectionsOfPeople", { courseId, people });
  const { enrollmentId } = await teach("courses.enrollPerson", {
    courseId,
    email: assistant.email,
    role: "teaching_assistant",
  });
  await teach("courses.limitAssistant", { enrollmentId, isLimited: true });
});
after(() => built.test.close());

test("a module can be published, unless that opens work for others", async () => {
  const module = async () =>
    (await teach("courses.createModule", { courseId, title: "Week", published: false })).moduleId;
  const [empty, moduleId] = [await module(), await module()];
  const assignmentId = await buildQuiz(built, [{ itemId: (await buildItem(built, xylem)).itemId }]);
  await teach("materials.placeAssignment", { courseId, assignmentId, moduleId });
  const publish = (id: string) =>
    tries("courses.updateModule", { moduleId: id, version: 1, published: true });
  assert.deepEqual([await publish(empty), await publish(moduleId)], ["done", limited]);
});

test("a question can be changed or added, unless other sections' work asks it or can draw it", async () => {
  const [own, other] = [await buildItem(built, xylem), await buildItem(built, xylem)];
  await buildItem(built, xylem, { category: ["Final"] });
  await buildQuiz(built, [{ itemId: own.itemId }], onlyFor(ownLab));
  await buildQuiz(
    built,
    [{ itemId: other.itemId }, { draw: { pool: { category: ["Final"] }, count: 1 }, points: 1 }],
    onlyFor(otherLab),
  );
  const content = { ...xylem, answers: [{ text: "bark" }] };
  const edit = ({ itemId }: typeof own) => tries("question-bank.updateItem", { itemId, version: 1, content });
  const add = (name: string) => tries("question-bank.createItem", { courseId, content, category: [name] });
  assert.deepEqual(
    [await edit(own), await edit(other), await add("Lab"), await add("Final")],
    ["done", limited, "done", limited],
  );
});

test("the formula sheet of other sections' exam can't be removed, nor their graded discussion closed", async () => {
  const { materialId } = await teach("materials.createPage", {
    courseId,
    title: "Formulas",
    published: true,
  });
  const activityId = await buildQuiz(
    built,
    [{ itemId: (await buildItem(built, xylem)).itemId }],
    onlyFor(otherLab),
  );
  await teach("materials.setOpenMaterials", { activityId, materialIds: [materialId] });
  assert.equal(await tries("materials.removeMaterial", { materialId }), limited);
  const { threadId } = await teach("forum.startDiscussion", {
    courseId,
    title: "Why?",
    body: "Say.",
    grading: { pointsMax: 5 },
  });
  assert.equal(await tries("forum.closeThread", { threadId }), limited);
});

test("only an instructor forms a mixed team, and the assistant then grades it for all members", async () => {
  const { groupSetId } = await teach("courses.createGroupSet", { courseId, name: "Teams", groupCount: 1 });
  const groupId = (await teach("courses.listGroups", { groupSetId })).items[0]?.groupId ?? "";
  const place = (who: Persona) => ({ groupSetId, groupId, personId: built.people[who].id });
  await teach("courses.setGroupOfPerson", place("classmate"));
  assert.equal(await tries("courses.setGroupOfPerson", place("student")), limited);
  await teach("courses.setGroupOfPerson", place("student"));
  const { assignmentId } = await teach("assignments.createAssignment", {
    courseId,
    title: "Project",
    pointsMax: 10,
    published: true,
    groupSetId,
  });
  const uploadId = await built.test.upload(
    `person:${built.people.student.id}`,
    "lab.txt",
    Buffer.from("Ours"),
  );
  const { submissionId } = await must("student", "assignments.submitAssignment", { assignmentId, uploadId });
  assert.equal(await tries("assignments.gradeSubmission", { submissionId, version: 1, points: 8 }), "done");
});

test("an instructor can give them one question for the whole class", async () => {
  const [given, kept] = [
    await buildItem(built, { type: "essay", text: "Why?" }),
    await buildItem(built, { type: "essay", text: "How?" }),
  ];
  const quizId = await buildQuiz(built, [{ itemId: given.itemId }, { itemId: kept.itemId }]);
  const attemptId = await buildAttempt(built, quizId, {
    as: "classmate",
    responses: [{ text: "So" }, { text: "Thus" }],
  });
  await teach("quizzes.setQuestionGraders", {
    quizId,
    itemId: given.itemId,
    graderIds: [built.people.assistant.id],
  });
  for (const [{ itemId }, expected] of [
    [given, "done"],
    [kept, "not_found"],
  ] as const) {
    const { answerId } = await teach("quizzes.getAnswerToGrade", { quizId, itemId });
    assert.equal(await tries("quizzes.getAnswerToGrade", { quizId, itemId }), expected);
    assert.equal(await tries("quizzes.gradeAnswer", { answerId, version: 0, points: 1 }), expected);
  }
  assert.equal(await tries("quizzes.reviewAttempt", { attemptId }), "not_found");
});

test("they can't hold a shared roll call, or read or publish another section's class", async () => {
  assert.equal(await tries("live-classes.startCheckIn", await meeting({ isInRoom: true })), limited);
  const other = await meeting(onlyFor(otherLab));
  await teach("live-classes.startClass", other);
  const { chatRoomId: roomId } = await teach("live-classes.getClass", other);
  await teach("live-classes.endClass", other);
  assert.equal(await tries("live-classes.addToMaterials", { ...other, published: true }), limited);
  assert.equal(await tries("chat.listMessages", { roomId }), "not_found");
});

test("they can't hide a review that earns another section's student points", async () => {
  const dueAt = built.test.clock.now() + minuteMs;
  const { assignmentId } = await teach("assignments.createAssignment", {
    courseId,
    title: "Essay",
    pointsMax: 10,
    published: true,
    dueAt,
  });
  for (const who of ["student", "classmate"] as const) {
    const uploadId = await built.test.upload(`person:${built.people[who].id}`, "essay.txt", Buffer.from(who));
    await must(who, "assignments.submitAssignment", { assignmentId, uploadId });
  }
  const round = {
    assignmentId,
    version: 0,
    title: "Reviews",
    reviewsEach: 1,
    days: 7,
    anonymous: true,
    points: 5,
  };
  const { roundId } = await built.test.must<{ roundId: string }>(
    built.people.instructor.token,
    "reviews.setReviewRound",
    round,
  );
  built.test.clock.advance(5 * minuteMs);
  await built.test.kernel.settle();
  const { toWrite } = await built.test.must<{ toWrite: { reviewId: string }[] }>(
    built.people.classmate.token,
    "reviews.listMyReviews",
    { roundId },
  );
  const reviewId = toWrite[0]?.reviewId ?? "";
  await must("classmate", "reviews.startReview", { reviewId });
  await must("classmate", "reviews.submitReview", { reviewId, comment: "Well argued" });
  assert.equal(await tries("reviews.hideReview", { reviewId }), limited);
});

test("the tutor's insights only name their own students", async () => {
  await must("admin", "tutor.updateSchoolRules", { version: 1, showsNames: true });
  built.test.clock.advance(minuteMs);
  await must("classmate", "tutor.askLlm", { courseId, question: "Why do leaves fall?" });
  const names = async (who: Persona) =>
    JSON.stringify(await must(who, "tutor.listAskedQuestions", { courseId })).includes(
      built.people.classmate.name,
    );
  assert.deepEqual([await names("instructor"), await names("assistant")], [true, false]);
});

test("every field with a person's id is marked, so they can't look as another student", async () => {
  const { materialId } = await teach("materials.createPage", {
    courseId,
    title: "Solution",
    published: true,
  });
  assert.equal(
    await tries("materials.getMaterial", { materialId, asPersonId: built.people.classmate.id }),
    "not_found",
  );

  function unmarked(schema: z.ZodType, path: string): string[] {
    const bare = unwrapped(schema);
    if (bare instanceof z.ZodArray) return unmarked(bare.element as z.ZodType, path);
    if (bare instanceof z.ZodObject)
      return Object.entries(bare.shape).flatMap(([name, field]) => unmarked(field, `${path}.${name}`));
    return /(?:person|student|member|author|grader)Ids?$/i.test(path) && peopleIn(bare, "id").length === 0
      ? [path]
      : [];
  }
  const listed = built.test.kernel.registry.slices.flatMap(({ operations, withinSections = [] }) =>
    operations.filter(({ name }) =>
      withinSections.some(({ only }) => only?.some((each) => each.name === name)),
    ),
  );
  assert.deepEqual(
    listed.flatMap(({ name, input }) => unmarked(input, name)),
    [],
    "use personField",
  );
});

test("no assistant can delete attendance or a chat", async () => {
  const lab = await meeting({ isInRoom: true, ...onlyFor(ownLab) });
  await teach("live-classes.markAttendance", {
    ...lab,
    personIds: [built.people.student.id],
    status: "present",
  });
  assert.equal(await tries("live-classes.deleteClass", lab), "forbidden");
  const { roomId } = await teach("chat.createRoom", { courseId, name: "Lab" });
  await must("student", "chat.postMessage", { roomId, text: "Hello" });
  assert.equal(await tries("chat.deleteRoom", { roomId }), "forbidden");
});
