import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrateRows } from "#engines/store/testing/migration-test.ts";
import { migrations } from "./migrations.ts";

/** An item with one version for each content. */
const item = (id: string, type: string, ...contents: object[]) => ({
  row: {
    ...{ id, type, course_id: "c", title: "", excerpt: "", category: "", tags: "", difficulty: "easy" },
    ...{ hundredths: 100, fingerprint: "", search_key: "", updated_by: "p", updated_at: 1 },
    version: contents.length,
  },
  versions: contents.map((content, at) => ({
    ...{ id: `${id}/${at + 1}`, course_id: "c", item_id: id, version: at + 1 },
    ...{ created_by: "p", created_at: 1, content: { type, ...content } },
  })),
});

eachEngine("the bank's migrations", (engine) => {
  test("mathematical keys that were last saved by 0.4 are marked for review", async (t) => {
    const items = [
      item("math", "math", { text: 'What are "variables": letters?' }),
      item("numeric", "numeric", {}),
      item("restored", "math", { variables: [] }, {}),
      item("saved again", "math", {}, { variables: [] }),
      item("steps", "steps", {}),
    ];
    const query = await migrateRows(
      engine,
      t,
      { migrations, name: "question-bank/0002-keys-to-review" },
      { items: items.map(({ row }) => row), item_versions: items.flatMap(({ versions }) => versions) },
    );
    assert.deepEqual(await query("select id from items where needs_key_review = 1 order by id"), [
      { id: "math" },
      { id: "restored" },
      { id: "steps" },
    ]);
  });
});
