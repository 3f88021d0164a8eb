import assert from "node:assert/strict";
import { after } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { type Reply, startModelServer } from "#engines/language-models/testing/model-server.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { eachCourse } from "../../courses/testing.ts";
import { modelsForJob } from "../api.ts";
import { languageModelsSlice } from "../slice.ts";

const server = await startModelServer();
after(() => server.close());

eachCourse("seeing", [consentSlice, languageModelsSlice], (built) => {
  async function getsPictures(name: string, toPicture: Reply, more: JsonObject = {}) {
    const { test: school, people, course } = built();
    server.reply = ({ body }) => (JSON.stringify(body).includes("image_url") ? toPicture : "Hello.");
    const model = { kind: "chat", url: server.url, name, ...more };
    await school.must(people.admin.token, "language-models.setServer", model);
    await school.kernel.settle();
    assert.partialDeepStrictEqual(await school.must(people.admin.token, "language-models.getTest", {}), {
      state: "done",
      window: { tokens: 32_000, source: "assumed" },
    });
    const { store, services } = school.kernel;
    const { chat } = await modelsForJob(
      { read: async (work) => (await store.read(work)).value, services, now: school.clock.now() },
      { personId: people.instructor.id, courseId: course.courseId, purpose: "test" },
    );
    return chat?.seesSlides;
  }

  onSqlite().test("a model gets pictures if it sees, unless an admin turns them off", async () => {
    assert.equal(await getsPictures("seeing", "Yellow", { seesImages: false }), false);
    assert.equal(await getsPictures("seeing", "Yellow"), true);
    assert.equal(await getsPictures("guessing", "Blue"), false);
    assert.equal(await getsPictures("refusing", { status: 400 }), false);
    const breaks = { status: 500, headers: { "retry-after": "60" } };
    assert.equal(await getsPictures("breaking-cloud", breaks, { inputPrice: 1, outputPrice: 1 }), false);
  });
});
