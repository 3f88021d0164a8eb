/** The mistakes that the check before final grades points to, and the ordinary classes in which it stays quiet. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type BareCell, calculator } from "#shared/grade-totals/calculation.ts";
import type { GradingScheme } from "../schema.ts";
import { type CheckedColumn, findingsIn } from "./findings.ts";

/** One row for each student. Null is missing work. */
type Grades = (number | null)[][];

const sheet = { title: "Sheet", categoryId: "sheets", pointsMax: 10, isExam: false };
const exam = { title: "Exam", categoryId: "exams", pointsMax: 100, isExam: true };
const work = [1, 2, 3].map((number) => ({ ...sheet, title: `Sheet ${number}` })).concat(exam);

const scheme: GradingScheme = {
  ...{ method: "weighted", missing: "zero", showsTotal: true, defaultCategoryId: "sheets" },
  ...{ lateDays: 0, lateDaysEach: null, version: 1 },
  letters: Object.entries({ A: 90, C: 60, F: 0 }).map(([letter, from]) => ({ letter, from })),
  categories: [
    { categoryId: "sheets", title: "Sheets", weight: 25, dropLowest: 1 },
    { categoryId: "exams", title: "Exams", weight: 75, dropLowest: 0 },
  ],
};

/** A strong, a weak and six ordinary students. The exam was hard. The first four are in the morning section. */
const ordinary = (): Grades => [
  [10, 9.5, 10, 81],
  [8, 9, 7, 58],
  [9, 7, 8.5, 66],
  [7, 8, 8, 49],
  [4, 5, 3, 22],
  [9, 9, 8, 71],
  [6, 8, 7.5, 55],
  [8, 6.5, 9, 62],
];

function findingsFor(grades: Grades, { all = work, letters = [] as string[] } = {}) {
  const columns = all.map(
    (each): CheckedColumn => ({
      ...{ columnId: each.title, assignmentId: null, dueAt: null, posted: true, counts: true },
      ...{
        curve: null,
        hidesNames: false,
        work: null,
        isParticipation: false,
        isUncategorized: false,
        ...each,
      },
    }),
  );
  const calculate = calculator({ scheme, columns });
  const students = grades.map((row, at) => {
    const cells = columns.map(({ columnId }, place): BareCell => {
      const points = row[place] ?? null;
      return {
        columnId,
        points,
        isMissing: points === null,
        isOverride: false,
        isReleased: true,
        isExcused: false,
        version: 1,
      };
    });
    return {
      ...{ studentId: `${at}`, name: `Student ${at}`, sectionIds: at < 4 ? ["morning"] : [] },
      cells: new Map(calculate(cells).cells.map((cell) => [cell.columnId, cell])),
      inProgressIds: [],
      overriddenLetter: letters[at] ?? null,
    };
  });
  const sectionNames = new Map([["morning", "Morning"]]);
  return findingsIn({ courseId: "course", scheme, columns, students, sectionNames });
}

/** Each finding in one line. */
function check(...given: Parameters<typeof findingsFor>): string[] {
  return findingsFor(...given).map(({ kind, title, within, students }) =>
    [kind, title, within, ...students.map(({ name }) => name)].filter(Boolean).join(", "),
  );
}

const withExam = (change: (points: number, student: number) => number | null) =>
  ordinary().map((row, student) => row.with(3, change(row[3] ?? 0, student)));

test("a weak student and a hard exam aren't findings", () => assert.deepEqual(check(ordinary()), []));

const mistakes: Record<string, readonly [Grades, string[]]> = {
  "a misplaced decimal point": [
    withExam((points, at) => (at === 5 ? 7.1 : points)),
    ["unusual_grade, Exam, Student 5"],
  ],
  "two swapped grades": [
    withExam((points, at) => ({ 0: 22, 4: 81 })[at] ?? points),
    ["unusual_grade, Exam, Student 0, Student 4"],
  ],
  "a section that was graded out of 10": [
    withExam((points, at) => (at < 4 ? points / 10 : points)),
    ["unusual_section, Exam, Morning"],
  ],
  "a column that was graded out of 10": [withExam((points) => points / 10), ["unusual_class, Exam"]],
  "a column that was graded out of 50": [withExam((points) => points / 2), ["unusual_class, Exam"]],
  "several typed zeros, which don't hide each other": [
    withExam((points, at) => ([0, 5, 7].includes(at) ? 0 : points)),
    ["unusual_grade, Exam, Student 0, Student 5, Student 7"],
  ],
  "a typo although everyone has full points for their sheets": [
    withExam((points, at) => (at === 5 ? 7.1 : points)).map((row) => [10, 10, 10, row[3] ?? 0]),
    ["unusual_grade, Exam, Student 5"],
  ],
  "a digit too many": [withExam((points, at) => (at === 1 ? 580 : points)), ["above_max, Exam, Student 1"]],
  "a missed exam, which comes before a missed sheet that is dropped": [
    withExam((points, at) => (at === 2 ? null : points)).map((row, at) =>
      at === 1 ? row.with(0, null) : row,
    ),
    ["missed_exam, Exam, Student 2", "zero, Sheet 1, Student 1"],
  ],
};
for (const [name, [grades, expected]] of Object.entries(mistakes))
  test(`the check points to ${name}`, () => assert.deepEqual(check(grades), expected));

test("an unusual grade comes with the grade that it's far from", () => {
  const [found] = findingsFor([
    [9, 9, 9, 95],
    [3, 3, 3, 20],
    [2, 2, 2, 20],
  ]);
  assert.deepEqual(found?.students, [{ name: "Student 0", points: 95, usualPercent: 20 }]);
});

test("an exam, large work or work without a category is a finding in a category that drops grades", () => {
  for (const odd of [
    { isExam: true, pointsMax: 10 },
    { pointsMax: 20 },
    { isUncategorized: true, pointsMax: 10 },
  ]) {
    const all = [...work, { ...sheet, ...odd, title: "Final" }];
    const grades = ordinary().map((row) => [...row, ((row[0] ?? 0) * odd.pointsMax) / 10]);
    assert.deepEqual(check(grades, { all }), ["droppable, Final, Sheets"]);
  }
});

test("no one is missing extra credit, and a small timed quiz is no exam", () => {
  const all = [
    ...work,
    { ...sheet, title: "Bonus", pointsMax: 0 },
    { ...sheet, title: "Quiz", pointsMax: 2, isExam: true },
  ];
  const grades = ordinary().map((row, at) => [...row, null, at === 0 ? null : 1.5]);
  assert.deepEqual(check(grades, { all }), ["zero, Quiz, Student 0"]);
});

test("grades are compared after their curve", () => {
  const curve = { method: "multiply", amount: 10, isCapped: true } as const;
  const all = work.with(3, Object.assign({ curve }, exam));
  assert.deepEqual(
    check(
      withExam((points) => points / 10),
      { all },
    ),
    [],
  );
});

test("an override is a finding if it isn't one of the course's letters", () =>
  assert.deepEqual(check(ordinary(), { letters: ["A", "Cc"] }), ["unknown_letter, Student 1"]));

test("one other grade doesn't make a typo of a grade that is usual in the class", () => {
  const all = [{ ...sheet, title: "Essay", pointsMax: 100 }, exam];
  const grades = [
    [42, 86],
    [60, 62],
    [70, 71],
    [80, 79],
    [90, 91],
    [50, 50],
  ];
  assert.deepEqual(check(grades, { all }), []);
});

test("a student alone is compared with their own grades, and an empty course has nothing unusual", () => {
  assert.deepEqual(check([[9, 8, 9, 8.5]]), ["unusual_grade, Exam, Student 0"]);
  assert.deepEqual(check([]), []);
});
