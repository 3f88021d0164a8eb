/** The question bank as instructors use it, on both databases. The authorization matrix says who may. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import { eachCourse } from "../../courses/testing.ts";
import { exampleItems } from "../fixtures.ts";
import type { ItemImage, ListedItem, StoredItem } from "../schema.ts";
import { questionBankSlice } from "../slice.ts";
import { dropUnusedImages } from "./images.ts";

const examples = exampleItems("0".repeat(20));
const picture = readFileSync(new URL("../../../app/demo/content/sky/04-orion.png", import.meta.url));

eachCourse("the question bank", [questionBankSlice], (built) => {
  const must = <Output = StoredItem>(name: string, input: object) =>
    built().test.must<Output>(built().people.instructor.token, name, input as JsonObject);
  const inCourse = <Output = StoredItem>(name: string, input: object) =>
    must<Output>(name, { courseId: built().course.courseId, ...input });
  const list = async (input: object) =>
    (await inCourse<{ items: ListedItem[] }>("question-bank.listItems", input)).items;
  const titles = async (input: object) => (await list(input)).map(({ title }) => title).join();
  const get = (itemId = "", more = {}) =>
    must<{ item: StoredItem; images: ItemImage[] }>("question-bank.getItem", { itemId, ...more });

  onSqlite().test("an item with a problem or an unknown image isn't stored", async () => {
    await assert.rejects(
      inCourse("question-bank.createItem", { content: { ...examples.gap_text, text: "[[1]] [[2]]" } }),
      /Put \[\[3\]\]/,
    );
    await assert.rejects(
      inCourse("question-bank.createItem", { content: examples.hotspot }),
      /isn't in this course/,
    );
    assert.deepEqual(await list({}), []);
  });

  test("versions are kept, with the ids of their parts", async () => {
    const { itemId, content } = await inCourse("question-bank.createItem", { content: examples.matching });
    const update = (version: number, changes: object) =>
      must("question-bank.updateItem", { itemId, version, ...changes });
    assert.equal((await update(1, { content, points: 2 })).version, 1);
    const changed = { ...content, text: "Whose moons?" };
    assert.partialDeepStrictEqual(await update(1, { content: changed }), {
      version: 2,
      title: "Whose moons?",
      points: 2,
      content: changed,
    });
    await assert.rejects(update(1, { content }), /latest version/);
    await assert.rejects(update(2, { content: examples.essay }), /keeps its type/);
    assert.partialDeepStrictEqual(
      await must("question-bank.restoreItemVersion", { itemId, version: 2, fromVersion: 1 }),
      { version: 3, content },
    );
    await inCourse("question-bank.organizeItems", { itemIds: [itemId], isArchived: true });
    assert.deepEqual([(await list({})).length, (await list({ isArchived: true })).length], [0, 1]);
    assert.deepEqual((await get(itemId, { version: 2 })).item.content, changed);
    assert.partialDeepStrictEqual(await must("question-bank.listItemVersions", { itemId }), {
      items: [{ version: 3 }, { version: 2 }, { version: 1 }],
    });
  });

  test("categories, tags and search match whole names, not wildcards", async () => {
    const { itemId } = await inCourse("question-bank.createItem", {
      content: examples.short_text,
      title: "Étoile",
      category: ["Week 1", "🌍"],
      tags: ["Exam"],
    });
    await inCourse("question-bank.createItem", {
      content: examples.essay,
      title: "Seasons",
      category: ["Week 10"],
      tags: ["example"],
    });
    for (const filter of [
      { category: ["Week 1"] },
      { category: ["Week 1", "🌍"] },
      { tags: ["EXAM"] },
      { search: "polaris etoile" },
    ])
      assert.equal(await titles(filter), "Étoile");
    for (const filter of [{ search: "%" }, { tags: ["ex_m"] }, { category: ["week 1"] }])
      assert.equal(await titles(filter), "");
    await inCourse("question-bank.organizeItems", {
      itemIds: [itemId],
      category: ["Week 10", "Stars"],
      removeTags: ["Exam"],
      addTags: ["Sky"],
    });
    assert.deepEqual(await inCourse("question-bank.getBank", {}), {
      categories: [
        { path: ["Week 10"], count: 2 },
        { path: ["Week 10", "Stars"], count: 1 },
      ],
      tags: ["example", "sky"],
    });
  });

  test("used images are kept and go with copies, also from an archived course", async () => {
    const { test: school, people, course } = built();
    async function addImage(bytes: Uint8Array) {
      const uploadId = await school.upload(`person:${people.instructor.id}`, "answer.png", bytes);
      return (await inCourse<ItemImage>("question-bank.addItemImage", { uploadId })).imageId;
    }
    const [imageId, unused] = [
      await addImage(picture),
      await addImage(Buffer.concat([picture, Buffer.of(0)])),
    ];
    const { itemId } = await inCourse("question-bank.createItem", { content: exampleItems(imageId).hotspot });
    const steps = stepsOf({ store: school.kernel.store, clock: school.clock, random: seededRandom(1) });
    await dropUnusedImages.run({ ...steps, now: school.clock.now() + 8 * 86_400_000 } as never);
    assert.deepEqual(await inCourse("question-bank.getItemImages", { imageIds: [unused] }), { images: [] });

    await inCourse("courses.copyCourse", { code: "COPY", term: "Next" });
    await school.kernel.settle();
    const [copy] = (await must<{ items: { courseId: string }[] }>("courses.listCourses", { term: "Next" }))
      .items;
    const { courseId } = await must("courses.createCourse", { code: "NEW", term: "Later", title: "New" });
    await inCourse("courses.archiveCourse", {});
    await assert.rejects(
      must("question-bank.copyItems", { courseId, fromCourseId: courseId, itemIds: [itemId] }),
      /isn't in the course/,
    );
    const copying = { courseId, fromCourseId: course.courseId, itemIds: [itemId] };
    await must("courses.enrollPerson", { courseId, email: people.student.email, role: "teaching_assistant" });
    await assert.rejects(school.must(people.student.token, "question-bank.copyItems", copying), /teach/);
    await must("question-bank.copyItems", copying);
    for (const id of [courseId, copy?.courseId]) {
      const [copied] = await list({ courseId: id, type: "hotspot" });
      assert.partialDeepStrictEqual((await get(copied?.itemId)).images, [
        { imageId, file: { fileName: "image.png" } },
      ]);
    }
  });
});
