/** The laws of docs/teach/calculation.md, tried on random work, and examples of how late days and parts are counted. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { pointsOfAttempts } from "./attempt-points.ts";
import { type LateDayRule, type LateWork, spendLateDays } from "./late-days.ts";
import { gradeOfWork, type LatePolicy, type Work } from "./work-grade.ts";

interface Term {
  readonly rule: LateDayRule;
  readonly works: readonly LateWork[];
}

/** Tries a law on 500 random terms of one student, each with a random number from 0 to 100. */
function holds(law: (term: Term, number: number) => void): void {
  const random = seededRandom(76);
  const upTo = (max: number) => Buffer.from(random.bytes(4)).readUInt32BE() % (max + 1);
  const some = <Each>(max: number, make: (at: number) => Each) =>
    Array.from({ length: 1 + upTo(max - 1) }, (_, at) => make(at));
  const anyWork = (): Work => ({
    latePolicy: {
      kind: upTo(1) === 0 ? "fixed" : "per_day",
      percent: upTo(60),
      floorPercent: upTo(100),
      ...(upTo(1) === 0 && { ofHundredths: 1000 }),
    },
    counts: (["best", "latest", 1] as const)[upTo(2)] ?? "best",
    attempts: some(3, () => upTo(5))
      .sort()
      .map((daysLate, at) => ({
        attempt: at + 1,
        daysLate,
        givenHundredths: upTo(4) === 0 ? null : upTo(1000),
      })),
  });
  for (let round = 0; round < 500; round++) {
    const works = some(4, (at) => ({ id: `work ${at}`, usualDueAt: upTo(3), work: anyWork() }));
    law({ rule: { days: upTo(6), daysEach: upTo(3) || null }, works }, upTo(100));
  }
}

const spentIn = ({ rule, works }: Term) => spendLateDays(rule, works);
const changed = (term: Term, change: (work: Work, at: number) => Work): Term => ({
  ...term,
  works: term.works.map((each, at) => ({ ...each, work: change(each.work, at) })),
});

/** The grade of the term's first work. */
function firstGrade(term: Term): number {
  const { id, work } = term.works[0] ?? assert.fail();
  return gradeOfWork(work, spentIn(term).get(id)?.spent ?? 0).hundredths ?? 0;
}

test("an extension never lowers that work's grade", () => {
  holds((term, number) => {
    const extended = (work: Work): Work => ({
      ...work,
      attempts: work.attempts.map((each) => ({
        ...each,
        daysLate: Math.max(0, each.daysLate - (number % 4)),
      })),
    });
    assert(firstGrade(changed(term, (work, at) => (at === 0 ? extended(work) : work))) >= firstGrade(term));
  });
});

test("less deduction never lowers that work's grade", () => {
  holds((term, number) => {
    for (const milder of [
      (policy: LatePolicy) => ({ percent: Math.min(policy.percent, number) }),
      (policy: LatePolicy) => ({ floorPercent: Math.max(policy.floorPercent, number) }),
      () => ({ kind: "none" as const }),
    ]) {
      const after = changed(term, (work, at) =>
        at === 0 ? { ...work, latePolicy: { ...work.latePolicy, ...milder(work.latePolicy) } } : work,
      );
      assert(firstGrade(after) >= firstGrade(term));
    }
  });
});

test("late days are spent the same whatever the scores and the order of the list, and never too many", () => {
  holds((term, givenHundredths) => {
    const regraded = changed(term, (work) => ({
      ...work,
      attempts: work.attempts.map((each) => ({ ...each, givenHundredths })),
    }));
    assert.deepEqual(spentIn({ ...regraded, works: regraded.works.toReversed() }), spentIn(term));
    for (const { spent, left } of spentIn(term).values())
      assert(left >= 0 && spent <= (term.rule.daysEach ?? spent));
  });
});

test("late days go in the order of due dates, to work whose deduction they make smaller", () => {
  const late = (
    usualDueAt: number,
    days: number[],
    kind: LatePolicy["kind"] = "per_day",
    counts: Work["counts"] = "best",
  ) => ({
    usualDueAt,
    work: {
      attempts: days.map((daysLate, at) => ({ attempt: at + 1, daysLate, givenHundredths: null })),
      latePolicy: { kind, percent: 10, floorPercent: 0 },
      counts,
    },
  });
  const table: [string, Omit<LateWork, "id">[], spent: number[]][] = [
    ["work that is on time takes none", [late(1, [0]), late(2, [1])], [0, 1]],
    ["they run out", [late(3, [2]), late(1, [2]), late(2, [2])], [0, 2, 1]],
    ["too few to avoid a fixed deduction", [late(1, [4], "fixed"), late(2, [2])], [0, 2]],
    ["an attempt that counts until the latest is graded", [late(1, [1, 4], "fixed", "latest")], [1]],
    ["enough for an attempt that could be the best", [late(1, [1, 4], "fixed"), late(2, [3])], [1, 2]],
    ["only the chosen attempt can count", [late(1, [0, 3], "per_day", 1), late(2, [3])], [0, 3]],
  ];
  for (const [about, given, expected] of table) {
    const works = given.map((each, at) => ({ ...each, id: `work ${at}` }));
    const spending = spendLateDays({ days: 3, daysEach: null }, works);
    assert.deepEqual(
      works.map(({ id }) => spending.get(id)?.spent),
      expected,
      about,
    );
  }
});

test("a grader's points stay on top of later tests, and earlier attempts then need a grader", () => {
  const onTop = (hundredths: number, deducted = 0) => ({ hundredths, deducted, replacesTests: false });
  const instead = { hundredths: 0, deducted: 0, replacesTests: true };
  type Parts = [testHundredths: number | null, grader: ReturnType<typeof onTop> | null];
  const table: [string, Parts[], points: string][] = [
    [
      "tests alone",
      [
        [5, null],
        [null, null],
        [12, null],
      ],
      "1:5 3:10",
    ],
    [
      "points on top",
      [
        [9, null],
        [4, onTop(3)],
        [6, null],
      ],
      "2:7 3:9",
    ],
    ["deductions come off a sum that is at most the maximum", [[9, onTop(3, 2)]], "1:8"],
    [
      "a grade that replaces the score",
      [
        [9, instead],
        [9, null],
      ],
      "1:0",
    ],
  ];
  for (const [about, parts, expected] of table) {
    const attempts = parts.map(([testHundredths, grader], at) => ({
      attempt: at + 1,
      testHundredths,
      grader,
    }));
    const points = pointsOfAttempts(attempts, 10).map(
      ({ attempt, hundredths }) => `${attempt}:${hundredths}`,
    );
    assert.equal(points.join(" "), expected, about);
  }
});
