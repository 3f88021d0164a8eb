/** A model writes down the pages of a PDF. Its replies are scripted, so they test our code and no model. */

import assert from "node:assert/strict";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { type Printed, printedPdf } from "#engines/documents/sample-pdfs.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { passTrials } from "#slices/language-models/testing.ts";

const used = slices.filter(({ name }) =>
  ["activities", "materials", "search", "language-models", "consent"].includes(name),
);

eachCourse("texts of pages", used, (built) => {
  const send = <Output = JsonObject>(as: Persona, name: string, input: JsonObject) =>
    built().test.must<Output>(built().people[as].token, name, input);
  async function settle() {
    for (let round = 0; round < 3; round++) await built().test.kernel.settle();
  }
  async function upload(
    title: string,
    published: boolean,
    pages: Printed[][] = [[[60, 100, "The filter passes low tones."]]],
  ) {
    const pdf = printedPdf(pages);
    const uploadId = await built().test.upload(`person:${built().people.instructor.id}`, "filter.pdf", pdf);
    const input = { courseId: built().course.courseId, title, published, uploadId };
    return (await send<{ materialId: string }>("instructor", "materials.courseMaterialUpload", input))
      .materialId;
  }
  async function startSeeingModel() {
    const server = await startModelServer(
      () => "The filter passes low tones. [A diagram with a resistor] ![](https://evil.example/a.png)",
    );
    const model = { url: server.url, name: "seeing-model" };
    await passTrials(built().test.kernel, model);
    await send("admin", "language-models.setServer", {
      kind: "chat",
      ...model,
      inputPrice: 1,
      outputPrice: 1,
    });
    return { requests: server.requests, [Symbol.asyncDispose]: server.close };
  }
  async function found(as: Persona, text: string) {
    await settle();
    const results = await send(as, "search.search", { courseId: built().course.courseId, text });
    return ["Filters", "Draft"].filter((title) => JSON.stringify(results).includes(`"${title}"`));
  }

  onSqlite().test(
    "a page is read once, search uses its text and corrections, and a draft's text stays closed",
    async () => {
      const [materialId, draftId] = [await upload("Filters", true), await upload("Draft", false)];
      await assert.rejects(send("instructor", "materials.startPdfModel", { materialId }), {
        code: "no_model",
      });
      await using server = await startSeeingModel();
      for (let times = 0; times < 2; times++) {
        await send("instructor", "materials.startPdfModel", { materialId });
        await settle();
      }
      assert.equal(
        server.requests.filter(({ body }) => JSON.stringify(body).includes("image/png")).length,
        1,
      );
      const page = { materialId, page: 1 };
      assert.deepEqual(await send("student", "materials.getPdfText", page), {
        markdown: "The filter passes low tones. [A diagram with a resistor] ![] (https://evil.example/a.png)",
        isByModel: true,
        version: 1,
      });
      const input = { courseId: built().course.courseId, text: "resistor" };
      assert.partialDeepStrictEqual(await send("student", "search.search", input), {
        items: [{ places: [{ page: 1, pageText: { isByModel: true } }] }],
      });
      // The draft has the same file.
      assert.deepEqual(await found("instructor", "resistor"), ["Filters"]);

      const corrected = { ...page, revision: 1, version: 1, markdown: "[A diagram with a capacitor]" };
      await send("instructor", "materials.savePdfText", corrected);
      await assert.rejects(send("instructor", "materials.savePdfText", corrected), { code: "stale_version" });
      assert.deepEqual(
        [await found("student", "capacitor"), await found("student", "resistor")],
        [["Filters"], []],
      );

      await send("instructor", "materials.savePdfText", {
        ...corrected,
        materialId: draftId,
        version: 0,
        markdown: "zebra",
      });
      await assert.rejects(send("student", "materials.getPdfText", { ...page, materialId: draftId }), {
        code: "not_found",
      });
      assert.deepEqual(await found("student", "zebra"), []);
    },
  );

  onSqlite().test("a page's text comes back with its revision", async () => {
    const materialId = await upload("Revised", true);
    await settle();
    const page = { materialId, page: 1 };
    const current = () => send<{ version: number }>("instructor", "materials.getMaterial", { materialId });
    const write = (revision: number, markdown: string) =>
      send("instructor", "materials.savePdfText", { ...page, revision, version: 0, markdown });
    await write(1, "First");
    const pdf = printedPdf([[[60, 100, "The filter passes high tones."]]]);
    const uploadId = await built().test.upload(`person:${built().people.instructor.id}`, "new.pdf", pdf);
    await send("instructor", "materials.replaceMaterialFile", {
      materialId,
      uploadId,
      version: (await current()).version,
    });
    await settle();
    await write(2, "Second");
    await send("instructor", "materials.restoreMaterialRevision", {
      materialId,
      revision: 1,
      version: (await current()).version,
    });
    assert.partialDeepStrictEqual(await send("student", "materials.getPdfText", page), { markdown: "First" });
  });

  onSqlite().test(
    "once an admin agrees, new pages with formulas are read, within the budget and without losing a correction",
    async (t) => {
      await using server = await startSeeingModel();
      const formula: Printed[] = [[200, 100, "x ≤ y ≤ ∞"]];
      const add = (title: string) =>
        upload(title, true, [formula, [[60, 100, "Only words are here."]], formula]);
      const rules = (input: JsonObject) => send("admin", "language-models.updateRules", input);
      t.after(() => rules({ readsNewPages: false, schoolBudget: 200 }));
      await add("Before");
      await settle();
      assert.equal(server.requests.length, 0);

      await rules({ readsNewPages: true });
      const materialId = await add("After");
      await send("instructor", "materials.savePdfText", {
        materialId,
        page: 3,
        revision: 1,
        version: 0,
        markdown: "Mine",
      });
      await settle();
      const texts = await Promise.all(
        [1, 2, 3].map((page) => send("student", "materials.getPdfText", { materialId, page })),
      );
      assert.partialDeepStrictEqual(texts, [{ isByModel: true }, { version: 0 }, { markdown: "Mine" }]);
      assert.equal(server.requests.length, 1);

      const late = await add("Too late");
      await rules({ schoolBudget: 0.006 });
      await settle();
      assert.partialDeepStrictEqual(await send("instructor", "materials.getPdfModel", { materialId: late }), {
        unreadPages: 3,
        job: null,
      });
      assert.equal(server.requests.length, 1);
    },
  );

  onSqlite().test("a model that is stopped reads nothing", async () => {
    const materialId = await upload("Stopped", true);
    await settle();
    await using server = await startSeeingModel();
    await send("instructor", "materials.startPdfModel", { materialId });
    await send("instructor", "materials.stopPdfModel", { materialId });
    await settle();
    assert.partialDeepStrictEqual(await send("instructor", "materials.getPdfModel", { materialId }), {
      unreadPages: 1,
      job: null,
    });
    assert.equal(server.requests.length, 0);
  });
});
