/** The features of the knowledge tracing model, each with its scale and its shipped weight. */
import type { Counters } from "./counters.ts";

/** What is known before an answer. */
export interface Situation {
  readonly overall: Counters;
  readonly skill: Counters;
  /** The counters for the answers that were the first in their skill. */
  readonly firstAnswers: Counters;
  /** The class's log-odds of a right answer in this skill. */
  readonly difficulty: number;
  readonly skillsSeen: number;
  /** How many answers just before were in this skill. */
  readonly run: number;
}

interface Feature {
  readonly name: string;
  readonly of: (situation: Situation) => number;
  /** The model sees (value − mean) / deviation. */
  readonly mean?: number;
  readonly deviation?: number;
  /** Learned from ASSISTments 2009 and 2015. Features without one only count once a school has trained its own. */
  readonly shipped?: number;
  /** Training keeps the weight on this side of 0, so that a right answer never lowers a forecast. */
  readonly sign?: 1 | -1;
}

const { log1p, max, abs, sign } = Math;

/** Changing this list changes the model's format, and schools go back to the shipped weights. */
export const features: readonly Feature[] = [
  { name: "intercept", of: () => 1, shipped: 0.9973 },
  {
    name: "level",
    of: ({ difficulty, overall, skill }) => difficulty + overall.rating + skill.rating,
    mean: 0.9186,
    deviation: 0.8611,
    shipped: 0.509,
    sign: 1,
  },
  { name: "difficulty", of: ({ difficulty }) => difficulty, mean: 0.9021, deviation: 0.5856, shipped: 0.253 },
  {
    name: "is_new_skill",
    of: ({ skill }) => Number(skill.answers === 0),
    mean: 0.1666,
    deviation: 0.3726,
    shipped: -0.0656,
  },
  {
    name: "wrong_answers",
    of: ({ overall }) => log1p(overall.wrong),
    mean: 2.2594,
    deviation: 1.3593,
    shipped: -0.147,
    sign: -1,
  },
  {
    name: "skills_seen",
    of: ({ skillsSeen }) => log1p(skillsSeen),
    mean: 2.0155,
    deviation: 0.957,
    shipped: 0.1451,
  },
  { name: "run_in_skill", of: ({ run }) => log1p(run), mean: 1.0769, deviation: 0.8353, shipped: 0.1921 },
  {
    name: "last_answer",
    of: ({ overall }) => overall.last[0],
    mean: 0.4099,
    deviation: 0.8983,
    shipped: 0.004,
    sign: 1,
  },
  {
    name: "second_last_answer",
    of: ({ overall }) => overall.last[1],
    mean: 0.3922,
    deviation: 0.8926,
    sign: 1,
  },
  {
    name: "third_last_answer",
    of: ({ overall }) => overall.last[2],
    mean: 0.3739,
    deviation: 0.887,
    sign: 1,
  },
  {
    name: "recent_surprise",
    of: ({ overall }) => overall.recentSurprise.value,
    mean: -0.0063,
    deviation: 0.176,
    shipped: 0.1051,
    sign: 1,
  },
  {
    name: "streak",
    of: ({ overall }) => sign(overall.streak) * log1p(abs(overall.streak)),
    mean: 0.7407,
    deviation: 1.2942,
    shipped: 0.0741,
    sign: 1,
  },
  {
    name: "recent_surprise_in_skill",
    of: ({ skill }) => skill.recentSurprise.value,
    mean: -0.0582,
    deviation: 0.2286,
    shipped: 0.0574,
    sign: 1,
  },
  {
    name: "right_in_a_row_in_skill",
    of: ({ skill }) => log1p(max(skill.streak, 0)),
    mean: 0.5881,
    deviation: 0.5991,
    sign: 1,
  },
  {
    name: "wrong_in_a_row_in_skill",
    of: ({ skill }) => log1p(max(-skill.streak, 0)),
    mean: 0.2673,
    deviation: 0.5008,
    shipped: -0.1007,
    sign: -1,
  },
  { name: "answers", of: ({ overall }) => log1p(overall.answers), mean: 3.5, deviation: 1.5 },
  { name: "answers_in_skill", of: ({ skill }) => log1p(skill.answers), mean: 1.4 },
  {
    name: "answers_since_skill",
    of: ({ overall, skill }) => (skill.answers === 0 ? 0 : log1p(overall.answers - skill.answeredAt)),
  },
  { name: "lead", of: ({ overall }) => overall.lead.value, deviation: 0.15, sign: 1 },
  { name: "lead_in_skill", of: ({ skill }) => skill.lead.value, deviation: 0.15, sign: 1 },
  {
    name: "lead_in_new_skills",
    of: ({ firstAnswers, run }) => (run === 0 ? firstAnswers.lead.value : 0),
    deviation: 0.1,
    sign: 1,
  },
  { name: "last_answer_in_run", of: ({ overall, run }) => (run > 0 ? overall.last[0] : 0), sign: 1 },
  { name: "is_switching_skill", of: ({ run }) => Number(run === 0), mean: 0.3, deviation: 0.45 },
  {
    name: "is_flawless_in_skill",
    of: ({ skill }) => Number(skill.answers > 0 && skill.wrong === 0),
    mean: 0.25,
    deviation: 0.45,
    sign: 1,
  },
  {
    name: "is_stuck_in_skill",
    of: ({ skill }) => (skill.wrong === skill.answers ? log1p(skill.answers) : 0),
    deviation: 0.4,
    sign: -1,
  },
];

/** The standardized values, in the order of `features`. */
export function featureValues(situation: Situation): number[] {
  return features.map(({ of, mean = 0, deviation = 1 }) => (of(situation) - mean) / deviation);
}
