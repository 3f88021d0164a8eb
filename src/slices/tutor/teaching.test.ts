/** What admins and instructors decide about the tutor, and what they learn from it. */

import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { buildAssignment, buildGrade, buildSubmission } from "../assignments/fixtures.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import { type BuiltCourse, buildBareCourse, type Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { languageModelsSlice } from "../language-models/slice.ts";
import { materialsSlice } from "../materials/slice.ts";
import { searchSlice } from "../search/slice.ts";
import { turnsMax } from "./conversations/schema.ts";
import type { Outcome } from "./pipeline/chunks.ts";
import { tutorRules } from "./rules/tutor-rules.ts";
import { tutorSlice } from "./slice.ts";

/** The classifier only suspects this. */
const mayBeDistress = "why tides, as if it mattered anymore";

const slices = [materialsSlice, assignmentsSlice, searchSlice, consentSlice, languageModelsSlice, tutorSlice];
const students = ["student", "classmate", "former"] as const;
let built: BuiltCourse;
let courseId: string;
let courses = 0;

const must = <Output = Record<string, string>>(as: Persona, operation: string, input: JsonObject) =>
  built.test.must<Output>(built.people[as].token, operation, input);
const teach = (operation: string, input: JsonObject = {}) =>
  must("instructor", operation, { courseId, ...input });
const list = async (operation: string, input: JsonObject = {}, as: Persona = "instructor") =>
  (await must<{ items: JsonObject[] }>(as, operation, { courseId, ...input })).items;
const asked = (input: JsonObject = {}) => list("tutor.listAskedQuestions", input);

async function outcomeOf(as: Persona, operation: string, input: JsonObject) {
  const result = await built.test.call(built.people[as].token, operation, input);
  return "failure" in result ? result.failure.code : "done";
}

async function setSchool(changes: JsonObject) {
  const { version } = await must<{ version: number }>("admin", "tutor.getSchoolRules", {});
  await must("admin", "tutor.updateSchoolRules", { version, ...changes });
}

async function rulesOf(as: Persona) {
  const { kernel, clock } = built.test;
  const { value } = await kernel.store.read((database) =>
    tutorRules({ database, actor: built.people[as].actor, now: clock.now(), slices }, courseId),
  );
  return value;
}

/** Stores a turn as the tutor does, with a chosen outcome. */
async function ask(
  as: Persona,
  question: string,
  outcome: Outcome,
  { sourceId, workId, ...more }: JsonObject = {},
) {
  const { kernel, clock } = built.test;
  clock.advance(50);
  const ids = { turnId: kernel.newId(clock.now()), conversationId: kernel.newId(clock.now()) };
  const citation = sourceId && {
    role: "source",
    kind: "material",
    sourceId,
    place: "heading=1",
    heading: "Tides",
  };
  await kernel.callAs({ kind: "system", name: "test" }, "tutor.storeTurn", {
    ...ids,
    isFirst: more.conversationId === undefined,
    courseId,
    personId: built.people[as].id,
    byStudent: as !== "instructor",
    question,
    selection: "",
    chunks: JSON.stringify([
      { text: "See `tides[1]`. [1]" },
      { citation },
      { verdict: { outcome, workId, offersInstructor: false } },
    ]),
    sources: [],
    durationMs: 40,
    ...more,
  });
  return ids;
}

async function addPage() {
  const { materialId = "" } = await teach("materials.createPage", {
    title: "Moon",
    text: "# Tides\n\nThe Moon pulls the sea.",
    published: true,
  });
  await built.test.kernel.settle();
  return materialId;
}

eachCourse("teaching with the tutor", slices, (school) => {
  beforeEach(async () => {
    const { test: kernel, people } = school();
    const course = await buildBareCourse(kernel, people.instructor, { code: `SEA-${++courses}` });
    built = { ...school(), course };
    ({ courseId } = course);
    for (const each of students)
      await teach("courses.enrollPerson", { email: people[each].email, role: "student" });
    await setSchool({ enabled: true, showsNames: false, coursesChooseStages: true });
  });

  test("a course's choices come after the school's, unless the school forbids them", async () => {
    await setSchool({ stages: [{ stage: "clarify", enabled: true }], supportContact: " Room 4 " });
    const change = { courseId, version: 1, stages: [{ stage: "web_search", enabled: true }] };
    await teach("tutor.updateCourseRules", change);
    assert.partialDeepStrictEqual(await rulesOf("student"), {
      closed: null,
      supportContact: "Room 4",
      switches: { clarify: true, web_search: true },
    });
    assert.equal(await outcomeOf("instructor", "tutor.updateCourseRules", change), "stale_version");
    await setSchool({ coursesChooseStages: false, enabled: false });
    assert.equal(
      await outcomeOf("instructor", "tutor.updateCourseRules", { ...change, version: 2 }),
      "stages_locked",
    );
    const { switches, closed } = await rulesOf("student");
    assert.deepEqual([switches.web_search, closed?.code], [false, "tutor_off"]);
  });

  onSqlite().test("graded work gets hints until its grade is final, and drafts stay unknown", async () => {
    const assignment = await buildAssignment(built, { dueInMs: null });
    await buildAssignment(built, { published: false });
    const modes = async (as: Persona) => (await rulesOf(as)).openWork.map(({ mode }) => mode);
    assert.equal((await list("tutor.listWorkModes", {}, "student")).length, 1);
    const forever = { courseId, workId: assignment.assignmentId, mode: "closed_book" };
    assert.equal(await outcomeOf("instructor", "tutor.setWorkMode", forever), "invalid_input");
    assert.equal(
      await outcomeOf("instructor", "tutor.setWorkMode", { ...forever, courseId: school().course.courseId }),
      "not_found",
    );
    await teach("courses.enrollPerson", { email: built.people.assistant.email, role: "teaching_assistant" });
    await buildGrade(built, await buildSubmission(built, assignment));
    assert.deepEqual([await modes("student"), await modes("instructor")], [["hints"], []]);
    await must("instructor", "assignments.releaseGrades", { assignmentId: assignment.assignmentId });
    await built.test.kernel.settle();
    assert.deepEqual([await modes("student"), await modes("classmate")], [[], ["hints"]]);
  });

  test("closed-book work pauses every way to look something up, by each student's own dates", async () => {
    const sourceId = await addPage();
    const { conversationId } = await ask("student", "Why tides?", "quoted");
    const { clock } = built.test;
    const inHours = (hours: number) => clock.now() + hours * hourMs;
    const exam = {
      title: "Exam",
      pointsMax: 10,
      published: true,
      availableFrom: inHours(1),
      dueAt: inHours(2),
    };
    const { assignmentId = "" } = await teach("assignments.createAssignment", exam);
    await must("instructor", "activities.setExtension", {
      courseId: built.course.courseId,
      activityId: assignmentId,
      studentId: built.people.student.id,
      dueAt: inHours(3),
    });
    await teach("tutor.setWorkMode", { workId: assignmentId, mode: "closed_book" });
    await setSchool({ supportContact: "Room 4" });
    const ways = Object.entries({
      "search.search": { courseId, text: "sea" },
      "search.findSimilar": { courseId, text: "the moon and the sea" },
      "search.readPassages": { courseId, sourceId },
      "tutor.getConversation": { conversationId },
      "tutor.listCourseAnswers": { courseId },
    });
    async function expect(outcome: string) {
      for (const [name, input] of ways) assert.equal(await outcomeOf("student", name, input), outcome, name);
      const everywhere = JSON.stringify(await must("student", "search.search", { text: "pulls" }));
      assert.equal(everywhere.includes(sourceId), outcome === "done");
      assert.equal(everywhere.includes("“Exam” is closed book"), outcome !== "done");
    }
    await expect("done");
    clock.advance(2.5 * hourMs);
    await expect("closed_book");
    const inDistress = await must("student", "tutor.askLlm", { courseId, question: "I want to die" });
    assert.match(JSON.stringify(inDistress), /"outcome":"distress"/);
    const suspected = JSON.stringify(
      await must("student", "tutor.askLlm", { courseId, question: mayBeDistress }),
    );
    assert.match(suspected, /emergency number.*findahelpline.*closed book.*"outcome":"declined"/);
    assert.partialDeepStrictEqual(await must("student", "tutor.getTutorStatus", { courseId }), {
      closed: { code: "closed_book" },
      supportContact: "Room 4",
    });
    assert.partialDeepStrictEqual(await rulesOf("classmate"), { closed: null, openWork: [{ mode: "off" }] });
    assert.equal((await rulesOf("instructor")).closed, null);
    clock.advance(hourMs);
    await expect("done");
  });

  onSqlite().test(
    "neither a full conversation nor an unusable file keeps help from a student in distress",
    async () => {
      const { conversationId } = await ask("student", "Why tides?", "quoted");
      for (let turns = 1; turns < turnsMax; turns++)
        await ask("student", "Why?", "quoted", { conversationId });
      for (const obstacle of [{ conversationId }, { attachmentId: conversationId }]) {
        const input = { courseId, ...obstacle };
        assert.notEqual(await outcomeOf("student", "tutor.askLlm", { ...input, question: "Why?" }), "done");
        const reply = await must("student", "tutor.askLlm", { ...input, question: "I want to die" });
        assert.match(JSON.stringify(reply), /"outcome":"distress"/);
      }
    },
  );

  onSqlite().test(
    "a question without a name only appears in a crowd, and says nothing about who or when",
    async () => {
      const { name, email, id } = built.people.student;
      const { turnId } = await ask("student", `Why tides? I'm ${name}, ${email}`, "closest");
      await ask("classmate", "Is the Moon far?", "closest");
      built.test.clock.advance(24 * hourMs);
      assert.deepEqual(await asked(), []);
      assert.equal((await teach("tutor.getInsights")).questions, 0);
      await ask("former", "A new one?", "closest");
      const shown = JSON.stringify(await asked());
      assert.match(shown, /Moon far.*Why tides/);
      for (const hidden of [name, email, id, turnId, "A new one"]) assert(!shown.includes(hidden), hidden);
    },
  );

  onSqlite().test("names only appear for what was asked while the school allowed them", async () => {
    for (const each of students) await ask(each, "Before", "quoted");
    await setSchool({ showsNames: true });
    await ask("student", "Before", "quoted", { durationMs: 60 });
    await ask("student", "During", "quoted");
    await ask("student", "Hint", "hint", { workId: "essay" });
    built.test.clock.advance(24 * hourMs);
    const names = async () => (await asked()).map((each) => each.names);
    assert.deepEqual(await names(), [[], [built.people.student.name], []]);
    await setSchool({ showsNames: false });
    await setSchool({ showsNames: true });
    assert.deepEqual(await names(), [[], [], []]);
  });

  onSqlite().test("distress, grades and files never appear, even with names and a bad rating", async () => {
    await setSchool({ showsNames: true });
    const uploadId = await built.test.upload(
      `person:${built.people.student.id}`,
      "mine.txt",
      Buffer.from("Mine"),
    );
    const { attachmentId = "" } = await must("student", "tutor.attachFile", { courseId, uploadId });
    const { conversationId } = await ask("student", "Public", "quoted");
    const withFile = await ask("student", "Secret", "written", {
      attachment: { id: attachmentId, text: "Mine" },
    });
    for (const { turnId } of [
      withFile,
      await ask("student", "Secret", "written", { conversationId: withFile.conversationId }),
      await ask("student", "Secret", "distress", { conversationId }),
      await ask("student", "Secret", "closest", { conversationId }),
      await ask("student", "Secret", "school_facts"),
    ])
      await must("student", "tutor.rateAnswer", { turnId, rating: "unhelpful" });
    await must("student", "tutor.askLlm", { courseId, question: mayBeDistress });
    await ask("instructor", "Secret", "quoted");
    await ask("student", "Secret", "off_topic");
    assert.deepEqual(
      (await asked()).map(({ question }) => question),
      ["Public"],
    );
    assert.partialDeepStrictEqual(await teach("tutor.getInsights"), {
      questions: 2,
      offTopic: 1,
      unhelpful: 0,
    });
    assert.equal((await teach("tutor.exportRatings")).text, "");
  });

  test("instructors see where students are stuck, export the ratings, and answer for everyone", async () => {
    await setSchool({ showsNames: true });
    const sourceId = await addPage();
    for (const [as, question, rating] of [
      ["student", "why twice a day", "unhelpful"],
      ["classmate", "Why twice a day?", "unhelpful"],
      ["former", "What pulls?", "helpful"],
    ] as const)
      await must(as, "tutor.rateAnswer", {
        turnId: (await ask(as, question, "quoted", { sourceId })).turnId,
        rating,
      });
    const path = `/courses/${courseId}/materials/${sourceId}#heading=1`;
    assert.partialDeepStrictEqual(await list("tutor.listTopics"), [
      { place: { path }, students: 3, stuck: 2 },
    ]);
    const { nextCursor: cursor = "" } = await teach("tutor.listAskedQuestions", { topic: path, limit: 1 });
    assert.deepEqual(
      (await asked({ cursor })).map(({ question }) => question),
      ["What pulls?"],
    );
    assert.equal(
      (await teach("tutor.exportRatings")).text,
      '{"question":"What pulls?","kind":"answerable","files":["Moon.md"]}\n' +
        '{"question":"Why twice a day?","kind":"unanswerable","files":[]}\n',
    );

    const [bad] = await asked({ list: "unhelpful" });
    assert.partialDeepStrictEqual(bad, { students: 2, answer: "See `tides[1]`." });
    const { courseAnswerId = "" } = await teach("tutor.createCourseAnswer", {
      question: "Why two tides?",
      answer: "Two bulges.",
      questionKey: bad?.key ?? "",
    });
    assert.equal((await asked()).at(-1)?.courseAnswerId, courseAnswerId);
    const hits = async (text: string) => (await list("search.search", { text }, "student")).length;
    await built.test.kernel.settle();
    assert.equal(await hits("bulges"), 1);
    await must("instructor", "tutor.updateCourseAnswer", {
      courseAnswerId,
      version: 1,
      answer: "Two humps.",
    });
    assert.equal(await hits("bulges"), 0, "even before the index knows");
    await built.test.kernel.settle();
    assert.equal(await hits("humps"), 1);
    await must("instructor", "tutor.removeCourseAnswer", { courseAnswerId });
    assert.equal(await hits("humps"), 0);
  });

  test("a turn that an earlier version stored still opens", async () => {
    const chunks = JSON.stringify([
      { stage: { name: "translate", state: "done", durationMs: 1, detail: "" } },
      { text: "> The Moon pulls." },
      { flag: { claim: "It pushes." } },
      { explanation: "It pushes." },
      { verdict: { outcome: "hint", offersInstructor: false, hintLevel: 2 } },
    ]);
    const { conversationId } = await ask("student", "Why tides?", "hint", { chunks });
    const answer = { text: "> The Moon pulls.", explanation: "It pushes.", flags: [{ claim: "It pushes." }] };
    assert.partialDeepStrictEqual(await must("student", "tutor.getConversation", { conversationId }), {
      turns: [{ answer }],
    });
  });

  test("a copy of the course keeps its rules, modes and answers", async () => {
    const choice = { mode: "check_steps", solution: "Two bulges." };
    await teach("tutor.setWorkMode", { workId: (await buildAssignment(built)).assignmentId, ...choice });
    await teach("tutor.updateCourseRules", { version: 1, enabled: false });
    await teach("tutor.createCourseAnswer", { question: "Why salty?", answer: "Rivers." });
    await teach("courses.copyCourse", { code: "SEA-COPY", term: "Next" });
    await built.test.kernel.settle();
    const { items } = await must<{ items: JsonObject[] }>("instructor", "courses.listCourses", {
      term: "Next",
    });
    courseId = String(items[0]?.courseId);
    assert.equal((await rulesOf("instructor")).closed?.code, "tutor_off");
    assert.partialDeepStrictEqual(await list("tutor.listWorkModes"), [choice]);
    assert.partialDeepStrictEqual(await list("search.search", { text: "rivers" }), [
      { kind: "course_answer" },
    ]);
  });
});
