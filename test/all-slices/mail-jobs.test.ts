/** What admins learn about emails from the list of jobs. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { MailRefused } from "#engines/mail/port.ts";
import type { Recipient } from "#kernel/declare/job.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { notificationsSlice } from "#slices/notifications/slice.ts";
import { systemSlice } from "#slices/system/slice.ts";

type Job = { name: string; state: string; recipient: Recipient | null };

eachCourse("mail jobs", [notificationsSlice, systemSlice], (built) => {
  test("emails name their recipient, until that person is merged or erased", async () => {
    const { test: school, people, course } = built();
    const { admin, instructor, student, classmate } = people;
    const asAdmin = <Output>(name: string, input = {}) => school.must<Output>(admin.token, name, input);
    const settle = async () => {
      for (let round = 0; round < 3; round++) await school.kernel.settle();
    };
    const jobsTo = async (email: string) => {
      await settle();
      const { items } = await asAdmin<{ items: Job[] }>("system.listJobs", { limit: 100 });
      assert.doesNotMatch(JSON.stringify(items), /school\.test|Bring a stick/);
      return items
        .filter(({ recipient }) => recipient?.email === email)
        .map(({ name, state }) => `${name} ${state}`);
    };

    await settle();
    school.mailer.failures.push(new MailRefused("550 no such mailbox"));
    await school.must(null, "identity.requestPasswordReset", { email: student.email });
    assert((await jobsTo(student.email)).includes("identity.sendMail parked"));
    await school.must(instructor.token, "courses.postAnnouncement", {
      courseId: course.courseId,
      title: "Bring a stick",
    });
    await settle();
    school.clock.advance(25 * 3_600_000);
    assert((await jobsTo(student.email)).includes("notifications.sendNotifications done"));

    await asAdmin("identity.mergePeople", {
      fromId: student.id,
      intoId: classmate.id,
      confirmName: student.name,
    });
    assert.deepEqual(await jobsTo(student.email), []);
    assert.notDeepEqual(await jobsTo(classmate.email), []);
    await asAdmin("identity.setPersonActive", { personId: classmate.id, active: false });
    const { id } = await asAdmin<{ id: string }>("identity.previewErasure", { personId: classmate.id });
    await settle();
    await asAdmin("identity.erasePerson", { erasureId: id, confirmEmail: classmate.email });
    assert.deepEqual(await jobsTo(classmate.email), []);
  });
});
