/** Limits that multiply: many draws from a large bank, and many large questions. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { KyselyPlugin } from "kysely";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { ItemPool, itemsInPool, itemsInPools } from "#slices/question-bank/api.ts";
import { eachCourse } from "../../courses/testing.ts";
import { questionBankSlice } from "../../question-bank/slice.ts";
import { buildItem, buildQuiz } from "../fixtures.ts";
import { quizzesSlice } from "../slice.ts";

const times = <Value>(count: number, make: (at: number) => Value) =>
  Array.from({ length: count }, (_, at) => make(at));
const short = { type: "short_text", text: "Name it.", answers: [{ text: "cell" }] };

eachCourse("large quizzes", [questionBankSlice, quizzesSlice], (built) => {
  const call = (who: "instructor" | "student", name: string, input: JsonObject) =>
    built().test.call(built().people[who].token, name, input);

  test("many pools are found with one query, and each has the same questions as on its own", async () => {
    const { courseId } = built().course;
    const categories = [[], ["Cells"], ["Cells", "Walls"], ["Cellars"], ["Stars"]];
    const tags = [[], ["a"], ["A", "b"]];
    for (let at = 0; at < 40; at++) {
      const difficulty = at % 2 === 0 ? "easy" : "hard";
      await buildItem(built(), short, {
        category: categories[at % 5] ?? [],
        tags: tags[at % 3] ?? [],
        difficulty,
      });
    }
    const filters = [{}, { difficulty: "easy" }, { type: "essay" }, { type: "short_text" }];
    const pools = categories.flatMap((category) =>
      tags.flatMap((each) => filters.map((more) => ItemPool.parse({ category, tags: each, ...more }))),
    );
    await built().test.kernel.store.read(async (database) => {
      let queries = 0;
      const counter: KyselyPlugin = {
        transformQuery: ({ node }) => node,
        async transformResult({ result }) {
          queries++;
          return result;
        },
      };
      const ids = (items: readonly { itemId: string }[]) => items.map(({ itemId }) => itemId);
      for (const some of [pools, pools.filter(({ category }) => category.length > 0)]) {
        const found = await itemsInPools(tablesOf(database).withPlugin(counter) as never, courseId, some);
        for (const [at, pool] of some.entries())
          assert.deepEqual(ids(found[at]?.slice() ?? []), ids(await itemsInPool(database, courseId, pool)));
      }
      assert.equal(queries, 1 + 3, "one for the whole bank, then one for each top category");
    });
  });

  const long = "stem ".repeat(3_900);
  const large = { type: "essay", text: long, feedback: long, modelAnswer: long, graderNotes: long };
  const formulas = {
    type: "numeric",
    text: times(140, (at) => `{{=a+${at}}}`).join(" "),
    parameters: [{ name: "a" }],
    numbers: [{ value: "a" }],
  };
  for (const [tag, content, count] of [
    ["long texts", large, 14],
    ["many formulas", formulas, 36],
  ] as const)
    test(`a quiz whose questions have too ${tag} together can't be published or previewed`, async () => {
      const fixed = [];
      for (let at = 0; at < count; at++)
        fixed.push({ itemId: (await buildItem(built(), content, { tags: [tag] })).itemId });
      await buildQuiz(built(), fixed.slice(0, count / 2));
      for (const slots of [fixed, [{ draw: { pool: { tags: [tag] }, count } }]]) {
        await assert.rejects(buildQuiz(built(), slots), /too long together/);
        const quizId = await buildQuiz(built(), slots, { published: false });
        assert.partialDeepStrictEqual(await call("instructor", "quizzes.previewQuiz", { quizId }), {
          failure: { code: "quiz_too_large" },
        });
      }
    });

  test("questions that grow after publishing don't get around the limit", async () => {
    const slots = [];
    for (let at = 0; at < 14; at++)
      slots.push({ itemId: (await buildItem(built(), { type: "essay", text: "Why?" })).itemId });
    const quizId = await buildQuiz(built(), slots);
    for (const { itemId } of slots)
      await built().test.must(built().people.instructor.token, "question-bank.updateItem", {
        itemId,
        version: 1,
        content: large,
      });
    assert.partialDeepStrictEqual(await call("student", "quizzes.startAttempt", { quizId }), {
      failure: { code: "quiz_too_large" },
    });
  });
});
