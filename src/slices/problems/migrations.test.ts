import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrateRows } from "#engines/store/testing/migration-test.ts";
import { Mark } from "./marks/marks.ts";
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

  test("the marks of 0.4 get the fields that they lack, and later ones stay as they are", async (t) => {
    const mark = {
      markId: 1,
      file: "problems",
      at: 0,
      kind: "problem",
      label: "1",
      solves: 0,
      isDropped: false,
    };
    const old = [1, 2].map((markId) => ({
      ...mark,
      markId,
      hint: 'Not "markId":3 or "offset":4',
      answer: "8",
    }));
    const later = [Mark.parse({ ...mark, offset: 5, isProposed: true })];
    const problem_sheets = [old, later].map((marks, at) => ({
      ...{ id: String(at), course_id: "c", title: "", module_id: "", state: "draft", failure: "", marks },
      ...{ problem_strips: 2, solution_strips: 0, version: 1, updated_by: "p", updated_at: 1 },
    }));
    const name = "problems/0008-complete-marks";
    const query = await migrateRows(engine, t, { migrations, name }, { problem_sheets });
    assert.deepEqual(
      (await query("select marks from problem_sheets order by id")).map(({ marks }) =>
        JSON.parse(String(marks)),
      ),
      [old.map((each) => Mark.parse(each)), later],
    );
  });
});
