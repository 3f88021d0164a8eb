/** The rules that live in queries and policies. test/all-slices/recommendations.test.ts has the daily count. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { numberQuestion } from "#slices/games/fixtures.ts";
import { buildPracticeCourse, type Caller, practiceSlices } from "#slices/practice/testing.ts";
import { buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import type { CatalogListing } from "./schema.ts";
import { recommendationsSlice } from "./slice.ts";

eachCourse("recommendations and the catalog", [...practiceSlices, recommendationsSlice], (school) => {
  async function newCourse() {
    const course = await buildPracticeCourse(school());
    const { call, courseId } = course;
    return {
      ...course,
      async recommended(as?: Caller) {
        const { items } = await call("recommendations.listRecommendations", { courseId }, as);
        return items.map(({ title, reason }) => `${title}: ${reason.kind}`);
      },
      /** Adds another course, without students. */
      async offer(
        code: string,
        title: string,
        { listing = "open" as CatalogListing, term = "Spring", published = true } = {},
      ) {
        const { courseId } = await call(
          "courses.createCourse",
          { code, title, term, published },
          "instructor",
        );
        await call("recommendations.setCatalogListing", { courseId, listing }, "instructor");
        return courseId;
      },
      found: async (search: string) =>
        (await call("recommendations.listCatalog", { search })).items.map(({ course }) => course.code),
    };
  }

  test("an interest finds courses by their words, except those taken in any term, and not after opting out", async (context) => {
    const { offer, call } = await newCourse();
    const courseId = await offer("GEO-1", "Volcanoes", { term: "Fall" });
    await offer("GEO-1", "Volcanoes");
    await offer("GEO-2", "Volcanoes of Iceland");
    await offer("GEO-2", "Volcanoes of Iceland", { term: "Fall" });
    await offer("GEO-3", "Volcanoes of Mars", { listing: "hidden" });
    await call("recommendations.joinCatalogCourse", { courseId }, "outsider");
    await call("practice.setProfile", { interests: ["volcanoes"] }, "outsider");
    await school().test.kernel.settle();
    const courses = async () => (await call("recommendations.listRecommendedCourses", {}, "outsider")).items;
    assert.deepEqual(
      (await courses()).map(({ course, reason }) => [course.code, reason]),
      [["GEO-2", { kind: "interest", about: "volcanoes" }]],
    );
    await call("consent.setChoice", { purpose: "personalization", isGiven: false }, "outsider");
    context.after(() => call("consent.setChoice", { purpose: "personalization", isGiven: true }, "outsider"));
    assert.deepEqual(await courses(), []);
  });

  test("the catalog finds courses with all the words, in any case or accent, sorted by code", async () => {
    const { offer, found } = await newCourse();
    await offer("ART-2", "Café culture");
    await offer("ART-1", "Café design");
    await offer("ART-3", "Café music");
    assert.deepEqual(await found("CAFE"), ["ART-1", "ART-2", "ART-3"]);
    assert.deepEqual(await found(" design  art "), ["ART-1"]);
  });

  onSqlite().test(
    "drafts and hidden courses look like unknown ones, even if the school lists all courses",
    async (context) => {
      const { offer, found, call } = await newCourse();
      await call("recommendations.setCatalogSettings", { mode: "all" }, "admin");
      context.after(() => call("recommendations.setCatalogSettings", { mode: "chosen" }, "admin"));
      const draft = await offer("LAW-1", "Contracts", { published: false });
      const hidden = await offer("LAW-2", "Contracts", { listing: "hidden" });
      assert.deepEqual(await found("contracts"), []);
      for (const courseId of [draft, hidden, "unknown"])
        await assert.rejects(call("recommendations.joinCatalogCourse", { courseId }), {
          code: "not_in_catalog",
        });
    },
  );

  test("a course stays in the catalog through the last day of its term", async () => {
    const { offer, found, call, clock } = await newCourse();
    const lastDay = new Date(clock.now() + dayMs).toISOString().slice(0, 10);
    await call(
      "courses.createTerm",
      { name: "Summer", firstDay: new Date(clock.now()).toISOString().slice(0, 10), lastDay },
      "admin",
    );
    await offer("BIO-1", "Botany", { term: "Summer" });
    clock.advance(Date.parse(`${lastDay}T12:00:00Z`) - clock.now());
    assert.deepEqual(await found("botany"), ["BIO-1"]);
    clock.advance(dayMs);
    assert.deepEqual(await found("botany"), []);
  });

  test("a pinned skill's material comes first, even if it was opened, until the skill is on track", async () => {
    const { addPage, addSkill, setRule, startRound, recommended, call } = await newCourse();
    await addPage("Stars");
    const materialId = await addPage("Moons");
    await setRule("skill", await addSkill("Orbits", 3, [materialId]), "pinned");
    await call("materials.recordReading", { materialId });
    assert.deepEqual(await recommended(), ["Moons: pinned", "Stars: next"]);
    await (await startRound()).answer("right", "right", "right");
    assert.deepEqual(await recommended(), ["Stars: next"]);
  });

  onSqlite().test(
    "a weak skill's material comes first, but not for someone viewing the course as the student",
    async () => {
      const { addPage, addSkill, startRound, recommended } = await newCourse();
      await addPage("Stars");
      await addSkill("Orbits", 3, [await addPage("Moons")]);
      await (await startRound()).answer("wrong", "wrong", "wrong");
      assert.deepEqual(await recommended(), ["Moons: weak_skill", "Stars: next"]);
      assert.deepEqual(await recommended("viewer"), ["Stars: next", "Moons: next"]);
    },
  );

  onSqlite().test("a material is left out if it's excluded, or if all of its skills are", async () => {
    const { addPage, addSkill, setRule, recommended } = await newCourse();
    const [stars, moons, seas] = [await addPage("Stars"), await addPage("Moons"), await addPage("Seas")];
    await setRule("material", stars, "excluded");
    await setRule("skill", await addSkill("Orbits", 0, [moons, seas]), "excluded");
    await setRule("skill", await addSkill("Tides", 0, [stars, seas]), "pinned");
    assert.deepEqual(await recommended(), ["Seas: pinned"]);
  });

  test("practice quizzes are recommended, but not graded quizzes or drafts", async () => {
    const { built, recommended } = await newCourse();
    const { itemId } = await buildItem(built, numberQuestion(7));
    await buildQuiz(built, [{ itemId }], { title: "Warm-up", isGraded: false });
    await buildQuiz(built, [{ itemId }], { title: "Draft", isGraded: false, published: false });
    await buildQuiz(built, [{ itemId }], { title: "Final", isGraded: true });
    assert.deepEqual(await recommended(), ["Warm-up: next"]);
  });

  test("recommendations follow the order of the modules, and skip hidden ones", async () => {
    const { addPage, recommended, call, courseId } = await newCourse();
    const modules = [];
    for (const title of ["First", "Hidden", "Last"])
      modules.push(
        await call("courses.createModule", { courseId, title, published: title !== "Hidden" }, "instructor"),
      );
    for (const { title, moduleId } of modules.toReversed()) await addPage(title, { moduleId });
    assert.deepEqual(await recommended(), ["First: next", "Last: next"]);
  });
});
