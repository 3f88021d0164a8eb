/** Which questions fill a round, without a store. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import type { Question } from "../questions/catalog.ts";
import { chooseQuestions, type Recent, slotsFor } from "./choose-questions.ts";
import type { Slot } from "./plan-round.ts";
import { standingsOf } from "./standing.ts";

const fromBank = (id: string): Question => ({ id, version: 1, extract: null });
const fromMaterial = (id: string): Question => ({
  id,
  version: null,
  extract: {
    id,
    kind: "question",
    termId: id,
    skillId: "",
    status: "approved",
    prompt: id,
    heading: "",
    place: "",
    materialId: "m",
    materialTitle: "",
  },
});
const slot: Slot = { skillId: "a", reason: "new" };
const seen = (id: string, day: number, { skillId, reason }: Slot = slot): Recent[number] => ({
  question_id: id,
  skill_id: skillId,
  reason,
  answered_at: day * dayMs,
});

function chosen(questions: Question[], recent: Recent, seed = 1) {
  const from = { questions: new Map([["a", questions]]), recent, seed };
  return chooseQuestions([slot, slot, slot], from).map(({ question }) => question.id);
}

/** Each letter is a skill. In `loose`, it's a question that fits no skill. */
function studentWith(skillIds: string, { pinned = "", loose = "", isPersonalized = true } = {}) {
  const skills = [...skillIds].map((id) => ({
    id,
    prerequisiteIds: [],
    questionCount: 9,
    isPinned: pinned.includes(id),
  }));
  const questions = new Map([["", [...loose].map(fromBank)]]);
  return { learner: { skills, standings: standingsOf([]), now: dayMs }, questions, isPersonalized };
}

const seeds = Array.from({ length: 30 }, (_, seed) => seed);
const practice = { kind: "practice" } as const;

test("new questions come before seen ones, and the instructor's before generated ones", () => {
  const questions = [fromBank("seen"), fromMaterial("generated"), fromBank("written")];
  for (const seed of seeds)
    assert.deepEqual(chosen(questions, [seen("seen", 1)], seed), ["written", "generated", "seen"]);
});

test("the question whose latest answer is oldest comes first", () => {
  const recent = [seen("x", 4), seen("y", 3), seen("z", 2), seen("x", 1)];
  assert.deepEqual(chosen([..."xyz"].map(fromBank), recent), [..."zyx"]);
});

test("a round gets shorter rather than asking a question twice", () => {
  assert.deepEqual(chosen([fromBank("x")], []), ["x"]);
});

test("any new question can be the first", () => {
  const firsts = seeds.map((seed) => chosen([..."xyz"].map(fromBank), [], seed)[0]);
  assert.deepEqual(new Set(firsts), new Set("xyz"));
});

test("a round on a chosen skill has five questions about only that skill", () => {
  const slots = slotsFor(studentWith("ab", { pinned: "a", loose: "x" }), [], { ...practice, skillId: "b" });
  assert.equal(slots.map(({ skillId }) => skillId || "?").join(""), "bbbbb");
});

test("questions without a skill fill a short round, and join a full one until each has been asked", () => {
  const looseCount = (skills: string, loose: string, ...recent: Recent) =>
    slotsFor(studentWith(skills, { loose }), recent, practice).filter(({ skillId }) => skillId === "").length;
  assert.equal(looseCount("", "uvwxyz"), 5);
  assert.equal(looseCount("abc", "xy", seen("x", 1)), 1);
  assert.equal(looseCount("abc", "xy", seen("y", 2), seen("x", 1)), 0);
});

test("with personalization off, rounds start with a pin and reach every skill, however many are pinned", () => {
  for (const pinned of ["d", "be", "abc", "abcdef"]) {
    const student = studentWith("abcdef", { pinned, isPersonalized: false });
    const recent: Recent = [];
    for (let day = 1; day <= 6; day++) {
      const slots = slotsFor(student, recent, practice);
      assert.equal(slots[0]?.reason, "pinned");
      for (const each of slots) recent.unshift(seen("x", day, each));
    }
    assert.deepEqual(new Set(recent.map(({ skill_id }) => skill_id)), new Set("abcdef"));
  }
});
