/** The policy, on made-up histories. `eval/path.ts` tries it on a whole class. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import {
  activeSkills,
  offersPlacement,
  type PlannedSkill,
  planOutlineRound,
  planPlacement,
  planRound,
  planTestOut,
  type Slot,
} from "./plan-round.ts";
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
  after: { rightInARow, chance: 0.8 },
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

test("a missed skill comes right after pinned ones, even before its prerequisites", () => {
  const skills = [skill("a"), skill("b", { prerequisiteIds: ["a"] }), skill("c", { isPinned: true })];
  const slots = planRound({ skills, standings: new Map(), missedSkillIds: ["gone", "b"], now: 0 });
  assert.equal(shown(slots), "c pinned, c pinned, b missed, b missed, a new");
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
  const onTrack = answer("a", 1, 2);
  assert.equal(reviewDay(onTrack), 2);
  assert.equal(reviewDay(onTrack, answer("a", 1.5, 3)), 2);
  assert.equal(reviewDay(onTrack, answer("a", 2, 3), answer("a", 5, 4)), 12);
  assert.equal(reviewDay(onTrack, answer("a", 2, 0)), 0);
});

test("rounds go on when everything is on track, and never need more questions than a skill has", () => {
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

test("a skill that is on track comes back after 1, 3, 7, 14, 30 and 60 days, and then every 60", () => {
  const answers: SkillAnswer[] = [];
  let day = 1;
  for (const gap of [1, 3, 7, 14, 30, 60, 60]) {
    answers.push(answer("a", day, answers.length + 2));
    day += gap;
    assert.doesNotMatch(plan([skill("a")], answers, day - 0.001), /review/);
    assert.match(plan([skill("a")], answers, day), /^a review/);
  }
});

test("a slip in a skill that is on track doesn't lock the skills that build on it", () => {
  const skills = [skill("a"), skill("b", { prerequisiteIds: ["a"] })];
  assert.match(plan(skills, [answer("a", 1, 2), answer("a", 2, 0)], 2), /b new/);
  assert.doesNotMatch(plan(skills, [answer("a", 1, 1), answer("a", 2, 0)], 2), /b new/);
});

test("a student works on five skills at a time, with a pinned one first until it's on track", () => {
  const skills = [..."abcdefg"].map((id) => skill(id, { isPinned: id === "g" }));
  const active = (...answers: SkillAnswer[]) =>
    activeSkills({ skills, standings: standingsOf(answers), now: dayMs }).map(({ id }) => id);
  assert.deepEqual(active(), [..."gabcd"]);
  assert.deepEqual(active(answer("g", 1, 2)), [..."abcde"]);
});

test("with nothing left to learn, reviews fill the round, the most overdue first", () => {
  const skills = [..."abcdef"].map((id) => skill(id));
  const answers = [..."fedcba"].map((id, at) => answer(id, at + 1, 2));
  assert.equal(plan(skills, answers, 9), "f review, e review, d review, c review, b review");
});

test("testing out takes two or three questions", () => {
  const lengths = [1, 2, 3, 4].map((questionCount) => planTestOut(skill("a", { questionCount })).length);
  assert.deepEqual(lengths, [0, 2, 3, 3]);
});

test("placement is offered until the first answer, if two skills can be tested", () => {
  const isOffered = (second: PlannedSkill, ...answers: SkillAnswer[]) =>
    offersPlacement({ skills: [skill("a"), second], standings: standingsOf(answers), now: dayMs });
  assert.equal(isOffered(skill("b")), true);
  assert.equal(isOffered(skill("b"), answer("a", 1, 0)), false);
  assert.equal(isOffered(skill("b", { questionCount: 1 })), false);
});
