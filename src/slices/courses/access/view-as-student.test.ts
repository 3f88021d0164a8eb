/** Viewing your course as one of its students: what is visible, and that it ends when you lose the right to it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { readOnlyView } from "#kernel/access/view.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "../../identity/api.ts";
import { buildSchool } from "../../identity/fixtures.ts";
import { identitySlice } from "../../identity/slice.ts";
import { coursesTaughtBy } from "../api.ts";
import { coursesSlice } from "../slice.ts";

eachEngine("looking at a course as its student", (engine) => {
  test("only that course is shown, reading only, and only while one teaches it", async (t) => {
    const slices = [identitySlice({ coursesTaughtBy }), coursesSlice];
    const store = await engine.open(t, { migrations: migrationsOf(slices) });
    const kernel = await openTestKernel({ slices, store, authenticator: createAuthenticator });
    t.after(() => kernel.close());
    const { admin, instructor, otherInstructor, student, otherStudent } = await buildSchool(kernel);
    const make = async (code: string) => {
      const input = { code, term: "Autumn 2026", title: code, summary: "" };
      return (await kernel.must<{ courseId: string }>(instructor.token, "courses.createCourse", input))
        .courseId;
    };
    const [courseId, otherId] = [await make("SKY-1"), await make("SKY-2")];
    const enroll = (id: string, email: string, role: string) =>
      kernel.must<{ enrollmentId: string }>(instructor.token, "courses.enrollPerson", {
        courseId: id,
        email,
        role,
      });
    await enroll(courseId, student.email, "student");
    await enroll(otherId, student.email, "student");
    await enroll(courseId, otherInstructor.email, "instructor");
    const view = (token: string, personId: string) =>
      kernel.call(token, "courses.viewAsStudent", { courseId, personId });

    assert.equal(codeOf(await view(student.token, student.id)), "forbidden");
    assert.equal(codeOf(await view(admin.token, student.id)), "forbidden", "an admin has a way of their own");
    assert.equal(codeOf(await view(instructor.token, otherStudent.id)), "not_found", "no student of it");
    assert.equal(codeOf(await view(instructor.token, otherInstructor.id)), "not_found", "no student either");

    assert.equal(codeOf(await view(otherInstructor.token, student.id)), "done");
    const as = (operation: string, input: object) =>
      kernel.call(otherInstructor.token, operation, { ...input });
    assert.equal(codeOf(await as("courses.getCourse", { courseId })), "done");
    assert.notEqual(codeOf(await as("courses.getCourse", { courseId: otherId })), "done");
    assert.equal(codeOf(await as("courses.publishCourse", { courseId })), readOnlyView);
    const listed = await kernel.must<{ items: { courseId: string }[] }>(
      otherInstructor.token,
      "courses.listCourses",
      {},
    );
    assert.deepEqual(
      listed.items.map((course) => course.courseId),
      [courseId],
    );

    // People who no longer teach the course see nothing of it, neither as the student nor as themselves.
    const people = await kernel.must<{ items: { enrollmentId: string; personId: string }[] }>(
      instructor.token,
      "courses.listEnrollments",
      { courseId },
    );
    const enrollmentId =
      people.items.find(({ personId }) => personId === otherInstructor.id)?.enrollmentId ?? "";
    await kernel.must(instructor.token, "courses.endEnrollment", { enrollmentId });
    assert.notEqual(codeOf(await as("courses.getCourse", { courseId })), "done");
    assert.equal(codeOf(await as("identity.endView", {})), "done");
    assert.equal(codeOf(await as("courses.getCourse", { courseId })), "not_found");
  });
});
