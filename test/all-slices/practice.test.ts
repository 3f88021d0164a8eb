/** Practice with all slices: what stays secret, rounds, flashcards, the next step and the tutor. */
import assert from "node:assert/strict";
import { before, test } from "node:test";
import type { InputOf, OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { tokenOf } from "#kernel/testing.ts";
import type { BuiltCourse, Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildGame, numberQuestion } from "#slices/games/fixtures.ts";
import { keepQuestions } from "#slices/practice/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { updateSkillsNow } from "#slices/skills/api.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

function callsOf(built: () => BuiltCourse) {
  type Input<Name extends OperationName> = Omit<InputOf<Name>, "courseId">;
  const inCourse = (input: object) => ({ courseId: built().course.courseId, ...input }) as JsonObject;
  return {
    call: <Name extends OperationName>(name: Name, input: Input<Name>, as: Persona = "student") =>
      built().test.must<OutputOf<Name>>(built().people[as].token, name, inCourse(input)),
    refused: (code: string, name: OperationName, input: object, as: Persona = "student") =>
      assert.rejects(built().test.must(built().people[as].token, name, inCourse(input)), { code }),
    wait: (ms: number) => built().test.clock.advance(ms),
    inHours: (hours: number) => built().test.clock.now() + hours * hourMs,
  };
}

eachCourse("practice with the question bank", used, (built) => {
  const { call, refused, wait, inHours } = callsOf(built);
  const newItem = async (more: JsonObject = {}) => (await buildItem(built(), numberQuestion(7), more)).itemId;
  const setRule = (subjectIds: string[], rule: "allowed" | "excluded") =>
    call("practice.setRule", { kind: "question", subjectIds, rule }, "instructor");
  async function availability(...itemIds: string[]) {
    const { items } = await call("practice.listSubjects", { list: "bank" }, "instructor");
    return itemIds.map((id) => items.find(({ subjectId }) => subjectId === id)?.availability);
  }

  test("exams, drafts and open graded quizzes stay secret, even if an instructor allows their questions", async () => {
    const ids = [await newItem(), await newItem(), await newItem(), await newItem({ category: ["Drawn"] })];
    const [exam = "", draft = "", open = ""] = ids;
    await buildQuiz(built(), [{ itemId: exam }], { timeLimitMinutes: 10, closesAt: inHours(1) });
    await buildQuiz(built(), [{ itemId: draft }], { published: false, isGraded: false });
    await buildQuiz(built(), [{ itemId: open }, { draw: { pool: { category: ["Drawn"] }, count: 1 } }]);
    await setRule(ids, "allowed");
    await wait(2 * hourMs);
    assert.deepEqual(await availability(...ids), ["reserved", "reserved", "reserved", "reserved"]);
    await refused("nothing_to_practice", "practice.startRound", {});
  });

  test("a quiz or game that no one took has revealed nothing", async () => {
    const itemId = await newItem();
    await buildQuiz(built(), [{ itemId }], { closesAt: inHours(1) });
    const homework = { settings: { pace: "homework" }, closesAt: inHours(1) };
    const game = await buildGame(built(), homework, [numberQuestion(8)]);
    await wait(2 * hourMs);
    assert.deepEqual(await availability(itemId, ...game.itemIds), ["reserved", "unused"]);
  });

  test("a quiz's questions join once it has closed for the last student, but not those added afterward", async () => {
    const asked = await newItem({ category: ["Week 1"] });
    const draw = { pool: { category: ["Week 1"] }, count: 1 };
    const quizId = await buildQuiz(built(), [{ draw }], { closesAt: inHours(1) });
    const { courseId } = built().course;
    const extension = {
      courseId,
      activityId: quizId,
      studentId: built().people.classmate.id,
      closesAt: inHours(3),
    };
    await call("activities.setExtension", extension, "instructor");
    await buildAttempt(built(), quizId);
    await wait(2 * hourMs);
    assert.deepEqual(await availability(asked), ["reserved"]);
    await wait(2 * hourMs);
    const later = await newItem({ category: ["Week 1"] });
    assert.deepEqual(await availability(asked, later), ["revealed", "unused"]);
    const { roundId } = await call("practice.startRound", {});
    assert.equal((await call("practice.getRound", { roundId })).questions.length, 1);

    // It's used again in an exam while the round is open.
    await buildQuiz(built(), [{ itemId: asked }], { published: false });
    assert.deepEqual((await call("practice.getRound", { roundId })).questions, []);
    await refused("question_withdrawn", "practice.answerQuestion", { roundId, position: 0 });
  });

  test("only the first answer counts, a missed question comes again, and no one else sees the round", async () => {
    await setRule([await newItem()], "allowed");
    const { roundId } = await call("practice.startRound", {});
    const answer = (position: number, text: string) =>
      call("practice.answerQuestion", { roundId, position, response: { text } });
    await refused("invalid_input", "practice.answerQuestion", {
      roundId,
      position: 0,
      response: { optionIds: ["a"] },
    });
    await refused("not_found", "practice.findPassage", { roundId, position: 0 });
    const first = await answer(0, "8");
    assert.deepEqual([first.score.fraction, first.solution.response.text], [0, "7"]);
    assert.deepEqual(await answer(0, "7"), first);
    await answer(1, "9");
    const { questions } = await call("practice.getRound", { roundId });
    assert.deepEqual(
      questions.map(({ reason }) => reason),
      ["extra", "retry"],
    );
    for (const other of ["classmate", "instructor"] as const)
      await refused("not_found", "practice.getRound", { roundId }, other);
  });

  test("a question that was answered stays in its round, so that no one can tell that it's in an exam now", async () => {
    const { items } = await call("practice.listSubjects", { list: "bank" }, "instructor");
    const { roundId } = await call("practice.startRound", {});
    await call("practice.answerQuestion", { roundId, position: 0, response: { text: "8" } });
    const before = await call("practice.getRound", { roundId });
    const practiced = items.filter(({ availability }) => availability === "allowed");
    const exam = practiced.map(({ subjectId }) => ({ itemId: subjectId }));
    await buildQuiz(built(), exam, { published: false });
    assert.deepEqual(await call("practice.getRound", { roundId }), before);
    await call("practice.findPassage", { roundId, position: 0 });
    await call("practice.answerQuestion", { roundId, position: 1, response: { text: "7" } });
    await refused("nothing_to_practice", "practice.startRound", {});

    // Only while the student takes it is the round paused.
    await buildAttempt(built(), await buildQuiz(built(), exam), { isOpen: true });
    await refused("exam_in_progress", "practice.getRound", { roundId });
    for (const name of ["practice.answerQuestion", "practice.findPassage"] as const)
      await refused("exam_in_progress", name, { roundId, position: 0 });
  });

  test("a closed-book exam pauses practice for the student who is taking it", async () => {
    await setRule([await newItem()], "allowed");
    const { roundId } = await call("practice.startRound", {});
    const quizId = await buildQuiz(built(), [{ itemId: await newItem() }], { timeLimitMinutes: 10 });
    await buildAttempt(built(), quizId, { isOpen: true });
    for (const name of ["practice.startRound", "practice.getCards", "practice.getOverview"] as const)
      await refused("closed_book", name, {});
    await refused("closed_book", "practice.getRound", { roundId });
    await refused("closed_book", "practice.answerQuestion", { roundId, position: 0 });
    assert.equal((await call("practice.getNextStep", {})).step, null);
    await call("practice.startRound", {}, "classmate");
  });
});

const chapter = `## The coast

A **lagoon** is a shallow body of salt water behind a sandbar or a reef. An **estuary** is the wide mouth of a river where
fresh water meets the tide. A **fjord** is a deep and narrow inlet that a glacier has carved between cliffs.

## The weather

A **monsoon** is a seasonal wind that brings months of heavy rain. A **blizzard** is a severe storm with strong gusts and
blowing snow. A **drought** is a long period in which too little moisture reaches the soil.`;

eachCourse("practice without any questions", used, (built) => {
  const { call, refused, wait } = callsOf(built);
  const derive = () => updateSkillsNow(built().test.kernel, built().course.courseId);
  const terms = async (as: Persona = "student") =>
    (await call("practice.getCards", {}, as)).cards.map(({ term }) => term);
  const nextStep = async (as: Persona = "student") =>
    present((await call("practice.getNextStep", {}, as)).step, "a step");
  const skillNamed = async (title: string) =>
    present(
      (await call("practice.getOverview", {})).skills.find((skill) => skill.title === title),
      title,
    );

  /** Answers a whole round. `keys` has the term for a word of each definition, and the rest is left blank. */
  async function play(
    wish: Omit<InputOf<"practice.startRound">, "courseId">,
    keys: ReadonlyMap<string, string>,
    as: Persona,
  ) {
    const { roundId } = await call("practice.startRound", wish, as);
    for (;;) {
      const round = await call("practice.getRound", { roundId }, as);
      const next = round.questions.find(({ result }) => result === null);
      if (next === undefined) return { ...round, roundId };
      const { text, options } = next.item;
      const key = [...keys].find(([clue]) => text.includes(clue))?.[1];
      const optionIds = options.filter((option) => option.text === key).map(({ id }) => id);
      const response =
        key === undefined ? null : options.length > 0 ? { optionIds } : { parts: [{ id: "1", value: key }] };
      await call("practice.answerQuestion", { roundId, position: next.position, response }, as);
    }
  }

  let materialId = "";
  before(async () => {
    ({ materialId } = await call(
      "materials.createPage",
      { title: "Earth", text: chapter, published: true },
      "instructor",
    ));
    const secret = "A **tsunami** is a giant wave that an earthquake under the sea sets off.";
    await call("materials.createPage", { title: "Next week", text: secret, published: false }, "instructor");
    await derive();
    await keepQuestions(built().test.kernel, built().course.courseId, (input) =>
      call("practice.approveTerms", input, "instructor"),
    );
  });

  test("the next step goes from placement to reading to practice, and a pinned skill comes first", async () => {
    const { courseId } = built().course;
    const reasons = [];
    for (let count = 0; count < 4; count++) {
      const { stepId, reason } = await nextStep();
      reasons.push(reason);
      await call("practice.recordSuggestion", { stepId, reason, outcome: "postponed" });
    }
    assert.deepEqual(reasons, ["placement", "read_first", "new", "cards_new"]);
    await wait(dayMs + 1);
    assert.equal((await nextStep()).path, `/courses/${courseId}/materials/${materialId}`);
    const pin = { kind: "skill" as const, subjectIds: [(await skillNamed("The weather")).skillId] };
    await call("practice.setRule", { ...pin, rule: "pinned" }, "instructor");
    const { title, reason } = await nextStep();
    assert.deepEqual([title, reason], ["The weather", "pinned"]);
    await call("practice.setRule", { ...pin, rule: "excluded" }, "instructor");
    await refused("nothing_to_practice", "practice.startRound", { skillId: pin.subjectIds[0] });
    await call("practice.setRule", pin, "instructor");
  });

  test("a student tests out with questions from the material, and a mistake ends the test", async () => {
    const { skillId } = await skillNamed("The coast");
    const failed = await play({ kind: "test_out", skillId }, new Map(), "student");
    assert.deepEqual([failed.questions.length, failed.skills[0]?.isOnTrack], [1, false]);
    const { passage } = await call("practice.findPassage", { roundId: failed.roundId, position: 0 });
    assert.match(passage?.quote ?? "", /lagoon|estuary|fjord/);

    await play({ skillId }, new Map(), "classmate");
    const keys = new Map(Object.entries({ sandbar: "Lagoon", tide: "Estuary", glacier: "Fjord" }));
    await wait(hourMs);
    const passed = await play({ kind: "test_out", skillId }, keys, "student");
    assert.deepEqual([passed.questions.length, passed.skills[0]?.isOnTrack], [3, true]);
    assert.equal(passed.skills[0]?.isMastered, false, "one sitting masters nothing");
    assert.equal((await call("practice.getOverview", {})).nextRound.skillTitles[0], "The weather");
  });

  test("the tutor answers “Quiz me on …” with a round on that skill", async () => {
    const chunks = JSON.stringify(await call("tutor.askLlm", { question: "Quiz me on the monsoon" }));
    assert(chunks.includes(`/practice/start?skill=${(await skillNamed("The weather")).skillId}`), chunks);
  });

  test("flashcards come back later the better they were known, and a review that arrives twice counts once", async () => {
    assert.deepEqual(await terms(), ["Lagoon", "Estuary", "Fjord", "Monsoon", "Blizzard", "Drought"]);
    const [forgotten, easy] = (await call("practice.getCards", {})).cards.map(({ cardId }) => cardId);
    const soon = await call("practice.reviewCard", { cardId: forgotten ?? "", rating: "again" });
    const late = await call("practice.reviewCard", { cardId: easy ?? "", rating: "easy" });
    assert(late.dueAt > soon.dueAt + dayMs);
    assert.deepEqual(await call("practice.reviewCard", { cardId: easy ?? "", rating: "again" }), late);
    assert.equal((await terms())[0], "Fjord");
    await wait(dayMs);
    assert.deepEqual((await terms()).slice(0, 2), ["Lagoon", "Fjord"]);
  });

  test("with personalization off, rounds and steps follow the outline, whatever was answered", async () => {
    const setPersonalization = (isOn: boolean) =>
      built().test.must(built().people.student.token, "consent.setChoice", {
        purpose: "personalization",
        isGiven: isOn,
      });
    await setPersonalization(false);
    const { roundId } = await call("practice.startRound", {});
    const [first] = (await call("practice.getRound", { roundId })).questions;
    assert.deepEqual([first?.skillTitle, first?.reason], ["The coast", "outline"]);
    const { step, isLogged, offersOnboarding } = await call("practice.getNextStep", {});
    assert.deepEqual(
      [step?.title, step?.reason, isLogged, offersOnboarding],
      ["Earth", "outline", true, false],
    );
    await setPersonalization(true);
  });

  test("a copy of the course makes its own flashcards, without those that were excluded", async () => {
    const [{ cardId = "" } = {}] = (await call("practice.getCards", {}, "classmate")).cards;
    await call("practice.setRule", { kind: "extract", subjectIds: [cardId], rule: "excluded" }, "instructor");
    const { test: school, people } = built();
    const copy = await call("courses.copyCourse", { code: "GEO-1", term: "Next year" }, "admin");
    await school.kernel.settle();
    const { course } = await school.must<typeof copy>(people.admin.token, "courses.getCourseCopy", {
      copyId: copy.copyId,
    });
    const { courseId } = present(course, "the copy is done");
    await updateSkillsNow(school.kernel, courseId);
    const input = { courseId, list: "cards" };
    const { items } = await school.must<OutputOf<"practice.listSubjects">>(
      people.admin.token,
      "practice.listSubjects",
      input,
    );
    assert.deepEqual(
      items.slice(0, 2).map(({ title, rule }) => [title, rule]),
      [
        ["Lagoon", "excluded"],
        ["Estuary", null],
      ],
    );
  });

  test("a generated question that is also in the bank follows the bank's rules", async () => {
    const { skillId } = await skillNamed("The weather");
    const texts = async () => {
      const { roundId } = await call("practice.startRound", { skillId }, "classmate");
      return (await call("practice.getRound", { roundId }, "classmate")).questions.map(
        ({ item }) => item.text,
      );
    };
    const [text = "", ...others] = await texts();
    await buildItem(built(), { type: "short_text", text, answers: [{ text: "any" }] });
    // A question has options or is typed, depending on its place in the round. It ends the same way.
    const endsOf = (all: string[]) => all.map((each) => each.slice(-30)).sort();
    assert.deepEqual(endsOf(await texts()), endsOf(others));
  });

  test("what a material no longer says is gone at once", async () => {
    const text = "A **delta** is the flat land that a river builds from its own sediment.";
    await built().test.must(built().people.instructor.token, "materials.savePage", {
      materialId,
      baseRevision: 1,
      text,
    });
    assert.deepEqual(await terms("classmate"), []);
    await derive();
    assert.deepEqual(await terms("classmate"), ["Delta"]);
  });
});

eachCourse("an instructor's changes to the study guide", used, (built) => {
  const { call } = callsOf(built);
  const must = <Name extends OperationName>(name: Name, input: InputOf<Name>) =>
    built().test.must<OutputOf<Name>>(built().people.instructor.token, name, input as JsonObject);

  test("reach the tutor and slides, and are hidden with their material", async () => {
    const { kernel } = built().test;
    const page = { title: "Earth", text: chapter, published: false };
    const { materialId } = await call("materials.createPage", page, "instructor");
    await updateSkillsNow(kernel, built().course.courseId);
    const [coast, weather] = (await call("practice.getGuideReview", {}, "instructor")).topics;
    const { termId, term } = present(coast?.terms[0], "the lagoon");
    const definition = "A calm pool that a barrier separates from the ocean.";
    await call("practice.saveTerm", { termId, term, definition }, "instructor");
    await must("skills.setSkillRemoved", { skillId: weather?.skillId ?? "", isRemoved: true });
    const { deckId } = await call(
      "slides.createDeck",
      { title: "Earth", materialIds: [materialId] },
      "instructor",
    );
    await updateSkillsNow(kernel, built().course.courseId);
    const outline = JSON.stringify((await must("slides.getDeck", { deckId })).outline);
    assert.match(outline, /calm pool/);
    assert.doesNotMatch(outline, /sandbar|monsoon/i);

    const ask = async (as: Persona) =>
      JSON.stringify(await call("tutor.askLlm", { question: "What is a lagoon?" }, as));
    assert.match(await ask("instructor"), /in the study guide \[1\].*calm pool/);
    assert.doesNotMatch(await ask("student"), /calm pool/);
    await call("practice.setRule", { kind: "extract", subjectIds: [termId], rule: "excluded" }, "instructor");
    assert.doesNotMatch(await ask("instructor"), /calm pool/);
  });
});

eachCourse("practice after anonymous work", used, (built) => {
  const { call } = callsOf(built);

  test("a grader who views the course as a student doesn't see the skills that their submission unlocked", async () => {
    const { test: school, people } = built();
    const { courseId } = built().course;
    const work = { title: "Essay", pointsMax: 10, published: true, isAnonymous: true };
    const { assignmentId } = await call("assignments.createAssignment", work, "instructor");
    const page = { title: "Earth", text: chapter, published: true };
    const { materialId, version } = await call("materials.createPage", page, "instructor");
    await updateSkillsNow(school.kernel, courseId);
    await keepQuestions(school.kernel, courseId, (input) =>
      call("practice.approveTerms", input, "instructor"),
    );
    await school.must(people.instructor.token, "materials.setMaterialRelease", {
      materialId,
      version,
      after: [{ kind: "assignment", id: assignmentId }],
    });
    const uploadId = await school.upload(`person:${people.student.id}`, "essay.txt", Buffer.from("Mine."));
    await school.must(people.student.token, "assignments.submitAssignment", { assignmentId, uploadId });
    await school.kernel.settle();
    async function seenBy(token: string) {
      const read = <Name extends OperationName>(name: Name) =>
        school.must<OutputOf<Name>>(token, name, { courseId });
      const { skills, cards } = await read("practice.getOverview");
      return [(await read("skills.getMastery")).skills.length, skills.length, cards.total];
    }
    assert.deepEqual(await seenBy(people.student.token), [2, 2, 6]);
    const view = { viewerId: people.instructor.id, courseId };
    assert.deepEqual(await seenBy(tokenOf({ ...people.student.actor, view })), [0, 0, 0]);
  });
});
