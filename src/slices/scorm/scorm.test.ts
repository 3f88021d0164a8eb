/** What packages report, what that is worth, and what their manifests mean. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { tablesOf } from "#engines/store/port.ts";
import { mergeInSlice } from "#kernel/testing/merge-in-slice.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { gradesSlice } from "#slices/grades/slice.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { observersSlice } from "#slices/observers/slice.ts";
import { gradeShare, progressOf } from "./attempts/progress.ts";
import { addSamplePackage, sampleManifest, samplePart, valuesOf } from "./fixtures.ts";
import { readManifest } from "./package/read-manifest.ts";
import type { ScormPackage } from "./schema.ts";
import { scormSlice } from "./slice.ts";
import type { ScormTables } from "./tables.ts";

test("both versions report a status and a score, each in its own way", () => {
  const progress = (values: Record<string, string>, passingScore: number | null = null) =>
    Object.values(progressOf({ ...samplePart, passingScore }, valuesOf(values)));
  assert.deepEqual(progress({ "core.lesson_status": "passed", "core.score.raw": "80" }), ["passed", 8_000]);
  assert.deepEqual(progress({ "core.score.raw": "15", "core.score.min": "10", "core.score.max": "30" }), [
    "completed",
    2_500,
  ]);
  assert.deepEqual(
    progress({ completion_status: "completed", success_status: "failed", "score.scaled": "-0.5" }),
    ["failed", 0],
  );
  assert.deepEqual(progress({ completion_status: "completed", success_status: "unknown", "score.raw": "" }), [
    "completed",
    null,
  ]);
  assert.deepEqual(progress({ "core.lesson_status": "completed", "core.score.raw": "70" }, 0.8), [
    "failed",
    7_000,
  ]);
  assert.deepEqual(progress({ "core.score.raw": "1e9" }), ["completed", 10_000]);
});

test("a grade needs all parts, and parts without a score don't dilute it", () => {
  const read = { status: "completed", score: null } as const;
  assert.equal(gradeShare([read, { status: "in_progress", score: 0 }]), null);
  assert.equal(gradeShare([read, { status: "failed", score: 4_000 }]), 0.4);
  assert.equal(gradeShare([read, read]), 1);
});

test("a part can't start outside its package", () => {
  const startingAt = (href: string) => () =>
    readManifest(sampleManifest("Tides").replace("index.html", href), () => true).parts[0]?.address;
  assert.equal(startingAt("a/../b c.html?x=1")(), "b%20c.html?x=1");
  for (const href of [
    "../../api/v1",
    "%2e%2e/x",
    "/sign-in",
    "https://other.example/",
    "//other.example/root/",
    "javascript:alert(1)",
  ])
    assert.throws(startingAt(href), /is left out/, href);
});

eachCourse("SCORM packages", [observersSlice, materialsSlice, gradesSlice, scormSlice], (built) => {
  test("students resume where they were, their best score counts, and their work keeps the package", async () => {
    const { test: school, people, course } = built();
    const packageId = await addSamplePackage(school.kernel, {
      courseId: course.courseId,
      title: "Tides",
      isPublished: true,
      number: 1,
    });
    const as = <Output>(who: "student" | "instructor", name: string, input: JsonObject = {}) =>
      school.must<Output>(people[who].token, `scorm.${name}`, { packageId, ...input });
    const save = (values: Record<string, string>) =>
      as("student", "saveScormAttempt", { part: 0, values: valuesOf(values) });

    await save({ suspend_data: "page 3" });
    assert.partialDeepStrictEqual(await as("student", "getScormAttempt", { part: 0 }), {
      values: [{ value: "page 3" }],
    });
    assert.deepEqual((await as<{ values: [] }>("instructor", "getScormAttempt", { part: 0 })).values, []);
    assert.equal((await as<ScormPackage>("student", "getScormPackage")).points, null);

    await save({ "core.lesson_status": "passed", "core.score.raw": "85" });
    const finishedAt = school.clock.now();
    school.clock.advance(60_000);
    await save({ "core.lesson_status": "failed", "core.score.raw": "20" });
    const attempt = await school.kernel.store.read((database) =>
      tablesOf<ScormTables>(database).selectFrom("scorm_attempts").select("finished_at").executeTakeFirst(),
    );
    assert.equal(attempt.value?.finished_at, finishedAt, "a later visit doesn't move the date of the grade");
    assert.partialDeepStrictEqual(await as("student", "getScormPackage"), {
      points: 8.5,
      parts: [{ status: "passed", percent: 85 }],
    });
    const gradebook = await school.must(people.instructor.token, "grades.listGradebookRows", {
      courseId: course.courseId,
    });
    assert.match(JSON.stringify(gradebook), /"points":8\.5/);

    await as("instructor", "updateScormPackage", { version: 1, published: false });
    await assert.rejects(as("student", "openScormPackage"), /doesn't exist/);
    const own = await school.must(people.student.token, "grades.getStudentGrades", {
      courseId: course.courseId,
    });
    assert.match(JSON.stringify(own), /"points":8\.5/, "hiding a package changes no total");
  });

  // Last, because the tests share their course.
  test("when two accounts are merged, the best score of both counts", async () => {
    const { test: school, people, course } = built();
    const sample = { courseId: course.courseId, title: "Waves", isPublished: true, number: 2 };
    const packageId = await addSamplePackage(school.kernel, sample);
    const save = (who: "student" | "classmate", values: Record<string, string>) =>
      school.must(people[who].token, "scorm.saveScormAttempt", { packageId, values: valuesOf(values) });
    await save("classmate", { "core.lesson_status": "passed", "core.score.raw": "90" });
    await save("student", { suspend_data: "page 1" });
    await mergeInSlice(school, scormSlice, { from: people.classmate.id, into: people.student.id });
    const kept = await school.must<ScormPackage>(people.student.token, "scorm.getScormPackage", {
      packageId,
    });
    assert.equal(kept.points, 9);
  });
});

eachCourse("late SCORM packages", [observersSlice, materialsSlice, gradesSlice, scormSlice], (built) => {
  test("a score that is improved after the due date gets the late deduction, and the best counts", async () => {
    const { test: school, people, course } = built();
    const place = { courseId: course.courseId, title: "Currents", isPublished: true, number: 2 };
    const packageId = await addSamplePackage(school.kernel, place);
    const late = { dueAt: school.clock.now() + 1_000, latePolicy: "fixed", latePercent: 50 };
    await school.must(people.instructor.token, "activities.updateActivity", {
      activityId: packageId,
      ...late,
    });
    async function shareAfter(score: number) {
      const values = valuesOf({ "core.score.raw": String(score) });
      await school.must(people.classmate.token, "scorm.saveScormAttempt", { packageId, part: 0, values });
      const { mine, pointsMax } = await school.must<{ mine: { points: number }; pointsMax: number }>(
        people.classmate.token,
        "activities.getActivity",
        { activityId: packageId },
      );
      return mine.points / pointsMax;
    }
    assert.equal(await shareAfter(40), 0.4);
    await school.clock.advance(2_000);
    assert.deepEqual([await shareAfter(60), await shareAfter(100)], [0.4, 0.5]);
  });
});
