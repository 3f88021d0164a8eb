/**
 * A simulated class learns a course, once by the product's own policy and once in the order of the outline. It shows
 * that the policy isn't foolish, not that it's good for people. Each world has its own rules of learning and forgetting.
 */
import { type Random, seededRandom } from "#base/random.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { type PlannedSkill, planRound, roundLength } from "#slices/practice/rounds/plan-round.ts";
import { type SkillAnswer, standingsOf } from "#slices/practice/rounds/standing.ts";
import { foldMastery } from "#slices/skills/mastery/fold.ts";
import { difficultiesOf } from "#slices/skills/model/difficulty.ts";
import { shippedWeights } from "#slices/skills/model/weights.ts";
import { type Report, table } from "./figures.ts";

const skillCount = 40;
const exercisesPerDay = 20;
/** A student who isn't done by then counts with this many. */
const exercisesMax = 4_000;
/** A student is done when they have truly mastered this share of the skills at the same time. */
const masteredShare = 0.9;
const guess = 0.2;
const slip = 0.08;

/** One simulated student. Policies only see their answers. */
interface Student {
  /** Answers an exercise, and may learn from the feedback. */
  answer(skill: number): boolean;
  sleep(): void;
  hasMastered(skill: number): boolean;
}
type World = (prerequisites: readonly (readonly number[])[], chance: () => number) => Student;
/** Yields the next skill, and is told whether the answer was correct. */
type Policy = (skills: readonly PlannedSkill[], now: () => number) => Generator<number, never, boolean>;

/** Bayesian knowledge tracing (Corbett and Anderson, 1995), with forgetting. Little is learned without the prerequisites. */
const allOrNothing: World = (prerequisites, chance) => {
  const talent = 0.5 + chance();
  const skills = prerequisites.map(() => ({ isKnown: chance() < 0.2, rate: 0.1 + 0.3 * chance(), uses: 0 }));
  const hasMastered = (at: number) => skills[at]?.isKnown === true;
  return {
    hasMastered,
    answer(at) {
      const skill = skills[at] ?? { isKnown: false, rate: 0, uses: 0 };
      const isCorrect = chance() < (skill.isKnown ? 1 - slip : guess);
      const readiness = prerequisites[at]?.every(hasMastered) ? 1 : 0.2;
      if (skill.isKnown) skill.uses++;
      else skill.isKnown = chance() < skill.rate * talent * readiness;
      return isCorrect;
    },
    sleep() {
      for (const skill of skills) if (chance() < 0.02 / (1 + skill.uses)) skill.isKnown = false;
    },
  };
};

/** Skill grows with each exercise and fades each night. Practice on more days makes it last (Cepeda et al., 2006). */
const gradual: World = (prerequisites, chance) => {
  const talent = 0.5 + chance();
  const skills = prerequisites.map(() => ({ level: 0.5 * chance(), rate: 0.15 + 0.2 * chance(), days: 0 }));
  const today = new Set<number>();
  const levelOf = (at: number) => skills[at]?.level ?? 0;
  return {
    hasMastered: (at) => levelOf(at) >= 0.7,
    answer(at) {
      const skill = skills[at] ?? { level: 0, rate: 0, days: 0 };
      const isCorrect = chance() < guess + (1 - slip - guess) * skill.level;
      const readiness = 0.4 + 0.6 * Math.min(1, ...(prerequisites[at] ?? []).map(levelOf));
      skill.level += (1 - skill.level) * skill.rate * talent * readiness;
      if (!today.has(at)) skill.days++;
      today.add(at);
      return isCorrect;
    },
    sleep() {
      for (const skill of skills) skill.level *= 1 - 0.015 / Math.max(1, skill.days);
      today.clear();
    },
  };
};

const shippedModel = { weights: shippedWeights, difficulties: difficultiesOf(new Map()) };

/** Mastery comes from the weights that ship with Lyceum, as in a new school. */
const personalPath: Policy = function* (skills, now) {
  const evidence: { skillId: string; at: number; credit: number }[] = [];
  for (;;) {
    const answers: SkillAnswer[] = [];
    foldMastery(shippedModel, evidence, (chunk, after) => answers.push({ ...chunk, after }));
    for (const { skillId } of planRound({ skills, standings: standingsOf(answers), now: now() })) {
      const credit = Number(yield Number(skillId));
      evidence.push({ skillId, credit, at: now() });
    }
  }
};

/** The same number of exercises for each skill, and then from the start again. */
const outlineOrder = (count: number): Policy =>
  function* (skills) {
    for (;;) for (const at of skills.keys()) for (let done = 0; done < count; done++) yield at;
  };

const worlds = { allOrNothing, gradual };
const policies = {
  path: personalPath,
  outline10: outlineOrder(10),
  outline5: outlineOrder(5),
  outline2: outlineOrder(2),
};

const chanceFrom = (random: Random) => () => Buffer.from(random.bytes(4)).readUInt32BE() / 2 ** 32;

/** The same seed gives the same course and student to each policy. */
function exercisesToMastery(world: World, policy: Policy, seed: number): number {
  const chance = chanceFrom(seededRandom(seed));
  // Each skill builds on up to two of the eight before it.
  const prerequisites = Array.from({ length: skillCount }, (_, at) =>
    [...new Set([1, 2].map(() => at - 1 - Math.floor(8 * chance())))].filter((earlier) => earlier >= 0),
  );
  const student = world(prerequisites, chance);
  const skills = prerequisites.map((earlier, at) => ({
    id: String(at),
    prerequisiteIds: earlier.map(String),
    questionCount: roundLength,
    isPinned: false,
  }));
  let done = 0;
  const now = () => (1 + Math.floor(done / exercisesPerDay)) * dayMs + (done % exercisesPerDay) * minuteMs;
  const choices = policy(skills, now);
  for (let isCorrect = false; done < exercisesMax;) {
    isCorrect = student.answer(choices.next(isCorrect).value);
    if (++done % exercisesPerDay === 0) student.sleep();
    if (skills.filter((_, at) => student.hasMastered(at)).length >= masteredShare * skillCount) break;
  }
  return done;
}

/** The mean number of exercises to mastery, by world and policy. */
function simulateClass(students: number): Record<string, Record<string, number>> {
  const mean = (world: World, policy: Policy) => {
    const counts = Array.from({ length: students }, (_, at) => exercisesToMastery(world, policy, at + 1));
    return Math.round(counts.reduce((sum, count) => sum + count, 0) / students);
  };
  return Object.fromEntries(
    Object.entries(worlds).map(([name, world]) => [
      name,
      Object.fromEntries(Object.entries(policies).map(([label, policy]) => [label, mean(world, policy)])),
    ]),
  );
}

/** For `npm run eval -- --path`. */
export function evaluatePath(students = 100): Report {
  const json = simulateClass(students);
  const rows = Object.entries(json).map(([world, means]) => ({
    world,
    ...Object.fromEntries(Object.entries(means).map(([policy, count]) => [policy, String(count)])),
  }));
  const title = `Exercises to master ${masteredShare * skillCount} of ${skillCount} skills (mean of ${students} students)`;
  return { json, text: `${title}\n\n${table(rows)}` };
}
