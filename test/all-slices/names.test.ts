/** Names and student IDs, from a registrar's roster through the app and back to the registrar. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { OperationName, OutputOf } from "#app/client-types.ts";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { codeOf } from "#kernel/testing.ts";
import type { Persona } from "#slices/courses/fixtures.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildClass } from "#slices/live-classes/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

const others = slices.filter(({ name }) => !["identity", "courses"].includes(name));

eachCourse("names and student IDs", others, (built) => {
  const call = <Name extends OperationName>(name: Name, input: JsonObject, as: Persona = "admin") =>
    built().test.must<OutputOf<Name>>(built().people[as].token, name, input);
  const inCourse = (input: JsonObject = {}) => ({ courseId: built().course.courseId, ...input });
  const upload = (text: string, as: Persona = "admin") =>
    built().test.upload(`person:${built().people[as].id}`, "file.csv", Buffer.from(text));
  const settle = () => built().test.kernel.settle();
  const student = () => call("identity.getPerson", { personId: built().people.student.id });
  const exported = async () => (await call("grades.exportGradebook", inCourse())).text;
  const goBy = async (preferredName: string | null) =>
    codeOf(
      await built().test.call(built().people.student.token, "identity.setPreferredName", { preferredName }),
    );

  async function importRoster(lines: string, as: Persona) {
    const uploadId = await upload(`Student,SIS User ID,Email\n${lines}`, as);
    const { importId } = await call("courses.uploadRoster", inCourse({ uploadId }), as);
    await settle();
    await call("courses.applyRoster", { importId, inviteUnknown: as === "admin" }, as);
    await settle();
  }
  async function importStudent(cells: string) {
    const uploadId = await upload(
      `First name,Last name,Student ID,Email\n${cells},${built().people.student.email}`,
    );
    const { id: importId } = await call("identity.uploadPeopleImport", { uploadId });
    await settle();
    await call("identity.applyPeopleImport", { importId });
    await settle();
  }

  test("a roster's names are shown first name first, sorted by last name, and exported as they came", async () => {
    await importRoster(
      '"Ruiz, Abel",0042,r@new.example\n"Bello, Zara",0041,b@new.example\nMoe,,m@new.example',
      "admin",
    );
    const { items } = await call(
      "courses.listEnrollments",
      inCourse({ order: "name", search: "new.example" }),
    );
    assert.deepEqual(
      items.map(({ name }) => name),
      ["Zara Bello", "Moe", "Abel Ruiz"],
    );
    assert.match(await exported(), /^0041,"Bello, Zara",b@new.example,.*^,Moe,m@new.example,/ms);
  });

  test("only an admin's roster gives an account its student ID", async () => {
    const line = `Anyone,77,${built().people.student.email}`;
    await importRoster(line, "instructor");
    assert.equal((await student()).studentNumber, null);
    await importRoster(line, "admin");
    assert.equal((await student()).studentNumber, "77");
  });

  test("a preferred name outlasts imports, and classmates can't find the official one", async () => {
    assert.equal(await goBy("Ash Quill"), "done");
    await importStudent("Xenia,Quill,78");
    assert.equal((await student()).name, "Ash Quill");
    assert.match(await exported(), /^78,"Quill, Xenia",/m);
    const find = async (search: string) =>
      (await call("chat.findChatPeople", inCourse({ search }), "instructor")).people.length;
    assert.deepEqual([await find("ash q"), await find("xenia")], [1, 0]);
    assert.equal(await goBy(null), "done");
    assert.equal((await student()).name, "Xenia Quill");
  });

  test("staff see both names in the monitor, the roll call and the grader", async () => {
    await importStudent("Robert,Nguyen,78");
    await goBy("Bobby");
    const { itemId } = await buildItem(built(), {
      type: "short_text",
      text: "Red?",
      answers: [{ text: "Mars" }],
    });
    const quizId = await buildQuiz(built(), [{ itemId }]);
    const attemptId = await buildAttempt(built(), quizId);
    const classId = await buildClass(built(), { isInRoom: true });
    const { assignmentId } = await call(
      "assignments.createAssignment",
      inCourse({ title: "Essay", pointsMax: 10, published: true }),
    );
    for (const [name, input] of [
      ["quizzes.monitorExam", { quizId }],
      ["quizzes.reviewAttempt", { attemptId }],
      ["live-classes.listAttendance", { classId }],
      ["assignments.listSubmissions", { assignmentId }],
      ["grades.listGradebookRows", inCourse()],
    ] as const)
      assert.match(JSON.stringify(await call(name, input, "instructor")), /"Bobby \(Robert Nguyen\)"/, name);
    assert.equal((await call("quizzes.reviewAttempt", { attemptId }, "student")).studentName, "Bobby");
  });

  test("IDs and sections survive the list that an instructor sends to an admin", async () => {
    const file = 'Student Name,Student ID,Email,Section\n"Oz, Ada",0071,oz@late.example,Lab 1';
    const uploadId = await upload(file, "instructor");
    const first = await call("courses.uploadRoster", inCourse({ uploadId }), "instructor");
    await settle();
    const { csv } = await call(
      "courses.getRosterReport",
      { importId: first.importId, outcome: "unknown" },
      "instructor",
    );
    const { importId } = await call("courses.uploadRoster", inCourse({ uploadId: await upload(csv) }));
    await settle();
    await call("courses.applyRoster", { importId, inviteUnknown: true });
    await settle();
    assert.match(await exported(), /^0071,"Oz, Ada",oz@late.example,.*Lab 1/m);
  });

  test("a name can't be used to insult, to pass for another person, or to get around a mute", async () => {
    const {
      instructor,
      assistant,
      classmate,
      student: { id: personId },
    } = built().people;
    for (const name of [
      `Dr. ${instructor.name}`,
      instructor.name.replace("a", "\u0430"),
      `${assistant.name}.`,
      classmate.name,
      "Shithead",
      "...",
    ])
      assert.equal(await goBy(name), "invalid_input", name);
    await call("chat.muteStudent", inCourse({ personId, isMuted: true }));
    assert.equal(await goBy("Read This"), "muted");
  });
});
