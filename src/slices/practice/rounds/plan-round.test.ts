/** The policy, on made-up histories. `eval/path.ts` tries it on a whole class. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import { type PlannedSkill, planOutlineRound, planPlacement, planRound, type Slot } from "./plan-round.ts";
import { type SkillAnswer, standingsOf } from "./standing.ts";

const skill = (id: string, more: Partial<PlannedSkill> = {}): PlannedSkill => ({
  id,
  prerequisiteIds: [],
  questionCount: 5,
  isPinned: false,
  ...more,
});
const answer = (skillId: string, day: number, rightInARow: number): SkillAnswer => ({
  skillId,
  at: day * dayMs,
  after: { rightInARow, level: rightInARow >= 2 ? "mastered" : "learning" },
});
const shown = (slots: readonly Slot[]) =>
  slots.map(({ skillId, reason }) => `${skillId} ${reason}`).join(", ");
const plan = (skills: PlannedSkill[], answers: SkillAnswer[], day: number) =>
  shown(planRound({ skills, standings: standingsOf(answers), now: day * dayMs }));

test("a skill waits for its prerequisites, unless it's pinned or they have no questions", () => {
  const needsA = { prerequisiteIds: ["a"] };
  assert.equal(plan([skill("a"), skill("b", needsA)], [], 1), "a new, a new, a extra");
  assert.match(
    plan([skill("a"), skill("b", { ...needsA, isPinned: true })], [], 1),
    /^b pinned, b pinned, a new/,
  );
  assert.match(plan([skill("b", needsA)], [], 1), /^b new/);
});

test("the skill that has waited longest comes first, and reviews take a fifth of the round", () => {
  const answers = [answer("a", 1, 2), answer("b", 2, 2), answer("d", 3, 1), answer("c", 4, 0)];
  assert.equal(
    plan(
      [..."abcde"].map((id) => skill(id)),
      answers,
      9,
    ),
    "e new, e new, d continue, c continue, a review",
  );
});

test("reviews get further apart, cramming doesn't count, and a mistake starts over", () => {
  const reviewDay = (...answers: SkillAnswer[]) => (standingsOf(answers).get("a")?.reviewAt ?? 0) / dayMs;
  const mastered = answer("a", 1, 2);
  assert.equal(reviewDay(mastered), 2);
  assert.equal(reviewDay(mastered, answer("a", 1.5, 3)), 2);
  assert.equal(reviewDay(mastered, answer("a", 2, 3), answer("a", 5, 4)), 12);
  assert.equal(reviewDay(mastered, answer("a", 2, 0)), 0);
});

test("rounds go on when everything is mastered, and never need more questions than a skill has", () => {
  const skills = [skill("a", { questionCount: 1 }), skill("b")];
  assert.equal(plan(skills, [answer("a", 1, 2), answer("b", 1, 2)], 1), "a extra, b extra, b extra, b extra");
});

test("without personalization, rounds go through the outline and around again", () => {
  const skills = [..."abcd"].map((id) => skill(id));
  assert.equal(shown(planOutlineRound(skills, "c")), "d outline, d outline, a outline, a outline, b outline");
});

test("placement samples the whole course", () => {
  const slots = planPlacement([..."abcdefghij"].map((id) => skill(id)));
  assert.equal(slots.map(({ skillId }) => skillId).join(""), "aacceeggii");
});
