import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrateRows } from "#engines/store/testing/migration-test.ts";
import { migrations } from "./migrations.ts";

const problem = (id: string, ...parts: object[]) => ({
  ...{ id, course_id: "c", sheet_id: "s", mark_id: 1, position: 0, label: "1", text: "", statement: "" },
  ...{ parts, part_count: parts.length },
});

eachEngine("the migrations of problems", (engine) => {
  test("problems with a final answer that 0.4 saved are marked for review", async (t) => {
    const problems = [
      problem("from 0.4", { answer: "" }, { answer: "x^0.5" }),
      problem("from 0.5", { answer: "x^0.5", reader: 2 }),
      problem("without a key", { answer: "", hint: 'The "answer":"x" is short.' }),
    ];
    const query = await migrateRows(
      engine,
      t,
      { migrations, name: "problems/0007-keys-to-review" },
      { problems },
    );
    assert.deepEqual(await query("select id from problems where needs_key_review = 1"), [{ id: "from 0.4" }]);
  });
});
