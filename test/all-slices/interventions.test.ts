/** An instructor's decisions and interventions, with real assignments, grades, materials and notifications. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import { buildSubmission } from "#slices/assignments/fixtures.ts";
import type { Assignment } from "#slices/assignments/schema.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import type { Example } from "#slices/predictions/api.ts";
import type { Decision } from "#slices/progress/dashboard/schema.ts";
import { helpModel } from "#slices/progress/help/trainable.ts";
import type { OutcomeMeasure } from "#slices/progress/interventions/schema.ts";
import type { StudentProgress } from "#slices/progress/schema.ts";

const others = slices.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("interventions", others, (built) => {
  const must = <Output = Record<string, string>>(who: Persona, name: string, input: JsonObject) =>
    built().test.must<Output>(built().people[who].token, name, input);
  async function refusal(who: Persona, name: string, input: JsonObject) {
    const result = await built().test.call(built().people[who].token, name, input);
    return "failure" in result ? result.failure.code : "done";
  }
  async function decisions() {
    const { courseId } = built().course;
    const { items } = await must<{ items: Decision[] }>("assistant", "progress.listDecisions", { courseId });
    return items.map(({ topic, subject, students }) => [
      topic,
      subject?.title,
      ...students.map(({ name }) => name),
    ]);
  }
  let lab: Assignment;
  let interventionId = "";

  test("decisions name who lacks work and who hasn't opened a module, but not anonymous work", async () => {
    const { test: kernel, course, people } = built();
    const { courseId } = course;
    assert.deepEqual(await decisions(), []);
    const work = {
      courseId,
      pointsMax: 10,
      published: true,
      dueAt: kernel.clock.now() + dayMs,
    };
    lab = await must<Assignment>("instructor", "assignments.createAssignment", {
      ...work,
      title: "Lab",
    });
    await must("instructor", "assignments.createAssignment", { ...work, title: "Essay", isAnonymous: true });
    const { moduleId = "" } = await must("instructor", "courses.createModule", {
      courseId,
      title: "Week 1",
      published: true,
    });
    const page = { courseId, moduleId, title: "Shadows", text: "They move.", published: true };
    const { materialId = "" } = await must("instructor", "materials.createPage", page);
    await must("student", "materials.recordReading", { materialId, finished: true });
    await buildSubmission(built(), lab, { as: "student" });
    kernel.clock.advance(2 * dayMs);
    const { name } = people.classmate;
    assert.deepEqual(await decisions(), [
      ["missing_work", "Lab", name],
      ["unopened_module", "Week 1", name],
    ]);
  });

  test("bad input is refused and records nothing", async () => {
    const { course, people } = built();
    const talk = { courseId: course.courseId, action: "conversation", studentIds: [people.student.id] };
    for (const input of [
      { studentIds: [] },
      { studentIds: [people.former.id] },
      { action: "message", title: "Hello" },
      { action: "practice", topic: "weak_skill", subjectId: "unknown", studentIds: [] },
      { topic: "unopened_module", subjectId: lab.assignmentId },
    ])
      assert.equal(
        await refusal("instructor", "progress.recordIntervention", { ...talk, ...input }),
        "invalid_input",
      );
    assert.deepEqual(
      (await must("instructor", "progress.listInterventions", { courseId: course.courseId })).items,
      [],
    );
  });

  test("only its recipient gets a message, without a label, and it settles its decision", async () => {
    const { test: kernel, course, people } = built();
    ({ interventionId = "" } = await must("instructor", "progress.recordIntervention", {
      courseId: course.courseId,
      action: "message",
      topic: "missing_work",
      subjectId: lab.assignmentId,
      studentIds: [people.classmate.id, people.classmate.id],
      title: "About the lab",
      body: "Can I help?",
    }));
    await kernel.kernel.settle();
    const isNotified = async (who: Persona) =>
      JSON.stringify(await must(who, "notifications.listNotifications", {})).includes("About the lab");
    assert.deepEqual([await isNotified("classmate"), await isNotified("student")], [true, false]);
    const message = await must("classmate", "progress.getMessage", { interventionId });
    assert.deepEqual(Object.keys(message), ["title", "body", "from", "at"]);
    assert.equal(await refusal("student", "progress.getMessage", { interventionId }), "not_found");
    assert.equal(
      await refusal("classmate", "progress.getInterventionOutcome", { interventionId }),
      "not_found",
    );
    assert.deepEqual(await decisions(), [["unopened_module", "Week 1", people.classmate.name]]);
  });

  test("a student who turns personalization off gets no forecast, in the list or in an outcome", async () => {
    const { course, people } = built();
    async function forecasts() {
      const { items } = await must<{ items: StudentProgress[] }>(
        "instructor",
        "progress.listStudentProgress",
        {
          courseId: course.courseId,
        },
      );
      const { measures } = await must<{ measures: OutcomeMeasure[] }>(
        "instructor",
        "progress.getInterventionOutcome",
        { interventionId },
      );
      const row = items.find(({ student }) => student.personId === people.classmate.id);
      return [row?.band !== "unknown", measures.some(({ measure }) => measure === "needs_help")];
    }
    // A forecast needs three activities.
    for (const title of ["Oral 1", "Oral 2"]) {
      const { courseId } = course;
      const column = { courseId, title, pointsMax: 10 };
      const { columnId = "" } = await must("instructor", "grades.addGradeColumn", column);
      const cells = [{ columnId, studentId: people.classmate.id, version: 1, points: 8, excused: false }];
      await must("instructor", "grades.setGradeCells", { courseId, cells });
    }
    await must("classmate", "consent.setChoice", { purpose: "personalization", isGiven: false });
    assert.deepEqual(await forecasts(), [false, false]);
    await must("classmate", "consent.setChoice", { purpose: "personalization", isGiven: true });
    assert.deepEqual(await forecasts(), [true, true]);
  });

  test("the outcome counts what happened within 14 days, and is final then", async () => {
    const { clock } = built().test;
    async function outcome() {
      const { isFinal, measures } = await must<{ isFinal: boolean; measures: OutcomeMeasure[] }>(
        "instructor",
        "progress.getInterventionOutcome",
        { interventionId },
      );
      return [
        isFinal,
        ...measures
          .slice(0, 3)
          .map(({ measure, students }) => `${measure} ${students.before} ${students.after}`),
      ];
    }
    clock.advance(dayMs);
    assert.deepEqual(await outcome(), [false, "submitted 0 0", "caught_up 0 0", "active 0 0"]);
    await buildSubmission(built(), lab, { as: "classmate" });
    clock.advance(20 * dayMs);
    assert.deepEqual(await outcome(), [true, "submitted 0 1", "caught_up 0 1", "active 0 1"]);
    await must("instructor", "progress.removeIntervention", { interventionId });
    assert.equal(await refusal("classmate", "progress.getMessage", { interventionId }), "not_found");
  });

  test("a course gives examples for training once it's over, without later grades as inputs", async () => {
    const { test: kernel, course, people } = built();
    const { courseId } = course;
    const read = async <Result>(work: Parameters<typeof kernel.kernel.store.read<Result>>[0]) =>
      (await kernel.kernel.store.read(work)).value;
    const examples = async (): Promise<Example[]> =>
      (await Array.fromAsync(helpModel.examples({ asOf: kernel.clock.now(), slices, read }))).flat();
    kernel.clock.advance(20 * dayMs);
    const { columnId = "" } = await must("instructor", "grades.addGradeColumn", {
      courseId,
      title: "Exam",
      pointsMax: 100,
    });
    const cell = { columnId, excused: false, version: 1 };
    await must("instructor", "grades.setGradeCells", {
      courseId,
      cells: [
        { ...cell, studentId: people.student.id, points: 90 },
        { ...cell, studentId: people.classmate.id, points: 10 },
      ],
    });
    assert.deepEqual(await examples(), []);
    await must("instructor", "courses.archiveCourse", { courseId });
    const belowClass = helpModel.featureNames.indexOf("belowClass");
    assert.deepEqual(
      new Map(
        (await examples()).map(({ personId, outcome, features }) => [
          personId,
          [outcome, features[belowClass]],
        ]),
      ),
      new Map([
        [people.student.id, [0, 0]],
        [people.classmate.id, [1, 0]],
      ]),
    );
  });
});
