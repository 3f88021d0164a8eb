/** Opening a material to more students doesn't give them the revisions that were locked for them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { eachCourse } from "../../courses/testing.ts";
import { questionBankSlice } from "../../question-bank/slice.ts";
import { buildQuiz } from "../../quizzes/fixtures.ts";
import { quizzesSlice } from "../../quizzes/slice.ts";
import type { Material } from "../schema.ts";
import { materialsSlice } from "../slice.ts";
import type { MaterialsTables } from "../tables.ts";

eachCourse("revisions that were locked", [materialsSlice, questionBankSlice, quizzesSlice], (built) => {
  const teach = <Output = Material>(name: string, input: JsonObject) =>
    built().test.must<Output>(built().people.instructor.token, name, input);

  async function createPage() {
    const { materialId } = await teach("materials.createPage", {
      ...{ courseId: built().course.courseId, title: "Solution", text: "42\n" },
    });
    const change = async (name: string, input: JsonObject) => {
      const { version } = await teach("materials.getMaterial", { materialId });
      await teach(`materials.${name}`, { materialId, version, ...input });
    };
    return {
      materialId,
      setRules: (rules: JsonObject) => change("setMaterialRelease", rules),
      publish: (published: boolean) => change("updateMaterial", { published }),
      revise: () => teach("materials.savePage", { materialId, baseRevision: 1, text: "A hint.\n" }),
      showFirst: () =>
        teach("materials.withdrawMaterialRevision", { materialId, revision: 1, withdrawn: false }),
      async isFirstOpen() {
        const input = { materialId, revision: 1 };
        return (
          "output" in (await built().test.call(built().people.student.token, "materials.getPage", input))
        );
      },
    };
  }

  test("another group doesn't get them until an instructor shows them", async () => {
    const { groupSetId } = await teach<{ groupSetId: string }>("courses.createGroupSet", {
      ...{ courseId: built().course.courseId, name: "Labs", groupCount: 2 },
    });
    const { items } = await teach<{ items: { groupId: string }[] }>("courses.listGroups", { groupSetId });
    const [theirs = "", mine = ""] = items.map(({ groupId }) => groupId);
    const personId = built().people.student.id;
    await teach("courses.setGroupOfPerson", { groupSetId, groupId: mine, personId });
    const page = await createPage();
    await page.setRules({ groupIds: [theirs] });
    await page.publish(true);
    await page.revise();
    await page.setRules({ groupIds: [theirs, mine] });
    assert.equal(await page.isFirstOpen(), false);
    await page.showFirst();
    await page.setRules({ groupIds: [mine] });
    assert.equal(await page.isFirstOpen(), true, "stricter rules hide nothing");
  });

  test("they stay closed when a prerequisite is removed, before or after the edit", async () => {
    const after = [{ kind: "material", id: (await createPage()).materialId }];
    for (const isEditedFirst of [true, false]) {
      const page = await createPage();
      await page.setRules({ after });
      await page.publish(true);
      await page.publish(false);
      if (isEditedFirst) await page.revise();
      await page.setRules({});
      if (!isEditedFirst) await page.revise();
      await page.publish(true);
      assert.equal(await page.isFirstOpen(), false);
    }
  });

  test("they stay closed when the required material or quiz is deleted", async () => {
    const { materialId } = await createPage();
    const quizId = await buildQuiz(built(), [], { published: false, parts: [] });
    const { kernel } = built().test;
    await kernel.settle();
    for (const [kind, id, deletion, input] of [
      ["material", materialId, "materials.removeMaterial", { materialId }],
      ["assignment", quizId, "activities.deleteActivity", { activityId: quizId }],
    ] as const) {
      const [early, late] = [await createPage(), await createPage()];
      for (const page of [early, late]) {
        await page.setRules({ after: [{ kind, id }] });
        await page.publish(true);
        await page.publish(false);
      }
      await early.revise();
      await teach(deletion, input);
      await kernel.settle();
      await late.revise();
      for (const page of [early, late]) {
        await page.setRules({});
        await page.publish(true);
        assert.equal(await page.isFirstOpen(), false, kind);
      }
    }
  });

  test("a revision that was replaced after the end date stays closed when the material reopens", async () => {
    const { clock } = built().test;
    const availableUntil = clock.now() + 1_000;
    const [publishedLate, unlockedLate] = [await createPage(), await createPage()];
    await publishedLate.setRules({ availableUntil });
    await unlockedLate.setRules({
      availableUntil,
      after: [{ kind: "material", id: publishedLate.materialId }],
    });
    await unlockedLate.publish(true);
    clock.advance(2_000);
    await publishedLate.publish(true);
    await unlockedLate.setRules({ availableUntil });
    for (const page of [publishedLate, unlockedLate]) {
      await page.revise();
      await page.setRules({});
      assert.equal(await page.isFirstOpen(), false);
    }
  });

  test("what may have been shown stays closed until an instructor shows it", async () => {
    const page = await createPage();
    await page.revise();
    await page.publish(true);
    await built().test.kernel.store.write(({ database }) =>
      tablesOf<MaterialsTables>(database)
        .updateTable("material_revisions")
        .set({ shown: 1 })
        .where("material_id", "=", page.materialId)
        .execute(),
    );
    assert.equal(await page.isFirstOpen(), false);
    await page.showFirst();
    assert.equal(await page.isFirstOpen(), true);
  });
});
