/** Progress takes its grades from the gradebook. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { consentSlice } from "#slices/consent/slice.ts";
import { eachCourse } from "../courses/testing.ts";
import { gradesSlice } from "../grades/slice.ts";
import { observersSlice } from "../observers/slice.ts";
import { predictionsSlice } from "../predictions/slice.ts";
import type { StudentProgress } from "./schema.ts";
import { progressSlice } from "./slice.ts";

eachCourse(
  "low grades",
  [consentSlice, observersSlice, gradesSlice, predictionsSlice, progressSlice],
  (built) => {
    test("a student with 0% comes first even without a forecast, and then one whose grades are falling", async () => {
      const { test: kernel, people, course } = built();
      const must = <Output>(name: string, input: JsonObject) =>
        kernel.must<Output>(people.instructor.token, name, { courseId: course.courseId, ...input });
      const list = async () =>
        (await must<{ items: StudentProgress[] }>("progress.listStudentProgress", {})).items;
      for (const points of [10, 7, 5]) {
        kernel.clock.advance(1_000);
        const { columnId } = await must<{ columnId: string }>("grades.addGradeColumn", {
          title: `Test ${points}`,
          pointsMax: 10,
        });
        await must("grades.setGradeCells", {
          cells: [
            { columnId, studentId: people.student.id, points: 0, excused: false, version: 1 },
            { columnId, studentId: people.classmate.id, points, excused: false, version: 1 },
          ],
        });
        const [first] = await list();
        assert.equal(first?.band, points === 10 ? "unknown" : "high", "one grade names no one, but two do");
      }
      assert.deepEqual(
        (await list()).map(({ reasons }) => reasons),
        [[{ kind: "low_grade", count: 0, of: 50 }], [{ kind: "falling_grades", count: 60, of: 100 }]],
      );
    });
  },
);
