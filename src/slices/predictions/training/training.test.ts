import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { buildPassingModel, studentIds } from "../fixtures.ts";
import { examplesMax } from "../schema.ts";
import { loadExamples, studentCount } from "./examples.ts";
import { splitExamples } from "./hold-out.ts";
import { compareOn } from "./quality.ts";

const students = studentIds(20);

test("the latest examples are held out, or students if all are from the same time", () => {
  const { examples, addExamples } = buildPassingModel();
  const split = () => splitExamples({ holdOut: "latest", examplesMin: 100 }, examples);
  addExamples({ studentIds: students, at: 1 });
  const first = split();
  assert(typeof first === "object" && first.testedOn === "students");
  const tested = new Set(first.test.map(({ personId }) => personId));
  assert(tested.size === 4 && !first.training.some(({ personId }) => tested.has(personId)));

  addExamples({ studentIds: students, at: 2 });
  const second = split();
  assert(typeof second === "object" && second.testedOn === "latest");
  assertEvery(second.training, ({ at }) => at === 1);
  assertEvery(second.test, ({ at }) => at === 2);
  const allPassed = examples.filter(({ outcome }) => outcome === 1);
  assert.equal(splitExamples({ holdOut: "students", examplesMin: 100 }, allPassed), "one_sided");
});

test("a difference that could be chance isn't called better", async () => {
  const { model, examples, addExamples } = buildPassingModel();
  addExamples({ studentIds: students, at: 1 });
  const verdict = async (weights: number[]) =>
    (await compareOn(model, examples, { candidate: { weights }, baseline: { weights: [2, -0.5] } })).verdict;
  assert.equal(await verdict([1.95, -0.45]), "similar");
  assert.equal(await verdict([0.3, 1]), "worse");
});

test("too many examples are sampled by whole students, and nothing from the future is read", async () => {
  const { model, examples } = buildPassingModel();
  for (const personId of studentIds(250)) {
    const example = { personId, courseId: "course-1", at: 1, features: [0, 1], outcome: 1 } as const;
    examples.push(...new Array(1_000).fill(example), { ...example, at: 3 });
  }
  const loaded = await loadExamples(
    model,
    { asOf: 2, slices: [], read: (work) => work(undefined as never) },
    { signal: new AbortController().signal, onPage: () => {} },
  );
  assert(
    loaded.isSample && loaded.examples.length <= examplesMax && loaded.examples.length > examplesMax / 2,
  );
  assert.equal(loaded.examples.length, 1_000 * studentCount(loaded.examples));
});
