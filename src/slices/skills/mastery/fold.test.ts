/** What mastery means, and that training improves the forecasts. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { logLoss } from "#slices/predictions/api.ts";
import { difficultiesOf } from "../model/difficulty.ts";
import { withFeatures } from "../model/learner.ts";
import { chanceOf, shippedWeights, trainWeights, type Weights } from "../model/weights.ts";
import { foldMastery, type SkillMastery } from "./fold.ts";

const model = { weights: shippedWeights, difficulties: difficultiesOf(new Map()) };

/** `+` is a right answer, `-` a wrong one, and `r` reading. */
function levelAfter(marks: string) {
  const evidence = [...marks].map((mark, at) => ({
    skillId: "a",
    at,
    credit: mark === "r" ? null : Number(mark === "+"),
  }));
  return foldMastery(model, evidence).skills.get("a")?.level;
}

test("two right answers in a row master a skill, and it takes three answers to call one weak", () => {
  const cases = ["r", "+", "++", "++r", "++-", "--", "---", "------++", "------+++++"];
  assert.deepEqual(cases.map(levelAfter), [
    "learning",
    "learning",
    "mastered",
    "mastered",
    "learning",
    "learning",
    "needs_practice",
    "needs_practice",
    "mastered",
  ]);
});

test("a right answer never lowers mastery, and a wrong one never raises it", () => {
  const evidence = Array.from(seededRandom(3).bytes(2_000), (byte, at) => ({
    skillId: String(byte % 7),
    at,
    credit: Number(byte > 100),
  }));
  const before = new Map<string, SkillMastery>();
  foldMastery(model, evidence, ({ skillId, credit }, after) => {
    const change = (after.chance ?? 0) - (before.get(skillId)?.chance ?? after.chance ?? 0);
    assert(credit === 1 ? change >= 0 : change <= 0);
    before.set(skillId, after);
  });
});

test("training learns that a school's questions are harder than the shipped weights expect", async () => {
  const random = seededRandom(5);
  const examplesOf = (students: number) =>
    Array.from({ length: students }).flatMap(() => {
      const answers = Array.from(random.bytes(20), (byte, at) => ({
        skillId: String(at % 4),
        credit: byte < 80 ? (1 as const) : (0 as const),
      }));
      return Array.from(withFeatures(model.difficulties, answers), ({ answer, features }) => ({
        features,
        key: answer.skillId,
        outcome: answer.credit,
      }));
    });
  const trained = await trainWeights(examplesOf(50));
  const unseen = examplesOf(50);
  const lossOf = (weights: Weights) =>
    logLoss(
      unseen.map((example) => chanceOf(weights, example)),
      unseen.map(({ outcome }) => outcome),
    );
  assert(lossOf(trained) < lossOf(shippedWeights) - 0.02);
});
