/** When a part is passed, how parts make a grade, and who can save what. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { GradeCell } from "#shared/grade-totals/schema.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { gradesSlice } from "#slices/grades/slice.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { observersSlice } from "#slices/observers/slice.ts";
import { addSamplePackage, samplePart, valuesOf } from "../fixtures.ts";
import type { Part, ScormValue } from "../schema.ts";
import { scormSlice } from "../slice.ts";
import { gradeShare, progressOf } from "./progress.ts";

const scored = (raw: string, status = "completed") =>
  valuesOf({ "core.lesson_status": status, "core.score.raw": raw });

test("exactly the passing score passes, and no one fails before they have finished", () => {
  const reports = [scored("70"), scored("69.9", "passed"), scored("10", "incomplete")];
  assert.deepEqual(
    reports.map((values) => progressOf({ ...samplePart, passingScore: 0.7 }, values).status),
    ["passed", "failed", "in_progress"],
  );
});

test("a package that reports only a score, or only a failure, is still graded", () => {
  const shareOf = (values: Record<string, string>) => gradeShare([progressOf(samplePart, valuesOf(values))]);
  assert.equal(shareOf({ "score.raw": "40" }), 0.4);
  assert.equal(shareOf({ "score.raw": "40", "score.scaled": "0.8" }), 0.8);
  assert.equal(shareOf({ success_status: "failed" }), 0);
});

test("the statuses that the standard leaves to the learning system are worked out", () => {
  const threshold = { given: valuesOf({ completion_threshold: "0.8" }) };
  const cases: [Partial<Part>, Record<string, string>, string][] = [
    [threshold, { progress_measure: "0.8", completion_status: "incomplete" }, "completed"],
    [threshold, { progress_measure: "0.7", completion_status: "completed" }, "in_progress"],
    [{ passingScore: 0 }, { "score.scaled": "-0.1", completion_status: "completed" }, "failed"],
    [{ passingScore: 0.12 }, { "core.score.raw": "11", "core.score.max": "20" }, "failed"],
    [{}, { "core.exit": "" }, "completed"],
    [{}, { "core.exit": "suspend" }, "in_progress"],
    [{ passingScore: 0.5 }, { "core.exit": "" }, "in_progress"],
    [{}, { exit: "", progress_measure: "0.1" }, "in_progress"],
    [{ setsCompletion: true }, { exit: "normal" }, "in_progress"],
  ];
  for (const [part, values, status] of cases)
    assert.equal(
      progressOf({ ...samplePart, ...part }, valuesOf(values)).status,
      status,
      JSON.stringify(values),
    );
});

eachCourse("SCORM attempts", [observersSlice, materialsSlice, gradesSlice, scormSlice], (built) => {
  let number = 0;
  /** It's worth 10 points. */
  async function publish(parts = [samplePart]) {
    const { test: school, people, course } = built();
    const { courseId } = course;
    const packageId = await addSamplePackage(school.kernel, {
      courseId,
      title: "Tides",
      isPublished: true,
      number: ++number,
      parts,
    });
    const call = <Output>(as: Persona, name: string, input: JsonObject = {}) =>
      school.must<Output>(people[as].token, `scorm.${name}`, { packageId, ...input });
    const inCourse = <Output>(name: string, input: JsonObject) =>
      school.must<Output>(people.instructor.token, name, { courseId, ...input });
    return {
      packageId,
      call,
      inCourse,
      save: (values: ScormValue[], part = 0) => call("student", "saveScormAttempt", { part, values }),
      saved: async (as: Persona, part = 0) =>
        (await call<{ values: ScormValue[] }>(as, "getScormAttempt", { part })).values,
      /** Undefined if the gradebook has no column for it. */
      async grade(of: Persona = "student") {
        const { cells } = await inCourse<{ cells: GradeCell[] }>("grades.getStudentGrades", {
          studentId: people[of].id,
        });
        return cells.find(({ columnId }) => columnId === packageId)?.points;
      },
    };
  }

  test("parts can be finished in any order, and the grade is then the average of their scores", async () => {
    const { save, saved, grade } = await publish([samplePart, { ...samplePart, isSco: false }, samplePart]);
    await save(scored("90"), 2);
    await save(scored("55"), 0);
    assert.equal(await grade(), null);
    await save([], 1);
    assert.deepEqual([await grade(), await grade("classmate")], [7.25, null]);
    assert.deepEqual([await saved("student", 2), await saved("classmate", 2)], [scored("90"), []]);
  });

  onSqlite().test("starting over keeps the grade, and a better try raises it", async () => {
    const { save, saved, grade } = await publish();
    await save(scored("60"));
    await save([]);
    assert.deepEqual([await saved("student"), await grade()], [[], 6]);
    await save(scored("80"));
    assert.equal(await grade(), 8);
  });

  const [completed, failed, startOver] = [scored(""), scored("", "failed"), []];
  const stories: Record<string, [reports: ScormValue[][], grade: number | null]> = {
    "a score of an incomplete part is no grade": [[scored("40", "incomplete")], null],
    "nor does it count later": [[scored("100", "incomplete"), scored("50")], 5],
    "completed and then failed earns nothing": [[completed, failed], 0],
    "a score can follow its status": [[completed, scored("40"), scored("87.5")], 8.75],
    "a new try doesn't lower full points for completing": [
      [completed, startOver, completed, scored("20")],
      10,
    ],
    "completing a new try doesn't turn a score into full points": [[scored("40"), startOver, completed], 4],
    "a new try makes up for a failed one": [[failed, startOver, completed], 10],
  };
  for (const [title, [reports, expected]] of Object.entries(stories))
    onSqlite().test(title, async () => {
      const { save, grade } = await publish();
      for (const values of reports) await save(values);
      assert.equal(await grade(), expected);
    });

  onSqlite().test(
    "grades follow a change of the points, and a package without points has no column",
    async () => {
      const { call, save, grade } = await publish();
      await save(scored("85"));
      await call("instructor", "updateScormPackage", { version: 1, pointsMax: 50 });
      assert.equal(await grade(), 42.5);
      await call("instructor", "updateScormPackage", { version: 2, pointsMax: 0 });
      assert.equal(await grade(), undefined);
      await call("instructor", "updateScormPackage", { version: 3, pointsMax: 10, isGraded: false });
      await call("instructor", "updateScormPackage", { version: 4, title: "Waves" });
      assert.equal(await grade(), 8.5);
    },
  );

  onSqlite().test(
    "a part can save 64,000 characters to resume from, and a refused save loses nothing",
    async () => {
      const { save, saved } = await publish();
      const long = "x".repeat(64_000);
      await save(valuesOf({ suspend_data: long }));
      await assert.rejects(
        save(Array.from({ length: 10 }, (_, at) => ({ name: `adl.data.${at}.store`, value: long }))),
        /more than SCORM allows/,
      );
      await assert.rejects(save([], 1), /doesn't have this part/);
      assert.deepEqual(await saved("student"), valuesOf({ suspend_data: long }));
    },
  );

  test("a package in a hidden module doesn't exist for students, or in the gradebook", async () => {
    const { packageId, call, inCourse, save, grade } = await publish();
    // Saving it is how the materials learn of it.
    await call("instructor", "updateScormPackage", { version: 1 });
    await built().test.kernel.settle();
    const { moduleId } = await inCourse<{ moduleId: string }>("courses.createModule", {
      title: "Later",
      published: false,
    });
    await inCourse("materials.placeAssignment", { assignmentId: packageId, moduleId });
    for (const name of ["getScormPackage", "getScormAttempt", "openScormPackage"]) {
      await assert.rejects(call("student", name), /doesn't exist/);
      await call("assistant", name);
    }
    await assert.rejects(save(scored("100")), /doesn't exist/);
    assert.equal(await grade(), undefined);
  });
});
