/** Tries every sequence of saves and test scores on small numbers, for a group in which one member can have points of their own. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { pointsOfAttempts } from "#shared/grade-totals/attempt-points.ts";
import { deduct, startOf } from "#slices/grading/api.ts";
import { graderPart } from "./grader-part.ts";

type Part = ReturnType<typeof graderPart> & { readonly attempt: number; readonly hundredths_max: number };
interface Form {
  readonly points: number;
  readonly deducted: number;
  /** The member's field. */
  readonly own: number | undefined;
}
interface Saved {
  readonly group: Part;
  readonly member: Part;
}

const hundredthsMax = 3;
const numbers = [0, 1, 2, 3];
const forms = numbers.flatMap((points) =>
  [0, 1].flatMap((deducted) => [undefined, ...numbers].map((own) => ({ points, deducted, own }))),
);

function save({ points, deducted, own }: Form, testScore: number | undefined, before?: Saved): Saved {
  const applied = deducted === 0 ? [] : [{ deductionId: "style", title: "Style", hundredths: deducted }];
  const grade = {
    ...deduct(points, applied),
    levels: null,
    rubricVersion: null,
    feedback: "",
    addsToTests: false,
    testsByHand: null,
  };
  const adjusted = new Map(own === undefined ? [] : [["member", own]]);
  function partFor(who: keyof Saved): Part {
    const ownPart = before?.[who].is_adjusted ? before[who] : undefined;
    const facts = { attempt: 1, testScore, hundredthsMax, groupPart: before?.group, ownPart };
    const part = graderPart({ grade, waivesLateness: false, adjusted }, who, facts);
    return { ...part, attempt: 1, hundredths_max: hundredthsMax };
  }
  return { group: partFor("group"), member: partFor("member") };
}

function gradeOf(part: Part, testScore: number | undefined) {
  const deducted = startOf(part) - part.hundredths;
  const grader = { hundredths: startOf(part), deducted, replacesTests: part.replaces_tests };
  const [points] = pointsOfAttempts(
    [{ attempt: 1, testHundredths: testScore ?? null, grader }],
    hundredthsMax,
  );
  return { start: points?.startHundredths ?? 0, hundredths: points?.hundredths, deducted };
}

/** What the grading page shows. */
function formOf({ group, member }: Saved, testScore: number): Form {
  const { start, deducted } = gradeOf(group, testScore);
  return {
    points: start,
    deducted,
    own: member.is_adjusted ? gradeOf(member, testScore).hundredths : undefined,
  };
}

const gradesAt = ({ group, member }: Saved, score: number | undefined) =>
  [group, member].map((part) => gradeOf(part, score).hundredths).join();

test("a save gives the points that were entered, and saving them again changes nothing under any later score", () => {
  const reached = new Map<string, Saved>();
  function tryAll(score: number | undefined, before?: Saved): void {
    for (const form of forms) {
      const saved = save(form, score, before);
      const group = Math.max(0, form.points - form.deducted);
      if (gradesAt(saved, score) !== `${group},${form.own ?? group}`)
        assert.fail(`other points than entered: ${JSON.stringify({ before, score, form })}`);
      reached.set(JSON.stringify(saved), saved);
    }
  }
  for (const score of [undefined, ...numbers]) tryAll(score);
  // The loop also visits what it adds.
  for (const saved of reached.values())
    for (const score of numbers) {
      const again = save(formOf(saved, score), score, saved);
      if (numbers.some((later) => gradesAt(again, later) !== gradesAt(saved, later)))
        assert.fail(`an unchanged save matters: ${JSON.stringify({ saved, score })}`);
      tryAll(score, saved);
    }
  assert(reached.size > forms.length);
});

test("under a rubric, a member's final points stay final when extra credit raises the maximum", () => {
  const { member } = save({ points: 2, deducted: 1, own: 3 }, 1);
  const grade = {
    ...deduct(1, member.deductions?.applied ?? []),
    levels: [],
    rubricVersion: 1,
    feedback: "",
    addsToTests: true,
    testsByHand: null,
  };
  const decision = { grade, waivesLateness: false, adjusted: new Map([["member", 3]]) };
  const facts = { attempt: 1, testScore: 3, hundredthsMax: 4, groupPart: undefined, ownPart: member };
  assert.partialDeepStrictEqual(graderPart(decision, "member", facts), {
    hundredths: 3,
    replaces_tests: true,
  });
});
