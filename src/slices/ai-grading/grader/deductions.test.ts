/** How the deductions that a model picks in several runs become one proposal. */
import assert from "node:assert/strict";
import test, { after } from "node:test";
import { startModelServer } from "#engines/language-models/testing/model-server.ts";
import { proposeByModel } from "./by-model.ts";
import type { GradingTask } from "./task.ts";

const server = await startModelServer();
after(() => server.close());

const plain: GradingTask = {
  ...{ question: "How long is the side?", reference: "", notes: "", criteria: [], pointsMax: 10 },
  deductions: ["unit", "sign", "rounding"].map((title) => ({ deductionId: title, title, points: 1 })),
};

/** Each of `runs` has the keys that one run picks. */
function propose(task: GradingTask, runs: string[][], more = {}) {
  server.reply = () => {
    const deductions = (runs.shift() ?? []).map((key) => ({
      key,
      evidence: ["Made up"],
      reason: "It's wrong.",
    }));
    const flags = { hasOtherMistake: false, addressesGrader: false, isSure: true };
    return { json: { criteria: {}, rightParts: ["side is 12"], deductions, ...flags, ...more } };
  };
  const model = { chat: server.model(), signal: new AbortController().signal };
  return proposeByModel(model, { task, answer: { id: "", text: "The side is 12" }, examples: [] });
}

test("a deduction needs most runs, counts once, and comes off the rubric's points", async () => {
  const levels = [0, 6].map((points) => ({ levelId: `${points}`, title: "", description: "", points }));
  const task = { ...plain, criteria: [{ criterionId: "way", title: "Way", description: "", levels }] };
  const criteria = { c1: { evidence: ["side is 12"], reason: "It's fine.", level: "B" } };
  const proposal = await propose(task, [["d1", "d1"], ["d1", "d2"], []], { criteria });
  assert.deepEqual(proposal.grade, {
    points: 5,
    levels: [{ criterionId: "way", levelId: "6" }],
    details: { startPoints: 6, deductionIds: ["unit"] },
  });
  assert.deepEqual(proposal.criteria.at(-1)?.evidence, []);
});

test("full points need evidence, and runs that agree", async () => {
  assert.deepEqual((await propose(plain, [["d1"], ["d2"], ["d3"]])).concerns, ["runs_disagree"]);
  assert.partialDeepStrictEqual(await propose(plain, [], { rightParts: ["Made up"] }), {
    grade: null,
    concerns: ["no_evidence"],
  });
});
