import assert from "node:assert/strict";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { passTrials } from "#slices/language-models/testing.ts";
import { updateSkillsNow } from "#slices/skills/api.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");
const source = "Sand and gravel roll along the bottom of a river in every flood.";

eachCourse("drafts for every topic", used, (built) => {
  onSqlite().test(
    "a model's cards wait for review, need a real quotation, and never come from the syllabus",
    async () => {
      const {
        test: school,
        people,
        course: { courseId },
      } = built();
      const call = (name: string, input: JsonObject = {}, by = people.instructor) =>
        school.must<JsonObject>(by.token, name, { courseId, ...input });
      await assert.rejects(call("practice.draftTopics"), /No model/);
      const cards = [
        { term: "Bedload", definition: "Sediment that a river moves along its bottom.", source },
        {
          term: "Meander",
          definition: "A bend in a river.",
          source: "No material has this sentence about bends.",
        },
      ];
      const server = await startModelServer(() => ({ json: { cards } }));
      await using _closing = { [Symbol.asyncDispose]: server.close };
      const model = { url: server.url, name: "test-model" };
      await passTrials(school.kernel, model);
      await school.must(people.admin.token, "language-models.setServer", { kind: "chat", ...model });
      const { moduleId = "" } = await call("courses.createModule", { title: "Rivers", published: true });
      for (const [title, text] of Object.entries({
        Sediment: source,
        Syllabus: "Office hours are on Mondays at noon.",
      }))
        await call("materials.createPage", { moduleId, title, text, published: true });
      await school.kernel.settle();
      await updateSkillsNow(school.kernel, courseId);

      await call("practice.draftTopics");
      await school.kernel.settle();
      const drafts = JSON.stringify(await call("practice.listCardDrafts"));
      assert.match(drafts, /Bedload/);
      assert.doesNotMatch(drafts, /Meander/);
      assert(!server.requests.some(({ text }) => text.includes("Mondays")));
      assert.doesNotMatch(JSON.stringify(await call("practice.getCards", {}, people.student)), /Bedload/);
    },
  );
});
