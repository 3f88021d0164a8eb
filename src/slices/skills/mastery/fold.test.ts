/** What mastery means, and that training improves the forecasts. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { dayMs } from "#base/time-units.ts";
import { logLoss } from "#slices/predictions/api.ts";
import { difficultiesOf } from "../model/difficulty.ts";
import { withFeatures } from "../model/learner.ts";
import { chanceOf, shippedWeights, trainWeights, type Weights } from "../model/weights.ts";
import { foldMastery, type SkillMastery } from "./fold.ts";

const model = { weights: shippedWeights, difficulties: difficultiesOf(new Map()) };

/** `+` is a right answer, `-` a wrong one, `s` one that they rated as right themselves, `r` reading, and a space is a night. */
function levelAfter(marks: string) {
  const evidence = marks.split(" ").flatMap((sitting, day) =>
    [...sitting].map((mark, at) => ({
      skillId: "a",
      at: day * dayMs + at,
      credit: mark === "r" ? null : Number(mark !== "-"),
      isSelfRated: mark === "s",
    })),
  );
  return foldMastery(model, evidence).skills.get("a")?.level;
}

test("four right answers in a row from two sittings master a skill, and it takes three answers to call one weak", () => {
  const cases = {
    learning: ["r", "++", "++++++++", "++ +", "r ++++", "++++ r", "++- ++++", "++ ++-", "--", "ss ss"],
    mastered: ["++ ++", "+++ +", "+ r+++", "++ ++r", "------+++ ++", "ssss ssss"],
    needs_practice: ["---", "------++"],
  };
  for (const [level, histories] of Object.entries(cases))
    for (const marks of histories) assert.equal(levelAfter(marks), level, marks);
});

test("guessing among three options for three days rarely ends in mastery", () => {
  const random = seededRandom(2);
  const sitting = () => Array.from(random.bytes(3), (byte) => (byte % 3 === 0 ? "+" : "-")).join("");
  const levels = Array.from({ length: 1_000 }, () => levelAfter([sitting(), sitting(), sitting()].join(" ")));
  assert(levels.filter((level) => level === "mastered").length < 25);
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
