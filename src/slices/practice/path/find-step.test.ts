/** Which course the step on the school's home page comes from. */
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { DefaultQueryExecutor } from "kysely";
import { present } from "#base/assert.ts";
import { dayMs } from "#base/time-units.ts";
import type { BuiltCourse } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildPracticeCourse, practiceSlices } from "../testing.ts";

/** The student also takes a fourth course, which is empty. */
async function threeCourses(school: BuiltCourse) {
  async function addCourse(title: string) {
    const course = await buildPracticeCourse(school);
    const materialId = await course.addPage(title);
    return { ...course, skillId: await course.addSkill(title, 2, [materialId]) };
  }
  const courses = [await addCourse("Orbits"), await addCourse("Tides"), await addCourse("Comets")] as const;
  const [{ call, clock }] = courses;
  const nextStep = async () => present((await call("practice.getNextStep", {})).step, "a step");
  async function stepsOfFourDays() {
    const steps = [];
    for (let day = 0; day < 4; day++) {
      await clock.advance(dayMs);
      steps.push(await nextStep());
    }
    return steps;
  }
  return { courses, call, clock, nextStep, stepsOfFourDays };
}

eachCourse(
  "the next step in several courses",
  practiceSlices,
  (school) => {
    let taken: Awaited<ReturnType<typeof threeCourses>>;
    before(async () => {
      taken = await threeCourses(school());
    });

    test("only the course that gives the step is planned", async (t) => {
      const { courses, nextStep } = taken;
      const { mock } = t.mock.method(DefaultQueryExecutor.prototype, "executeQuery");
      const { courseId } = await nextStep();
      const planned = mock.calls
        .filter(({ arguments: [{ sql }] }) => sql.includes('from "skills"'))
        .flatMap(({ arguments: [{ parameters }] }) => parameters);
      assert.deepEqual(
        courses.map((course) => course.courseId).filter((id) => planned.includes(id)),
        [courseId],
      );
    });

    test("each course has its day, even if the student ignores them all and one has a pin that leads nowhere", async () => {
      const { courses, call, stepsOfFourDays } = taken;
      await courses[0].setRule("skill", await courses[0].addSkill("Without questions", 0), "pinned");
      for (const isOn of [false, true]) {
        await call("consent.setChoice", { purpose: "personalization", isGiven: isOn });
        assert.equal(new Set((await stepsOfFourDays()).map(({ courseId }) => courseId)).size, 3);
      }
    });

    test("practicing or “Not now” passes the turn to another course", async () => {
      const { courses, call, clock, nextStep } = taken;
      await clock.advance(dayMs);
      const { courseId, stepId, reason } = await nextStep();
      await call("practice.recordSuggestion", { courseId, stepId, reason, outcome: "postponed" });
      const second = await nextStep();
      await clock.advance(1);
      const practiced = courses.find((course) => course.courseId === second.courseId);
      await (await present(practiced, "its course").startRound()).answer("right");
      assert.equal(new Set([courseId, second.courseId, (await nextStep()).courseId]).size, 3);
    });

    test("a plan for an exam comes first on any day, and a pinned skill before that", async () => {
      const { courses, call, clock, stepsOfFourDays } = taken;
      const [, withExam, withPin] = courses;
      const reasons = async () => new Set((await stepsOfFourDays()).map(({ reason }) => reason));
      const exam = { examAt: clock.now() + 20 * dayMs, moduleIds: [""] };
      await call("practice.setExam", { courseId: withExam.courseId, exam });
      assert.deepEqual(await reasons(), new Set(["planned"]));
      await withPin.setRule("skill", withPin.skillId, "pinned");
      assert.deepEqual(await reasons(), new Set(["pinned"]));
    });
  },
  { isLong: true },
);
