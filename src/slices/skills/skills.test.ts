/** Skills and mastery in a real course: what is derived, what counts, and what students never see. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import { assignmentsSlice } from "#slices/assignments/slice.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildGame } from "#slices/games/fixtures.ts";
import { gamesSlice } from "#slices/games/slice.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { predictionsSlice } from "#slices/predictions/slice.ts";
import { questionBankSlice } from "#slices/question-bank/slice.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { quizzesSlice } from "#slices/quizzes/slice.ts";
import { searchSlice } from "#slices/search/slice.ts";
import { classActivity, classMastery, skillByQuestion } from "./api.ts";
import { skillsSlice } from "./slice.ts";
import { settlingMs } from "./updates/requests.ts";

interface ShownSkill {
  readonly skillId: string;
  readonly title: string;
  readonly version: number;
  readonly prerequisiteIds: string[];
  readonly answers: number;
  readonly right: number;
  readonly level: string;
  readonly chance: number | null;
}

const section = (heading: string, sentence: string) => `## ${heading}\n\n${`${sentence} `.repeat(5)}\n\n`;
const tides = section("Tides", "The gravity of the Moon pulls the ocean, and so the tide rises twice a day.");
const eclipses = section("Eclipses", "In an eclipse, the shadow of the Moon falls on the ocean or the land.");
const comets = section("Comets", "Ice evaporates from a comet near its star, and streams away as a tail.");

const used = [
  materialsSlice,
  assignmentsSlice,
  searchSlice,
  questionBankSlice,
  quizzesSlice,
  gamesSlice,
  consentSlice,
  predictionsSlice,
];

eachCourse("skills", [...used, skillsSlice], (built) => {
  const inCourse = () => ({ courseId: built().course.courseId });
  const call = <Output = Record<string, string>>(
    name: string,
    input: JsonObject,
    as: Persona = "instructor",
  ) => built().test.must<Output>(built().people[as].token, name, input);
  /** Lets the requests of the last events become due, and their jobs run. */
  async function settle() {
    const { kernel, clock } = built().test;
    await kernel.settle();
    await clock.advance(settlingMs);
    for (let round = 0; round < 3; round++) await kernel.settle();
  }
  const map = async (courseId = inCourse().courseId) =>
    (await call<{ skills: ShownSkill[] }>("skills.getSkillMap", { courseId })).skills;
  const own = async () =>
    (await call<{ skills: ShownSkill[] }>("skills.getMastery", inCourse(), "student")).skills;
  const named = (skills: ShownSkill[], title: string) =>
    present(
      skills.find((each) => each.title === title),
      title,
    );
  const titles = (skills: ShownSkill[]) => skills.map(({ title }) => title);
  const edit = ({ skillId, version, title, prerequisiteIds }: ShownSkill, changes: JsonObject) =>
    call("skills.updateSkill", {
      skillId,
      version,
      title,
      prerequisiteIds,
      materialIds: [pageId],
      ...changes,
    });
  const tideQuestion = async () =>
    (
      await buildItem(built(), {
        type: "short_text",
        text: "What pulls the tide?",
        answers: [{ text: "gravity" }],
      })
    ).itemId;

  /** The answers that count in "Tides": for the student, for their instructor, and in the class's stored mastery. */
  async function counted(): Promise<string> {
    const { courseId } = inCourse();
    const studentId = built().people.student.id;
    const { skillId, right, answers } = named(await own(), "Tides");
    const explained = await call<{ skill: ShownSkill }>("skills.explainMastery", {
      courseId,
      skillId,
      studentId,
    });
    await settle();
    const { value } = await built().test.kernel.store.read(async (database) => ({
      stored: (await classMastery(database, courseId)).students.get(studentId)?.get(skillId),
      days: (await classActivity(database, courseId)).get(studentId) ?? [],
    }));
    assert.deepEqual([explained.skill.right, value.stored?.right ?? 0], [right, right]);
    assert.equal(
      value.days.reduce((sum, day) => sum + day.answers, 0),
      answers,
    );
    return `${right} of ${answers}`;
  }

  let pageId = "";
  let moduleId = "";

  test("skills come from modules and headings, and questions find theirs", async () => {
    ({ moduleId = "" } = await call("courses.createModule", {
      ...inCourse(),
      title: "The Moon",
      published: true,
    }));
    await call("courses.createModule", { ...inCourse(), title: "Galaxies", published: false });
    const page = { ...inCourse(), moduleId, title: "Our neighbor", published: true, text: tides + eclipses };
    ({ materialId: pageId = "" } = await call("materials.createPage", page));
    await call("materials.createPage", { ...page, title: "Secret visitors", text: comets, published: false });
    const itemId = await tideQuestion();
    const stray = await buildItem(built(), { type: "essay", text: "Describe your weekend." });
    await settle();
    const skills = await map();
    assert.deepEqual(titles(skills), ["Tides", "Eclipses", "Comets", "Galaxies"]);
    assert.deepEqual(named(skills, "Eclipses").prerequisiteIds, [named(skills, "Tides").skillId]);
    const { value: matches } = await built().test.kernel.store.read((db) =>
      skillByQuestion(db, inCourse().courseId),
    );
    assert.deepEqual(
      [matches.get(itemId), matches.get(stray.itemId)],
      [named(skills, "Tides").skillId, undefined],
    );
  });

  test("students never learn of skills in drafts, not even from a heading that was just deleted", async () => {
    assert.deepEqual(titles(await own()), ["Tides", "Eclipses"]);
    const { skillId } = named(await map(), "Galaxies");
    await assert.rejects(
      call("skills.explainMastery", { ...inCourse(), skillId }, "student"),
      /doesn't exist/,
    );
    const draft = {
      ...inCourse(),
      moduleId,
      title: "Hints",
      text: section("Exam spoiler", "Learn all about meteors and meteorites tonight.") + comets,
    };
    const { materialId = "" } = await call("materials.createPage", draft);
    await settle();
    assert(titles(await map()).includes("Exam spoiler"));
    const { version } = await call<{ version: number }>("materials.savePage", {
      materialId,
      baseRevision: 1,
      text: "Good luck.",
    });
    await call("materials.updateMaterial", { materialId, version, published: true });
    assert.deepEqual(titles(await own()), ["Tides", "Eclipses"]);
    await settle();
    assert(!titles(await map()).includes("Exam spoiler"));
  });

  test("a result counts nowhere until its student may see it, and not while the question is asked again", async () => {
    const itemId = await tideQuestion();
    const quizId = await buildQuiz(built(), [{ itemId }], { reviewAnswers: "on_release", attemptsMax: 2 });
    await settle();
    await buildAttempt(built(), quizId, { responses: [{ text: "gravity" }] });
    assert.equal(await counted(), "0 of 0");
    await call("quizzes.releaseResults", { quizId });
    assert.equal(await counted(), "1 of 1");
    const { skillId, chance } = named(await own(), "Tides");
    assert.equal(chance, null, "one answer gives no percentage");
    const explained = JSON.stringify(
      await call("skills.explainMastery", { ...inCourse(), skillId }, "student"),
    );
    assert(!explained.includes(itemId) && !explained.includes("pulls"), explained);
    const attemptId = await buildAttempt(built(), quizId, { responses: [{ text: "wind" }], isOpen: true });
    assert.equal(named(await own(), "Tides").answers, 0);
    await call("quizzes.submitAttempt", { attemptId }, "student");
    assert.equal(await counted(), "1 of 2");
    await call("quizzes.releaseResults", { quizId, released: false });
    assert.equal(await counted(), "0 of 0");
  });

  test("results that wait for the closing date arrive by themselves, and a regrade changes them", async () => {
    const itemId = await tideQuestion();
    const closesAt = built().test.clock.now() + hourMs;
    const quizId = await buildQuiz(built(), [{ itemId }], { reviewAnswers: "after_close", closesAt });
    await buildAttempt(built(), quizId, { responses: [{ text: "the Moon" }] });
    await settle();
    assert.equal(await counted(), "0 of 0");
    await built().test.clock.advance(hourMs + afterClosingMs);
    assert.equal(await counted(), "0 of 1");
    const content = { type: "short_text", text: "What pulls the tide?", answers: [{ text: "the Moon" }] };
    await call("question-bank.updateItem", { itemId, version: 1, content });
    await call("quizzes.regradeItem", { quizId, itemId, itemVersion: 2, action: "current_key" });
    await settle();
    assert.equal(await counted(), "1 of 1");
  });

  test("games and released rubric criteria count, in the skill that an instructor chose", async () => {
    const { skillId } = named(await map(), "Tides");
    const { gameId, itemIds } = await buildGame(built(), { settings: { pace: "homework" } });
    await call("skills.setTaskSkill", { ...inCourse(), taskId: itemIds[0] ?? "", skillId });
    await call("games.startHomework", { gameId, name: "Owl" }, "student");
    await call("games.answerHomework", { gameId, number: 1, answer: { text: "-5" } }, "student");
    assert.equal(await counted(), "1 of 2");
    const essay = { ...inCourse(), title: "Essay", pointsMax: 4, published: true };
    const { assignmentId = "" } = await call("assignments.createAssignment", essay);
    const { criteria } = await call<{ criteria: [{ criterionId: string; levels: [{ levelId: string }] }] }>(
      "assignments.setRubric",
      {
        assignmentId,
        version: 0,
        criteria: [
          {
            title: "Explains tides",
            levels: [
              { title: "Well", points: 4 },
              { title: "No", points: 0 },
            ],
          },
        ],
      },
    );
    const uploadId = await built().test.upload(
      `person:${built().people.student.id}`,
      "essay.txt",
      Buffer.from("Tides"),
    );
    const { submissionId = "" } = await call(
      "assignments.submitAssignment",
      { assignmentId, uploadId },
      "student",
    );
    const levels = [{ criterionId: criteria[0].criterionId, levelId: criteria[0].levels[0].levelId }];
    await call("assignments.gradeSubmission", { submissionId, version: 1, feedback: "", levels });
    await settle();
    assert.equal(await counted(), "1 of 2");
    await call("assignments.releaseGrades", { assignmentId });
    await settle();
    assert.equal(await counted(), "2 of 3");
  });

  test("a cycle of prerequisites is refused, and says where it is", async () => {
    const skills = await map();
    const first = named(skills, "Tides");
    await assert.rejects(
      edit(first, { prerequisiteIds: [named(skills, "Eclipses").skillId] }),
      /cycle: "Eclipses" already builds on "Tides"/,
    );
    await assert.rejects(edit(first, { prerequisiteIds: [first.skillId] }), /itself/);
    assert.deepEqual(await map(), skills);
  });

  test("an instructor's edits outlast changes to the materials, and come along in a copy", async () => {
    await edit(named(await map(), "Eclipses"), { title: "Shadows", prerequisiteIds: [] });
    await edit(named(await map(), "Tides"), { prerequisiteIds: [named(await map(), "Shadows").skillId] });
    await call("skills.setSkillRemoved", {
      skillId: named(await map(), "Galaxies").skillId,
      isRemoved: true,
    });
    await call("materials.savePage", {
      materialId: pageId,
      baseRevision: 1,
      text: tides + eclipses + comets,
    });
    await settle();
    const shape = (skills: ShownSkill[]) =>
      skills
        .slice(0, 2)
        .map(({ title, prerequisiteIds }) => [
          title,
          titles(skills.filter(({ skillId }) => prerequisiteIds.includes(skillId))),
        ]);
    const expected = [
      ["Tides", ["Shadows"]],
      ["Shadows", []],
    ];
    assert.deepEqual(titles(await map()), ["Tides", "Shadows", "Comets"]);
    assert.deepEqual(shape(await map()), expected);
    const copy = await call("courses.copyCourse", {
      ...inCourse(),
      code: "COPY-1",
      term: "Spring 2030",
      title: "Copy",
    });
    await settle();
    await settle();
    assert.deepEqual(titles(await map(copy.courseId)), titles(await map()));
    assert.deepEqual(shape(await map(copy.courseId)), expected);
  });

  test("a topic keeps its skill when it gets another name, or another file teaches it first", async () => {
    const text = section("", "A meteor is a grain of dust that burns up high in the air.").slice(3);
    const page = { ...inCourse(), moduleId, title: "Meteors", published: true, text };
    const first = await call("materials.createPage", { ...page, title: "Dust", text: "Soon." });
    const { materialId = "" } = await call("materials.createPage", page);
    await settle();
    const { skillId } = named(await map(), "Meteors");
    for (const id of [materialId, first.materialId ?? ""]) {
      await call("materials.savePage", { materialId: id, baseRevision: 1, text: `## Burning dust${text}` });
      await settle();
      assert.equal(named(await map(), "Burning dust").skillId, skillId);
    }
  });
});
