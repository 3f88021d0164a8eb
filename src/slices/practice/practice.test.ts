/** The rules that live in queries and policies. test/all-slices/practice.test.ts has those about exams. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { buildProblem } from "#slices/problems/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { buildCard } from "./fixtures.ts";
import type { StepOutcome } from "./path/next-steps.ts";
import { roundsPerDayMax } from "./schema.ts";
import type { PracticeTables } from "./tables.ts";
import { buildPracticeCourse, type Caller, practiceSlices } from "./testing.ts";

eachCourse("practice", practiceSlices, (school) => {
  async function newCourse() {
    const course = await buildPracticeCourse(school());
    const { call, courseId } = course;
    return {
      ...course,
      addCard: (materialId: string, id: string, position = 0) =>
        buildCard(school().test, courseId, materialId, { id, position }),
      cardIds: async (as?: Caller) =>
        (await call("practice.getCards", { courseId }, as)).cards.map(({ cardId }) => cardId),
      nextStep: async (as?: Caller) => (await call("practice.getNextStep", { courseId }, as)).step,
    };
  }

  onSqlite().test(
    "“I don't know” brings a question back, and second tries don't master a skill",
    async () => {
      const { addSkill, startRound } = await newCourse();
      const skillId = await addSkill("Orbits", 3);
      const round = await startRound();
      await round.answer("right", null, "wrong", "right", "right");
      assert.deepEqual((await round.look()).skills, [
        { skillId, title: "Orbits", asked: 3, correct: 1, isMastered: false, isOnTrack: false },
      ]);
    },
  );

  onSqlite().test(
    "a mistake in placement skips the rest of that skill, and reveals no other answer",
    async () => {
      const { addSkill, startRound } = await newCourse();
      await addSkill("Orbits", 2);
      await addSkill("Tides", 2);
      const round = await startRound({ kind: "placement" });
      await round.answer("wrong");
      const { questions } = await round.look();
      assert.deepEqual(
        questions.map(({ skillTitle }) => skillTitle),
        ["Orbits", "Tides", "Tides"],
      );
      assert.deepEqual(
        questions.map(({ result }) => result !== null),
        [true, false, false],
      );
    },
  );

  onSqlite().test("a skill that only a draft teaches can't be practiced, even if it's pinned", async () => {
    const { addPage, addSkill, setRule, startRound } = await newCourse();
    const skillId = await addSkill("Orbits", 1, [await addPage("Draft", { published: false })]);
    await setRule("skill", skillId, "pinned");
    await assert.rejects(startRound(), { code: "nothing_to_practice" });
    await assert.rejects(startRound({ skillId }), { code: "nothing_to_practice" });
  });

  test("the limit on rounds is for one student and 24 hours", async () => {
    const { addSkill, startRound, call, courseId, clock } = await newCourse();
    await addSkill("Orbits", 1);
    const own = { course_id: courseId, person_id: school().people.student.id, started_at: clock.now() };
    const rows = Array.from({ length: roundsPerDayMax - 1 }, (_, at) => ({
      ...own,
      id: `round-${at}`,
      kind: "practice" as const,
    }));
    await school().test.kernel.store.write(async ({ database }) => {
      await tablesOf<PracticeTables>(database).insertInto("practice_rounds").values(rows).execute();
    });
    await startRound();
    clock.advance(dayMs - 1);
    await assert.rejects(startRound(), { code: "too_many_rounds" });
    await call("practice.startRound", { courseId }, "classmate");
    clock.advance(1);
    await startRound();
  });

  test("a rule must fit its subject, which must be in the course", async () => {
    const { addPage, setRule } = await newCourse();
    const materialId = await addPage("Moons");
    await assert.rejects(setRule("material", materialId, "pinned"), /Only skills/);
    await assert.rejects(setRule("material", materialId, "allowed"), /Only questions/);
    const elsewhere = await buildItem(school(), numberQuestion(7));
    await assert.rejects(setRule("question", elsewhere.itemId, "allowed"), { code: "not_found" });
  });

  test("a session has ten cards: the student's most overdue first, then new ones in order", async () => {
    const { addPage, addCard, cardIds, call, courseId, clock } = await newCourse();
    const materialId = await addPage("Moons");
    for (const [position, id] of [..."kjihgfedcba"].entries()) await addCard(materialId, id, position);
    for (const cardId of "bac") {
      await call("practice.reviewCard", { courseId, cardId, rating: "again" });
      clock.advance(minuteMs);
    }
    clock.advance(dayMs);
    assert.deepEqual(await cardIds(), [..."backjihgfe"]);
    assert.deepEqual(await cardIds("classmate"), [..."kjihgfedcb"]);
  });

  onSqlite().test("a flashcard comes back when its button says", async () => {
    const { addPage, addCard, call, courseId, clock } = await newCourse();
    const cardId = await addCard(await addPage("Moons"), "moon");
    const { cards } = await call("practice.getCards", {
      courseId,
    });
    const days = cards[0]?.intervals.map((each) => each.days) ?? [];
    assert.deepEqual(
      days,
      days.toSorted((one, other) => one - other),
    );
    const { dueAt } = await call("practice.reviewCard", {
      courseId,
      cardId,
      rating: "good",
    });
    assert.equal(Math.round((dueAt - clock.now()) / dayMs), days[2]);
  });

  onSqlite().test("a flashcard can't be seen or reviewed until its material opens", async () => {
    const { addPage, addCard, cardIds, call, courseId, clock } = await newCourse();
    const materialId = await addPage("Moons");
    const cardId = await addCard(materialId, "moon");
    const release = { materialId, version: 1, availableFrom: clock.now() + hourMs };
    await call("materials.setMaterialRelease", release, "instructor");
    assert.deepEqual(await cardIds(), []);
    await assert.rejects(call("practice.reviewCard", { courseId, cardId, rating: "good" }), {
      code: "not_found",
    });
    clock.advance(hourMs);
    assert.deepEqual(await cardIds(), [cardId]);
  });

  test("a flashcard is left out while it, its material or its skill is excluded", async () => {
    const { addPage, addCard, addSkill, cardIds, setRule } = await newCourse();
    const material = await addPage("Moons");
    const ids = {
      material,
      extract: await addCard(material, "moon"),
      skill: await addSkill("Orbits", 0, [material]),
    };
    await addCard(await addPage("Stars"), "star");
    for (const kind of ["extract", "material", "skill"] as const) {
      await setRule(kind, ids[kind], "excluded");
      assert.deepEqual(await cardIds(), ["star"], kind);
      await setRule(kind, ids[kind], null);
    }
    assert.deepEqual(await cardIds(), ["moon", "star"]);
  });

  test("“Not now” hides a step from one student for 24 hours, and can be undone after midnight", async () => {
    const { addPage, nextStep, call, courseId, clock } = await newCourse();
    await addPage("Moons");
    clock.advance(dayMs - ((clock.now() + minuteMs) % dayMs));
    const step = present(await nextStep(), "a step");
    const record = (outcome: StepOutcome) =>
      call("practice.recordSuggestion", { courseId, stepId: step.stepId, reason: step.reason, outcome });
    await record("postponed");
    clock.advance(dayMs - 1);
    assert.deepEqual([await nextStep(), await nextStep("classmate")], [null, step]);
    clock.advance(1);
    assert.deepEqual(await nextStep(), step);
    await record("postponed");
    clock.advance(2 * minuteMs);
    await record("shown");
    assert.deepEqual(await nextStep(), step);
  });

  onSqlite().test(
    "Home and Practice name the same next step, also with problems and a plan for an exam",
    async () => {
      const { built, addSkill, nextStep, call, courseId, clock } = await newCourse();
      const agreedStep = async () => {
        const step = present(await nextStep(), "a step");
        assert.equal((await call("practice.getStudy", { courseId })).next?.path, step.path);
        return step;
      };
      const { problemId, partId } = await buildProblem(built.test, courseId, built.people.instructor.id);
      assert.equal((await agreedStep()).kind, "problem");
      await addSkill("Orbits", 3);
      assert.equal((await agreedStep()).kind, "practice");
      await call("problems.answerPart", { courseId, problemId, partId, isStuck: true });
      const { stepId, reason } = await agreedStep();
      assert.equal(reason, "problem_started");
      await call("practice.recordSuggestion", { courseId, stepId, reason, outcome: "postponed" });
      assert.equal((await agreedStep()).kind, "practice");
      await call("practice.setExam", {
        courseId,
        exam: { examAt: clock.now() + 3 * dayMs, moduleIds: [""] },
      });
      assert.partialDeepStrictEqual(await agreedStep(), { reason: "planned", title: "Orbits" });
    },
  );

  test("work is suggested from two days before it's due until it's submitted", async () => {
    const { built, nextStep, clock } = await newCourse();
    const { itemId } = await buildItem(built, numberQuestion(7));
    const quizId = await buildQuiz(built, [{ itemId }], { closesAt: clock.now() + 2 * dayMs + 1 });
    assert.equal(await nextStep(), null);
    clock.advance(1);
    assert.equal((await nextStep())?.reason, "due_soon");
    await buildAttempt(built, quizId);
    assert.equal(await nextStep(), null);
  });

  test("the week counts the last seven days in all courses, and at most three minutes per question", async () => {
    const { addSkill, startRound, call, clock } = await newCourse();
    const minutes = async (as?: Caller) =>
      (await call("practice.getOverview", { courseId: school().course.courseId }, as)).week?.minutes;
    await addSkill("Orbits", 2);
    // So that what other tests practiced no longer counts.
    clock.advance(7 * dayMs);
    const round = await startRound();
    for (const pauseMs of [hourMs, minuteMs]) {
      clock.advance(pauseMs);
      await round.answer("right");
    }
    assert.deepEqual([await minutes(), await minutes("classmate")], [4, 0]);
    clock.advance(7 * dayMs - minuteMs);
    assert.equal(await minutes(), 1);
  });

  onSqlite().test(
    "an instructor who views the course as a student sees no goals, minutes or rounds",
    async (context) => {
      const { addSkill, startRound, call, courseId } = await newCourse();
      await addSkill("Orbits", 1);
      const { roundId } = await startRound();
      await call("practice.setProfile", { minutesPerWeek: 45 });
      context.after(() => call("practice.setProfile", {}));
      const week = async (as: Caller) => (await call("practice.getOverview", { courseId }, as)).week;
      assert.deepEqual([(await week("student"))?.goalMinutes, await week("viewer")], [45, null]);
      await assert.rejects(call("practice.getProfile", {}, "viewer"), /view/i);
      await assert.rejects(call("practice.getRound", { courseId, roundId }, "viewer"), /view/i);
    },
  );

  onSqlite().test("with personalization off, only postponed steps are recorded", async (context) => {
    const { call, courseId } = await newCourse();
    await call("consent.setChoice", { purpose: "personalization", isGiven: false });
    context.after(() => call("consent.setChoice", { purpose: "personalization", isGiven: true }));
    for (const outcome of ["shown", "started", "postponed"] as const)
      await call("practice.recordSuggestion", {
        courseId,
        stepId: `reading:${outcome}`,
        reason: "outline",
        outcome,
      });
    const { value: rows } = await school().test.kernel.store.read((database) =>
      tablesOf<PracticeTables>(database)
        .selectFrom("practice_suggestions")
        .select("outcome")
        .where("course_id", "=", courseId)
        .execute(),
    );
    assert.deepEqual(
      rows.map(({ outcome }) => outcome),
      ["postponed"],
    );
  });
});
