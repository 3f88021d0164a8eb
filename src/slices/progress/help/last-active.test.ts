/** Students who study without submitting anything must not be reported as inactive. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildClass } from "#slices/live-classes/fixtures.ts";
import { buildProblem } from "#slices/problems/fixtures.ts";
import { addSamplePackage } from "#slices/scorm/fixtures.ts";

const used = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("being active", used, (built) => {
  const call = <Output>(as: Persona, name: string, input: JsonObject) =>
    built().test.must<Output>(built().people[as].token, name, input);

  /** Checks that the student was last active when `act` ran, and that their classmate never was. */
  async function assertCounts(act: (courseId: string) => Promise<unknown>): Promise<void> {
    const { test: school, people, course } = built();
    const { courseId } = course;
    school.clock.advance(1_000);
    await act(courseId);
    const name = "progress.listStudentProgress";
    const { items } = await call<OutputOf<typeof name>>("instructor", name, { courseId });
    assert.deepEqual(
      [people.student, people.classmate].map(
        ({ id }) => items.find(({ student }) => student.personId === id)?.lastActiveAt,
      ),
      [school.clock.now(), null],
    );
  }

  test("solving a problem counts", () =>
    assertCounts(async (courseId) => {
      const { problemId, partId } = await buildProblem(built().test, courseId, built().people.instructor.id);
      await call("student", "problems.answerPart", { courseId, problemId, partId, answer: "8" });
    }));

  test("working on an interactive lesson counts before it's finished", () =>
    assertCounts(async (courseId) => {
      const sample = { courseId, title: "Lab safety", isPublished: true, number: 1 };
      const packageId = await addSamplePackage(built().test.kernel, sample);
      const values = [{ name: "cmi.suspend_data", value: "page 2" }];
      await call("student", "scorm.saveScormAttempt", { packageId, part: 0, values });
    }));

  test("replying in the forum counts", () =>
    assertCounts(async (courseId) => {
      const discussion = { courseId, title: "Tides", body: "Why two a day?" };
      const { threadId } = await call<{ threadId: string }>(
        "instructor",
        "forum.startDiscussion",
        discussion,
      );
      await call("student", "forum.replyToThread", { threadId, body: "The Moon." });
    }));

  test("attending a class counts, and being marked absent doesn't", () =>
    assertCounts(async () => {
      const { student, classmate } = built().people;
      const classId = await buildClass(built(), { isInRoom: true });
      await call("instructor", "live-classes.startCheckIn", { classId });
      for (const [{ id }, status] of [
        [student, "present"],
        [classmate, "absent"],
      ] as const)
        await call("instructor", "live-classes.markAttendance", { classId, personIds: [id], status });
    }));
});
