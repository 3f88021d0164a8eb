/** Checking in with a code, marking by hand, and the grade that follows. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { connectMember } from "#kernel/rooms/testing/members.ts";
import { standingIn } from "#slices/activities/testing.ts";
import { chatSlice } from "#slices/chat/slice.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { gradesSlice } from "#slices/grades/slice.ts";
import { materialsSlice } from "#slices/materials/slice.ts";
import { moderationSlice } from "#slices/moderation/slice.ts";
import { buildClass } from "../fixtures.ts";
import { classDurationMsMax } from "../schema.ts";
import { liveClassesSlice } from "../slice.ts";
import { codeMs } from "./codes.ts";
import { attendanceIn } from "./column.ts";

const slices = [materialsSlice, gradesSlice, moderationSlice, chatSlice, liveClassesSlice];

eachCourse("roll call", slices, (built) => {
  const call = <Output = JsonObject>(name: string, input: JsonObject, as: Persona = "instructor") =>
    built().test.must<Output>(built().people[as].token, name, input);
  const inCourse = (input: JsonObject = {}) => ({ courseId: built().course.courseId, ...input });

  async function meet(settings: JsonObject = {}) {
    const { test: school, people } = built();
    const classId = await buildClass(built(), { isInRoom: true, ...settings });
    return {
      classId,
      async showCode(isNetworkOnly = false) {
        await call("live-classes.startCheckIn", { classId, isNetworkOnly });
        return (await call<{ code: string }>("live-classes.getCheckInCode", { classId })).code;
      },
      checkIn: (as: Persona, code: string, address = "198.51.100.1") =>
        school.must(people[as].token, "live-classes.checkIn", { classId, code }, { address }),
      mark: (who: Persona, status: string | null, onlyUnmarked = false) =>
        call("live-classes.markAttendance", { classId, personIds: [people[who].id], status, onlyUnmarked }),
      async end(as?: Persona) {
        await call("live-classes.endClass", { classId }, as);
        await school.kernel.settle();
      },
      /** The statuses of the student and the classmate. Undefined if they aren't listed. */
      async statuses(as?: Persona) {
        const { items } = await call<{ items: JsonObject[] }>("live-classes.listAttendance", { classId }, as);
        return [people.student, people.classmate].map(
          ({ id }) => items.find(({ personId }) => personId === id)?.status,
        );
      },
    };
  }

  test("one column counts classes online and in a room, and a section's lab only for that section", async () => {
    const {
      test: { kernel },
      people,
      course: { courseId },
    } = built();
    await call("live-classes.setAttendanceGrading", inCourse({ title: "Attendance", points: 6 }));
    await (await meet()).mark("classmate", "excused");
    const { cells } = await call<{ cells: JsonObject[] }>("grades.getStudentGrades", inCourse(), "classmate");
    assert.deepEqual(
      cells.map(({ points, isOwed }) => [points, isOwed]),
      [[null, undefined]],
      "an excused student owes nothing",
    );
    const online = await meet({ isInRoom: false });
    await call("live-classes.startClass", { classId: online.classId });
    (
      await connectMember(kernel, { room: "live-classes.class", id: online.classId }, people.student.token)
    ).close();
    await kernel.rooms.settle();
    await online.end();

    const lecture = await meet();
    await lecture.mark("student", "absent");
    await lecture.mark("classmate", "late");
    const listed = async (as: Persona) =>
      (await call("live-classes.listClasses", inCourse(), as)).myAttendance;
    assert.deepEqual(await listed("student"), [{ classId: lecture.classId, status: "absent" }]);
    assert.deepEqual(await listed("instructor"), []);
    const rehearsal = await meet();
    await rehearsal.showCode();
    await rehearsal.end();

    const { sectionId } = await call<{ sectionId: string }>(
      "courses.createSection",
      inCourse({ name: "Tuesday" }),
    );
    const place = (who: Persona, sectionIds: string[]) =>
      call("courses.setSectionsOfPeople", inCourse({ people: [{ personId: people[who].id, sectionIds }] }));
    await place("student", [sectionId]);
    const lab = await meet({
      assignTo: { everyoneElse: false, assignees: [{ kind: "section", id: sectionId }] },
    });
    const code = await lab.showCode();
    await lab.checkIn("student", code);
    await assert.rejects(lab.checkIn("classmate", code), /doesn't exist/);
    await assert.rejects(lab.mark("classmate", "absent"), /no such student/);
    await lab.end();
    await place("student", []);
    await place("classmate", [sectionId]);
    assert.deepEqual(await lab.statuses(), ["present", null]);

    for (const [who, hundredths] of [
      ["student", 400],
      ["classmate", 300],
    ] as const) {
      const { value: column } = await kernel.store.read((db) => attendanceIn(db, courseId));
      assert.equal((await standingIn(built(), column?.id ?? "", who)).hundredths, hundredths);
    }
    await call(
      "live-classes.setAttendanceGrading",
      inCourse({ title: "Attendance", points: 6, freeAbsences: 2 }),
    );
    const { value: column } = await kernel.store.read((db) => attendanceIn(db, courseId));
    assert.equal(
      (await standingIn(built(), column?.id ?? "", "student")).hundredths,
      600,
      "a free absence gives no extra credit",
    );

    const { enrollmentId } = await call<{ enrollmentId: string }>(
      "courses.enrollPerson",
      inCourse({ email: people.outsider.email, role: "teaching_assistant" }),
    );
    await call("courses.limitAssistant", { enrollmentId, isLimited: true });
    await place("outsider", [sectionId]);
    assert.deepEqual(await lecture.statuses("outsider"), [undefined, "late"]);
    await assert.rejects(
      call(
        "live-classes.markAttendance",
        { classId: lecture.classId, personIds: [people.student.id], status: null },
        "outsider",
      ),
      /student/,
    );
  });

  test("students who are taken out of a class lose their absence, but not their attendance", async () => {
    const { classId, mark, end, showCode, statuses } = await meet();
    await showCode();
    await mark("student", "present");
    await end();
    const { sectionId: id } = await call<{ sectionId: string }>(
      "courses.createSection",
      inCourse({ name: "Empty" }),
    );
    const { version } = await call<{ version: number }>("live-classes.getClass", { classId });
    const assignTo = { everyoneElse: false, assignees: [{ kind: "section", id }] };
    await call("live-classes.updateClass", { classId, version, assignTo });
    await built().test.kernel.settle();
    assert.deepEqual(await statuses(), ["present", undefined]);
  });

  test("a photo of the code is useless after 20 seconds, and a latecomer can use a new one", async () => {
    const { showCode, checkIn, end, statuses } = await meet();
    const photo = await showCode();
    built().test.clock.advance(codeMs);
    await checkIn("student", photo);
    built().test.clock.advance(codeMs);
    await assert.rejects(checkIn("classmate", photo), /expired/);
    await end();
    await assert.rejects(checkIn("classmate", photo), /isn't open/);
    assert.deepEqual(await statuses(), ["present", "absent"]);
    await checkIn("classmate", await showCode());
    assert.deepEqual(await statuses(), ["present", "present"]);
  });

  test("ten wrong codes lock out only that student", async () => {
    const { showCode, checkIn } = await meet();
    const code = await showCode();
    for (let guess = 0; guess < 10; guess++)
      await assert.rejects(checkIn("classmate", `00000${guess}`), /expired/);
    await assert.rejects(checkIn("classmate", code), /Too many/);
    await checkIn("student", code);
  });

  test("a fresh code doesn't work from home if the check-in is limited to the school's networks", async () => {
    const { showCode, checkIn } = await meet();
    await assert.rejects(showCode(true), /An admin/);
    await call("identity.setSchoolNetworks", { networks: ["192.0.2.0/24"] }, "admin");
    const code = await showCode(true);
    await assert.rejects(checkIn("student", code), /Wi-Fi/);
    await checkIn("student", code, "192.0.2.9");
  });

  test("a code doesn't replace a host's mark, and marking the rest doesn't replace a check-in", async () => {
    const { showCode, checkIn, mark, statuses } = await meet();
    const code = await showCode();
    await mark("classmate", "absent");
    for (const as of ["student", "classmate"] as const) await checkIn(as, code);
    await mark("student", "absent", true);
    assert.deepEqual(await statuses(), ["present", "absent"]);
    await mark("classmate", null);
    assert.deepEqual(await statuses(), ["present", null]);
  });

  test("a forgotten check-in leaves a section unmarked if none of its students came", async () => {
    const { test: school, people } = built();
    async function addSection(name: string, members: Persona[]) {
      const { sectionId } = await call<{ sectionId: string }>("courses.createSection", inCourse({ name }));
      const placed = members.map((who) => ({ personId: people[who].id, sectionIds: [sectionId] }));
      await call("courses.setSectionsOfPeople", inCourse({ people: placed }));
    }
    async function classmateAfter(endedBy: Persona | null) {
      const { showCode, checkIn, end, statuses } = await meet();
      await checkIn("student", await showCode());
      if (endedBy !== null) await end(endedBy);
      else {
        await school.clock.advance(2 * classDurationMsMax);
        await school.kernel.settle();
        // The schedule has ended the class, and left the absences to a job.
        await school.kernel.settle();
      }
      return (await statuses())[1];
    }
    await addSection("Lab 2", ["assistant", "student", "classmate"]);
    assert.equal(await classmateAfter(null), "absent");
    await addSection("Lab 1", ["assistant", "student"]);
    assert.equal(await classmateAfter(null), null);
    assert.equal(await classmateAfter("instructor"), "absent");
  });
});
