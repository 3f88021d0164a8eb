import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrateRows } from "#engines/store/testing/migration-test.ts";
import { migrations } from "./migrations.ts";
import { defaultRules } from "./schema.ts";

eachEngine("the migrations of language models", (engine) => {
  test("budgets that were saved without the choice stay fixed limits, and a choice stays", async (t) => {
    const { addsStudentBudgets: _, ...earlier } = defaultRules;
    const chosen = { ...earlier, addsStudentBudgets: true };
    const language_model_rules = [earlier, chosen].map((rules, at) => ({ id: String(at), rules }));
    const name = "language-models/0003-complete-rules";
    const query = await migrateRows(engine, t, { migrations, name }, { language_model_rules });
    const rows = await query("select rules from language_model_rules order by id");
    assert.deepEqual(
      rows.map(({ rules }) => JSON.parse(String(rules))),
      [{ ...earlier, addsStudentBudgets: false }, chosen],
    );
  });

  test("what was spent stays, when courses get their number of students", async (t) => {
    const spent = {
      id: "1",
      month: "2026-10",
      course_id: "c",
      answers: 2,
      cost: 7,
      day: "2026-10-01",
      day_answers: 2,
    };
    const name = "language-models/0004-course-shares";
    const query = await migrateRows(engine, t, { migrations, name }, { language_model_usage: [spent] });
    const [row] = await query("select cost, students from language_model_usage");
    assert.deepEqual([Number(row?.cost), Number(row?.students)], [7, 0]);
  });
});
