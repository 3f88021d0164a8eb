import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import { buildPassingModel, studentIds } from "../fixtures.ts";
import { measureDrift } from "./drift.ts";

test("a school's first weeks are no measure for drift, but a whole term is", async () => {
  const { model, examples, addExamples } = buildPassingModel();
  const now = 200 * dayMs;
  const drift = () => measureDrift(model, { parameters: model.shipped, distributions: null }, examples, now);
  addExamples({ studentIds: studentIds(10), at: now - 35 * dayMs });
  addExamples({ studentIds: studentIds(10), at: now, shift: 2 });
  assert.equal(await drift(), null);
  addExamples({ studentIds: studentIds(10), at: now - 160 * dayMs });
  assert.equal((await drift())?.haveInputsShifted, true);
});
