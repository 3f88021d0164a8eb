/** Who may need help, without a store: features as of a point in time, bands, reasons and training. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { dayMs } from "#base/time-units.ts";
import type { WorkRecord } from "#contributions/gradebook.ts";
import {
  forecast,
  inactiveDays,
  medianFall,
  medianShare,
  nameFew,
  type StudentFacts,
  warningsOf,
  withEvidence,
  withWarnings,
} from "./assessment.ts";
import { featuresAsOf, type StudentRecord } from "./features.ts";
import { examplesOnDay, predict, shippedParameters, train } from "./model.ts";

/** Three assignments are due on days 10, 20 and 30. Each result is the day of submission and the grade. */
function student(
  personId: string,
  results: readonly (readonly [number, number] | null)[],
  rest = {},
): StudentRecord {
  const work = results.map(
    (result, at): WorkRecord => ({
      columnId: `work-${at}`,
      pointsMax: 10,
      dueAt: (at + 1) * 10 * dayMs,
      submittedAt: result && result[0] * dayMs,
      gradedAt: result && (result[0] + 2) * dayMs,
      percent: result?.[1] ?? null,
    }),
  );
  return { personId, since: 0, leftAt: null, earlierAttempts: 0, work, ...rest };
}

const usual = [
  [9, 80],
  [19, 80],
  [29, 80],
] as const;
const classWith = (...students: StudentRecord[]) => ({
  startedAt: 0,
  students: [...["a", "b", "c", "d", "e"].map((id) => student(id, usual)), ...students],
});
const assessed = (one: StudentRecord, day = 35) =>
  forecast(shippedParameters, featuresAsOf(classWith(one), day * dayMs).get(one.personId));

test("features don't change with what happens later", () => {
  const asOf = (...later: StudentRecord[]) => featuresAsOf(classWith(...later), 20.5 * dayMs);
  const known = asOf(student("x", [[9, 50], [20, 90], null]));
  assert.deepEqual(
    asOf(
      student(
        "x",
        [
          [9, 50],
          [20, 10],
          [25, 0],
        ],
        { leftAt: 40 * dayMs },
      ),
      student("joins later", usual, { since: 21 * dayMs }),
    ),
    known,
  );
  assert.deepEqual(known.get("x")?.grades, { own: 50, ofClass: 75 });
});

test("there is no forecast before anything is due or graded, and none for students who have left", () => {
  assert.equal(assessed(student("x", [null, null, null]), 5).band, "unknown");
  assert.equal(assessed(student("x", usual, { leftAt: 30 * dayMs })).band, "unknown");
  assert.equal(featuresAsOf({ startedAt: 0, students: [] }, dayMs).size, 0);
});

test("reasons are facts that a student can change, at most three", () => {
  assert.deepEqual(assessed(student("x", usual)).reasons, []);
  const { band, reasons } = assessed(student("x", [[14, 30], null, null]));
  assert.equal(band, "high");
  assert.deepEqual(reasons, [
    { kind: "below_class", count: 30, of: 72 },
    { kind: "missing", count: 2, of: 3 },
    { kind: "late", count: 1, of: null },
  ]);
});

test("there is no forecast after one essay, and later only a few are named, unless they're failing", () => {
  const known = (day: number) =>
    withEvidence(featuresAsOf(classWith(student("x", [null, null, null])), day * dayMs).get("x"));
  assert.deepEqual([known(15), known(35)?.missing], [undefined, 3]);
  const named = (kind: "inactive" | "low_grade") => {
    const all = Array.from({ length: 60 }, (_, score) => ({
      band: "medium" as const,
      score,
      reasons: [{ kind, count: 20, of: null }],
    }));
    return nameFew(all).flatMap(({ score, reasons }) => (reasons.length > 0 ? score : []));
  };
  assert.deepEqual(named("inactive"), [51, 52, 53, 54, 55, 56, 57, 58, 59]);
  assert.equal(named("low_grade").length, 60);
});

test("earlier attempts alone never put a student on the list", () => {
  const { band, reasons } = assessed(student("x", usual, { earlierAttempts: 3 }));
  assert.deepEqual([band, reasons], ["low", []]);
});

test("training follows the school's own outcomes, but a missing submission never counts for a student", async () => {
  const students = Array.from({ length: 200 }, (_, at) =>
    student(`s${at}`, at < 50 ? [[9, 80], null, null] : usual),
  );
  const finished = (code: string, failing: readonly StudentRecord[]) => {
    const unsuccessful = new Set(failing.map(({ personId }) => personId));
    return examplesOnDay(
      { courseId: code, code, startedAt: 0, endedAt: 99 * dayMs, students, unsuccessful },
      35,
    );
  };
  const [easy, hard] = [finished("easy", students.slice(0, 40)), finished("hard", students.slice(0, 140))];
  const parameters = await train([...easy, ...hard]);
  const features = easy.at(-1)?.features ?? [];
  assert(
    predict(parameters, { features, key: "hard" }) > predict(parameters, { features, key: "easy" }) + 0.3,
  );
  assert(Number.isFinite(predict(parameters, { features, key: "constructor" })));
  const upsideDown = await train(
    Array.from({ length: 20 }, () => finished("odd", students.slice(50))).flat(),
  );
  assertEvery(upsideDown.weights, (weight) => weight >= 0);
});

const now = 60 * dayMs;
const counted = (read: number) => ({ read, materials: 10, submitted: 2, assignments: 4, percent: null });
const warnings = (facts: Partial<StudentFacts>, ofClass = {}) =>
  warningsOf(
    { count: counted(10), lastActiveAt: now - dayMs, since: 0, ...facts },
    { now, hasContents: true, medianShare: 0.8, medianFall: 0, ...ofClass },
  );

test("fixed rules notice students who are inactive or read little", () => {
  assert.deepEqual(warnings({}), []);
  assert.deepEqual(warnings({ lastActiveAt: now - inactiveDays * dayMs }), [
    { kind: "inactive", count: 14, of: null },
  ]);
  assert.deepEqual(warnings({ lastActiveAt: null }), [{ kind: "inactive", count: null, of: null }]);
  assert.deepEqual(warnings({ lastActiveAt: null, since: now - dayMs }), [], "just enrolled");
  assert.deepEqual(warnings({ lastActiveAt: null }, { hasContents: false }), []);
  assert.deepEqual(warnings({ count: counted(3) }), [{ kind: "reading", count: 3, of: 8 }]);
  assert.deepEqual(warnings({ count: counted(3) }, { medianShare: 0.1 }), []);
  assert.equal(medianShare([2, 9, 5, 4].map((read) => ({ count: counted(read) }))), 0.4);
});

test("a failing total is urgent even if the whole class has one, and falling grades are a reason", () => {
  const graded = (total: number, grades: readonly number[], passingGrade: number | null = null) => {
    const { work } = student(
      "x",
      grades.map((grade) => [1, grade] as const),
    );
    return warnings({ standing: { total, passingGrade, work } });
  };
  assert.deepEqual(graded(55, [55], 60), [{ kind: "low_grade", count: 55, of: 60 }]);
  assert.deepEqual(graded(75, [90, 90, 70, 50]), [{ kind: "falling_grades", count: 60, of: 90 }]);
  assert.deepEqual([graded(50, [50]), graded(75, [100, 50]), graded(75, [50, 70, 90])].flat(), []);
  assert.equal(withWarnings(assessed(student("x", usual)), graded(20, [20])).band, "high");
});

test("hard assignments don't put the whole class on the list", () => {
  const students = [70, 70, 75, 65, 40].map((latest) => {
    const { work } = student(
      "x",
      [100, 100, latest, latest].map((grade) => [1, grade] as const),
    );
    return { standing: { total: 80, passingGrade: null, work } };
  });
  assert.deepEqual(
    students.flatMap((each) => warnings(each, { medianFall: medianFall(students) })),
    [{ kind: "falling_grades", count: 40, of: 100 }],
  );
});
