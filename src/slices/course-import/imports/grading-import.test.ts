/** Imports the weights and rubrics of a Canvas export, and undoes that. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { forgetReadFiles } from "#engines/documents/testing.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { gradedCanvasFiles, zipOf } from "../fixtures.ts";
import type { CourseImport, CourseImportLine } from "../schema.ts";
import { importsInto } from "../testing/imports.ts";

const used = [
  "materials",
  "assignments",
  "moderation",
  "forum",
  "observers",
  "grades",
  "question-bank",
  "quizzes",
  "course-import",
];

interface Gradebook {
  readonly scheme: {
    readonly method: string;
    readonly categories: readonly { categoryId: string; title: string; weight: number; dropLowest: number }[];
  };
  readonly columns: readonly {
    columnId: string;
    title: string;
    categoryId: string | null;
    counts: boolean;
  }[];
}

eachCourse(
  "importing weights and rubrics",
  slices.filter(({ name }) => used.includes(name)),
  (built) => {
    const must = <Output>(name: string, input: JsonObject) =>
      built().test.must<Output>(built().people.instructor.token, name, input);
    const inCourse = <Output>(name: string, input: JsonObject = {}) =>
      must<Output>(name, { courseId: built().course.courseId, ...input });
    const gradebook = () => inCourse<Gradebook>("grades.getGradebook");
    async function lineOf({ importId }: CourseImport, title: string) {
      const { items } = await must<{ items: CourseImportLine[] }>("course-import.listCourseImportLines", {
        importId,
      });
      return items.find((line) => line.title === title);
    }
    const preview = async () => importsInto(built()).preview(await zipOf(gradedCanvasFiles));
    let first: CourseImport;

    test("groups become weighted categories with their work, and a rubric is fitted to its assignment", async () => {
      first = await preview();
      assert.partialDeepStrictEqual(await lineOf(first, "Logs"), {
        kind: "grade_category",
        outcome: "exact",
      });
      assert.deepEqual((await lineOf(first, "Tide log"))?.notes, [
        "Its rubric had 10 points. They're scaled to the assignment's 20.",
      ]);
      assert.equal((await importsInto(built()).apply(first)).skipped, 0);

      const { scheme, columns } = await gradebook();
      const [logs, quizzes] = scheme.categories;
      assert.equal(scheme.method, "weighted");
      assert.deepEqual(
        scheme.categories.map(({ title, weight, dropLowest }) => [title, weight, dropLowest]),
        [
          ["Logs", 70, 1],
          ["Quizzes", 30, 0],
        ],
      );
      assert.partialDeepStrictEqual(columns, [
        { title: "Tide log", categoryId: logs?.categoryId, counts: true },
        { title: "Tide quiz", categoryId: quizzes?.categoryId, counts: false },
      ]);
      assert.partialDeepStrictEqual(
        await must("assignments.getRubric", { assignmentId: columns[0]?.columnId ?? "" }),
        {
          rubric: {
            pointsMax: 20,
            criteria: [
              {
                title: "Times",
                description: "High\nand low",
                levels: [{ title: "All", points: 12 }, { points: 0 }],
              },
              { title: "Style", levels: [{ points: 8 }, { points: 2 }] },
            ],
          },
        },
      );
    });

    onSqlite().test("a second import adds nothing, and finds nothing changed", async () => {
      forgetReadFiles();
      const again = await preview();
      assert.deepEqual(again.kinds, []);
      assert.partialDeepStrictEqual(await lineOf(again, "Logs"), { status: "present", outcome: "exact" });
    });

    test("undoing it removes the rubric, the categories and the weights", async () => {
      assert.equal((await importsInto(built()).undo(first)).kept, 0);
      const { scheme, columns } = await gradebook();
      assert.deepEqual([scheme.method, scheme.categories, columns], ["points", [], []]);
    });

    onSqlite().test(
      "a gradebook that is in use keeps its totals, and an undo keeps entered grades",
      async () => {
        const { apply, undo } = importsInto(built());
        await inCourse("grades.addGradeColumn", { title: "Participation", pointsMax: 10 });
        const later = await apply(await preview());
        assert.match(String((await lineOf(later, "Logs"))?.notes), /once you turn on weights/);
        const { scheme, columns } = await gradebook();
        assert.equal(scheme.method, "points");

        const cell = { columnId: columns[0]?.columnId ?? "", studentId: built().people.student.id };
        await inCourse("grades.setGradeCells", {
          cells: [{ ...cell, points: 15, excused: false, version: 1 }],
          reason: "On paper",
        });
        await undo(later);
        assert.equal((await lineOf(later, "Tide log"))?.reason, "It has grades in the gradebook.");
        assert.deepEqual(
          (await gradebook()).scheme.categories.map(({ title }) => title),
          ["Logs"],
        );
      },
    );
  },
);
