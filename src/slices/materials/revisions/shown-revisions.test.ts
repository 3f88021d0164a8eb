/** Opening a material to more students doesn't give them the revisions that were locked for them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { eachCourse } from "../../courses/testing.ts";
import type { Material } from "../schema.ts";
import { materialsSlice } from "../slice.ts";

eachCourse("revisions that were locked", [materialsSlice], (built) => {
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
    const { materialId } = page;
    await teach("materials.withdrawMaterialRevision", { materialId, revision: 1, withdrawn: false });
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
});
