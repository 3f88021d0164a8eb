/** An instructor's link for a forgotten password opens nothing outside their own courses, and no private data. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { eachEngine, onSqlite } from "#engines/store/testing/each-engine.ts";
import { chosen, openSchool, password, type School } from "./school.ts";

type Student = Awaited<ReturnType<School["join"]>>;

/** Each gives the account something that is beyond the instructor. */
const gains: Readonly<Record<string, (school: School, student: Student) => Promise<unknown>>> = {
  "a confirmed address": async (school, { token }) =>
    school.must(token, "identity.confirmEmail", {
      confirmationToken: await school.linkTo("mia@home.example"),
    }),
  "single sign-on": ({ inStore }, { personId }) =>
    inStore((db) =>
      db
        .insertInto("external_identities")
        .values({
          id: personId,
          person_id: personId,
          protocol: "oidc",
          issuer: "idp",
          subject: "s",
          label: "Campus",
          linked_at: 0,
        })
        .execute(),
    ),
  "an authenticator app": async ({ must, inStore }, { token }) => {
    await must(token, "identity.beginTotp", { currentPassword: password });
    await inStore((db) => db.updateTable("totp_enrollments").set({ confirmed_at: 1 }).execute());
  },
  "signing up turned off at its school": ({ must, admin }) =>
    must(admin.token, "identity.setSignUp", { isOn: false }),
  "a role in the school": ({ must, admin }, { personId }) =>
    must(admin.token, "identity.updatePerson", { personId, version: 1, roles: ["student", "instructor"] }),
  "a role in the course": ({ must, teacher, courseId }, { username }) =>
    must(teacher, "courses.enrollPerson", { courseId, email: username, role: "teaching_assistant" }),
  "a student to observe": ({ must, admin, student }, { personId }) =>
    must(admin.token, "observers.linkObserver", { observerId: personId, studentId: student.id }),
  "a child to decide for, even without observing them": async (
    { must, admin, student },
    { personId, token },
  ) => {
    const minor = { personId: student.id, adultOn: "2099-01-01", guardianIds: [personId] };
    await must(admin.token, "consent.setGuardians", minor);
    const { items } = await must<{ items: { linkId: string }[] }>(token, "observers.listObserved", {});
    await must(token, "observers.endLink", { linkId: items[0]?.linkId ?? "" });
  },
  "an id from a roster": ({ must, admin }, { personId }) =>
    must(admin.token, "rosters.setExternalId", { kind: "person", id: personId, externalId: "S-1" }),
  "a time as a colleague": async ({ must, teacher, courseId }, { username }) => {
    for (const role of ["instructor", "student"])
      await must(teacher, "courses.enrollPerson", { courseId, email: username, role });
  },
  "another instructor's course, even after leaving it": async (
    { must, createCourse, otherInstructor },
    { username },
  ) => {
    const { courseId } = await createCourse(otherInstructor, "SEA");
    const input = { courseId, email: username, role: "student" };
    const { enrollmentId } = await must<{ enrollmentId: string }>(
      otherInstructor.token,
      "courses.enrollPerson",
      input,
    );
    await must(otherInstructor.token, "courses.endEnrollment", { enrollmentId });
  },
  "a merged account": async ({ must, admin, kernel, thirdStudent }, { personId }) => {
    await must(admin.token, "identity.mergePeople", {
      fromId: thirdStudent.id,
      intoId: personId,
      confirmName: thirdStudent.name,
    });
    await kernel.settle();
  },
};

eachEngine("an instructor's password reset", (engine) => {
  test("the link works once, is audited, is told to the student, and leaves private data locked", async (t) => {
    const school = await openSchool(t, engine);
    const { must, outcome, teacher, courseId } = school;
    const { personId, username, token: before } = await school.join("Mia");
    const [earlier, link] = [await school.createLink(personId), await school.createLink(personId)];
    assert.equal(await outcome(null, "identity.resetPassword", earlier), "reset_invalid");
    // The instructor uses it in their own session, and tries to hide that.
    await must(teacher, "identity.resetPassword", link);
    await must(teacher, "courses.unpublishCourse", { courseId });
    assert.equal(await outcome(null, "identity.resetPassword", link), "reset_used");
    assert.equal(await outcome(before, "identity.whoAmI", {}), "unauthenticated");

    const { token } = await school.signIn(username, chosen);
    assert.equal(await school.isLocked(token), true);
    assert.equal(
      await outcome(token, "identity.unlockPrivateData", { currentPassword: chosen }),
      "password_untrusted",
    );
    await school.kernel.settle();
    const told = await must<{ items: JsonObject[] }>(token, "notifications.listNotifications", {});
    assert.deepEqual(
      told.items.map(({ kind, path }) => [kind, path]),
      [
        ["student_reset_created", "/account"],
        ["student_reset_created", "/account"],
      ],
    );
    const filter = {
      operation: "courses.createStudentReset",
      personId,
      actor: `person:${school.instructor.id}`,
    };
    assert.equal(
      (await must<{ items: [] }>(school.admin.token, "system.listAuditEntries", filter)).items.length,
      2,
    );
  });

  onSqlite().test("a second step stays, because an account with a passkey gets no link", async (t) => {
    const school = await openSchool(t, engine);
    const asked = await school.askWithPasskey("Mia");
    await school.admit(asked);
    const { person } = await school.signInWith(asked.phone);
    await assert.rejects(school.createLink(person.id), { code: "only_admins_reset" });
  });

  for (const [gain, give] of Object.entries(gains))
    onSqlite().test(
      `there is no link for an account with ${gain}, and an earlier one stops working`,
      async (t) => {
        const school = await openSchool(t, engine);
        const student = await school.join("Mia", { email: "mia@home.example" });
        const link = await school.createLink(student.personId);
        await give(school, student);
        assert.equal(await school.outcome(null, "identity.resetPassword", link), "reset_invalid");
        await assert.rejects(school.createLink(student.personId), { code: "only_admins_reset" });
      },
    );

  onSqlite().test(
    "it's only for accounts that the instructor's own code created, and only while they teach there",
    async (t) => {
      const school = await openSchool(t, engine);
      const { must, outcome, teacher, courseId, otherInstructor, student } = school;
      await must(teacher, "courses.enrollPerson", { courseId, email: student.email, role: "student" });
      await assert.rejects(school.createLink(student.id), { code: "only_admins_reset" });

      const { personId, username } = await school.join("Mia");
      const second = await school.createCourse(school.instructor, "SKY-2");
      await must(teacher, "courses.enrollPerson", {
        courseId: second.courseId,
        email: username,
        role: "student",
      });
      const link = await school.createLink(personId);
      const { secret } = await must<{ secret: string }>(teacher, "identity.createAccessToken", {
        name: "Bot",
      });
      assert.equal(await outcome(secret, "courses.createStudentReset", { courseId, personId }), "forbidden");
      await must(teacher, "courses.enrollPerson", {
        courseId,
        email: otherInstructor.email,
        role: "instructor",
      });
      await must(teacher, "courses.enrollPerson", {
        courseId,
        email: school.instructor.email,
        role: "observer",
      });
      assert.equal(await outcome(null, "identity.resetPassword", link), "reset_invalid");
    },
  );

  onSqlite().test(
    "another instructor can't get an account by enrolling it, even when its first course is gone",
    async (t) => {
      const school = await openSchool(t, engine);
      const { must, outcome, otherInstructor: other } = school;
      const { personId, username } = await school.join("Mia");
      const { courseId } = await school.createCourse(other, "SEA");
      await must(other.token, "courses.enrollPerson", { courseId, email: username, role: "student" });
      await school.inStore((db) =>
        db.deleteFrom("enrollments").where("course_id", "=", school.courseId).execute(),
      );
      assert.equal(
        await outcome(other.token, "courses.createStudentReset", { courseId, personId }),
        "only_admins_reset",
      );
    },
  );
});
