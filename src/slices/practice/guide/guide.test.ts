/** From a file to the study guide, and what instructors and students do with it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { updateSkillsNow } from "#slices/skills/api.ts";
import { keepQuestions } from "../fixtures.ts";
import { buildPracticeCourse, practiceSlices } from "../testing.ts";

const chapter = `## Coasts

A **lagoon** is a shallow body of salt water behind a sandbar or a reef. An **estuary** is the wide mouth of a river where
fresh water meets the tide. Sand piles up where the current slows down. This is called a **spit**.

### Inlets

A **fjord** is a deep and narrow inlet that a glacier has carved between cliffs.

## Weather

A **monsoon** is a seasonal wind that brings months of heavy rain. A **blizzard** is a severe storm with strong gusts and
blowing snow. A **drought** is a long period in which too little moisture reaches the soil.`;

eachCourse("the study guide", practiceSlices, (school) => {
  async function buildGuide() {
    const { courseId, call, ...course } = await buildPracticeCourse(school());
    const derive = () => updateSkillsNow(school().test.kernel, courseId);
    async function add(text: string, published = true) {
      const page = await call(
        "materials.createPage",
        { courseId, title: "Notes 3", text, published },
        "instructor",
      );
      await derive();
      return page.materialId;
    }
    const materialId = await add(chapter);
    const review = () => call("practice.getGuideReview", { courseId }, "instructor");
    const { topics } = await review();
    const ids = new Map(
      topics.flatMap(({ title, skillId, terms }) => [
        [title, skillId] as const,
        ...terms.map(({ term, termId }) => [term, termId] as const),
      ]),
    );
    return {
      ...course,
      courseId,
      call,
      add,
      derive,
      review,
      keep: () =>
        keepQuestions(school().test.kernel, courseId, (input) =>
          call("practice.approveTerms", input, "instructor"),
        ),
      idOf: (name: string) => present(ids.get(name), name),
      replace: (text: string) =>
        call("materials.savePage", { materialId, baseRevision: 1, text }, "instructor"),
      /** What the student gets. A star marks what is made automatically. */
      shown: async () =>
        (await call("practice.getGuide", { courseId })).topics.map(({ title, terms }) =>
          [`${title}:`, ...terms.map(({ term, status }) => term + (status === "automatic" ? "*" : ""))].join(
            " ",
          ),
        ),
    };
  }

  onSqlite().test(
    "students only get good cards and no questions, and two editions of a chapter give everything once",
    async () => {
      const { add, shown, review, keep, startRound } = await buildGuide();
      const edition = chapter.replace("A **fjord** is a deep and narrow inlet", "**Fjords** are deep inlets");
      await add(`${edition} A **squall** is a kind of sudden wind.`);
      assert.deepEqual(await shown(), [
        "Coasts: Lagoon* Estuary* Fjord*",
        "Weather: Monsoon* Blizzard* Drought*",
      ]);
      await assert.rejects(startRound(), { code: "nothing_to_practice" });
      await keep();
      assert.partialDeepStrictEqual((await review()).topics[0], {
        questions: 3,
        terms: [{ term: "Spit", status: "suggested" }],
      });
    },
  );

  onSqlite().test(
    "unsure cards and questions wait in one list, and a kept card has its earlier reviews again",
    async () => {
      const { courseId, call, add, idOf, review, replace, derive, setRule, keep } = await buildGuide();
      await keep();
      await add(
        "The **fetch** of a wave is the distance over which a steady breeze has blown across open ocean.",
      );
      const waiting = async () =>
        (await review()).waiting.map(({ term, status, question }) => [term, status, question !== null]);
      assert.deepEqual(await waiting(), [
        ["Spit", "suggested", true],
        ["Fetch", "automatic", true],
      ]);
      await call("practice.reviewCard", { courseId, cardId: idOf("Fjord"), rating: "good" });
      await replace(chapter.replace("A **fjord** is a deep", "**Fjord**, a deep"));
      await derive();
      const fjord = async () =>
        (await call("practice.getGuide", { courseId })).topics
          .flatMap(({ terms }) => terms)
          .find(({ term }) => term === "Fjord");
      assert.equal(await fjord(), undefined);
      await call("practice.approveTerms", { courseId, termIds: [idOf("Fjord")] }, "instructor");
      await setRule("extract", idOf("Spit"), "excluded");
      assert.equal((await fjord())?.recall, "known");
      assert.deepEqual(await waiting(), [["Fetch", "automatic", true]]);
    },
  );

  test("keeping can be undone, which leaves an instructor's own wording alone", async () => {
    const { courseId, call, idOf, review, derive, shown } = await buildGuide();
    const own = { termId: idOf("Fjord"), term: "Fjord", definition: "A valley that the sea has flooded." };
    await call("practice.saveTerm", { courseId, ...own }, "instructor");
    await derive();
    const state = async () => [await shown(), (await review()).waiting];
    const before = await state();
    const termIds = ["Spit", "Lagoon", "Fjord"].map(idOf);
    for (const isApproved of [true, false])
      await call("practice.approveTerms", { courseId, termIds, isApproved }, "instructor");
    assert.doesNotMatch((await shown()).join(), /Spit/);
    await derive();
    assert.deepEqual(await state(), before);
  });

  test("edits show at once and outlive a new version of the file, but a changed definition needs another look", async () => {
    const { courseId, call, idOf, setRule, replace, derive, shown, review } = await buildGuide();
    const save = (input: object) =>
      call(
        "practice.saveTerm",
        { courseId, term: "Hail", definition: "Balls of ice that fall from thunderclouds.", ...input },
        "instructor",
      );
    await save({ skillId: idOf("Weather") });
    await assert.rejects(save({ skillId: idOf("Coasts") }), { code: "invalid_input" });
    await save({
      termId: idOf("Lagoon"),
      term: "Coastal lagoon",
      definition: "Calm water behind a barrier.",
    });
    await call("practice.approveTerms", { courseId, termIds: ["Spit", "Monsoon"].map(idOf) }, "instructor");
    await setRule("extract", idOf("Drought"), "excluded");
    const [coasts] = (await call("skills.getSkillMap", { courseId }, "instructor")).skills;
    await call(
      "skills.splitSkill",
      { skillId: idOf("Coasts"), sectionId: coasts?.sections[0]?.id ?? "" },
      "instructor",
    );
    const expected = ["Coasts: Coastal lagoon Estuary* Spit", "Inlets: Fjord*"];
    assert.deepEqual(await shown(), [...expected, "Weather: Monsoon Blizzard* Hail"]);
    await replace(`# Geography\n\n${chapter.replace("months", "weeks").replace("shallow", "quiet")}`);
    await derive();
    assert.deepEqual(await shown(), [...expected, "Weather: Monsoon* Blizzard* Hail"]);
    assert.match((await review()).topics[0]?.samples[0]?.text ?? "", /Calm water behind a barrier/);
  });

  test("a merged topic takes its terms and answers along, and a removed one takes its terms away", async () => {
    const { courseId, call, idOf, replace, derive, shown, startRound, keep } = await buildGuide();
    await keep();
    const [skillId, intoId] = [idOf("Weather"), idOf("Coasts")];
    await (await startRound({ skillId })).answer(null);
    await call("skills.mergeSkill", { skillId, intoId }, "instructor");
    await assert.rejects(call("skills.mergeSkill", { skillId: intoId, intoId: skillId }, "instructor"), {
      code: "invalid_input",
    });
    await replace(`${chapter} It can last for years.`);
    await derive();
    assert.deepEqual(await shown(), ["Coasts: Lagoon Estuary Fjord Monsoon Blizzard Drought"]);
    assert.equal((await call("skills.getMastery", { courseId })).skills[0]?.answers, 1);
    await call("skills.setSkillRemoved", { skillId, isRemoved: false }, "instructor");
    await call("skills.setSkillRemoved", { skillId: intoId, isRemoved: true }, "instructor");
    assert.deepEqual(await shown(), ["Weather: Monsoon Blizzard Drought"]);
  });

  onSqlite().test(
    "no wrong option comes twice in a round, or from a draft, a suggestion or a dropped term",
    async () => {
      const { add, idOf, setRule, startRound, shown, keep } = await buildGuide();
      await add("A **tsunami** is a giant wave that an earthquake under the sea sets off.", false);
      await keep();
      await setRule("extract", idOf("Drought"), "excluded");
      const round = await startRound({ skillId: idOf("Coasts") });
      await round.answer(null, null, null);
      const { questions } = await round.look();
      const wrong = questions
        .slice(0, 3)
        .flatMap(({ item, result }) =>
          item.options.filter(({ id }) => !result?.solution.response.optionIds.includes(id)),
        );
      assert(wrong.length >= 3);
      assert.equal(new Set(wrong.map(({ text }) => text)).size, wrong.length);
      assert.doesNotMatch(JSON.stringify([questions, await shown()]), /tsunami|spit|drought/i);
    },
  );

  onSqlite().test(
    "if a file is replaced during a round, the questions that still hold come back",
    async () => {
      const { idOf, replace, derive, startRound, keep } = await buildGuide();
      await keep();
      const round = await startRound({ skillId: idOf("Weather") });
      await replace(chapter.replace("months", "weeks"));
      await assert.rejects(round.answer(null), { code: "question_withdrawn" });
      await derive();
      assert.deepEqual(
        (await round.look()).questions.map(({ item }) => item.text.includes("months")),
        [false, false],
      );
    },
  );

  onSqlite().test(
    "a draft with better definitions takes no card away, and what is written for it stays hidden",
    async () => {
      const { courseId, call, add, idOf, shown, review } = await buildGuide();
      const reword = (termId: string, term: string, definition: string) =>
        call("practice.saveTerm", { courseId, termId, term, definition }, "instructor");
      await reword(idOf("Lagoon"), "Lagoon", "Calm water behind a barrier.");
      const before = await shown();
      const glossary = (...terms: string[]) =>
        `## Glossary\n\n${terms.map((term) => `${term}: a landform that the sea has shaped over many years.`).join("\n\n")}`;
      await add(glossary("Lagoon", "Fjord", "Atoll"), false);
      assert.deepEqual(await shown(), before);
      const atoll = (await review()).topics
        .flatMap(({ terms }) => terms)
        .find(({ term }) => term === "Atoll");
      await reword(present(atoll, "it's in the draft").termId, "Atoll", "The secret ring of coral.");
      await add(glossary("Atoll"));
      const guide = JSON.stringify(await call("practice.getGuide", { courseId }));
      assert.match(guide, /Calm water.*Atoll/);
      assert.doesNotMatch(guide, /secret/);
    },
  );

  test("dropped terms and questions stay dropped when their wording changes", async () => {
    const { courseId, call, idOf, setRule, replace, derive, shown, review, startRound, keep } =
      await buildGuide();
    await keep();
    const { roundId } = await startRound({ skillId: idOf("Weather") });
    await call("practice.reportProblem", { courseId, roundId, position: 0 });
    await setRule("extract", (await review()).reports[0]?.subjectId ?? "", "excluded");
    await setRule("extract", idOf("Fjord"), "excluded");
    await replace(
      chapter
        .replace("A **fjord** is a deep and narrow inlet", "**Fjords** are deep inlets")
        .replaceAll(/seasonal|severe|long/g, "very $&"),
    );
    await derive();
    assert.equal((await shown())[0], "Coasts: Lagoon Estuary");
    await keep();
    assert.equal((await review()).topics[1]?.questions, 2);
  });

  test("reports count each student once, until an instructor decides", async () => {
    const { courseId, call, idOf, review, setRule, startRound, keep } = await buildGuide();
    await keep();
    for (const who of ["student", "student", "classmate"] as const)
      await call("practice.reportProblem", { courseId, cardId: idOf("Fjord") }, who);
    await assert.rejects(call("practice.reportProblem", { courseId, cardId: idOf("Spit") }), {
      code: "not_found",
    });
    await call("practice.reportProblem", { courseId, roundId: (await startRound()).roundId, position: 0 });
    const { reports } = await review();
    assert.partialDeepStrictEqual(reports, [
      { students: 2, question: null, term: { term: "Fjord" } },
      { students: 1 },
    ]);
    await call("practice.dismissReports", { courseId, subjectId: idOf("Fjord") }, "instructor");
    await setRule("extract", reports[1]?.subjectId ?? "", "excluded");
    assert.deepEqual((await review()).reports, []);
  });
});
