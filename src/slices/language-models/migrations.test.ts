import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrateRows } from "#engines/store/testing/migration-test.ts";
import { migrations } from "./migrations.ts";
import { defaultRules } from "./schema.ts";

eachEngine("the migrations of language models", (engine) => {
  test("budgets that were saved without the choice stay fixed limits, and a choice stays", async (t) => {
    const { addsStudentBudgets: _, ...earlier } = defaultRules;
    const language_model_rules = [earlier, defaultRules].map((rules, at) => ({ id: String(at), rules }));
    const name = "language-models/0003-complete-rules";
    const query = await migrateRows(engine, t, { migrations, name }, { language_model_rules });
    const rows = await query("select rules from language_model_rules order by id");
    assert.deepEqual(
      rows.map(({ rules }) => JSON.parse(String(rules))),
      [{ ...earlier, addsStudentBudgets: false }, defaultRules],
    );
  });
});
