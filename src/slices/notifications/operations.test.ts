/** Notifications from the users' view: each once, only their own, and by email as they like it. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#base/time-units.ts";
import { MailRefused } from "#engines/mail/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { onSqlite } from "#engines/store/testing/each-engine.ts";
import type { AuditTables } from "#kernel/audit/audit.ts";
import { buildAssignment, buildSubmission } from "../assignments/fixtures.ts";
import type { Assignment } from "../assignments/schema.ts";
import { assignmentsSlice } from "../assignments/slice.ts";
import type { BuiltCourse, Persona } from "../courses/fixtures.ts";
import { eachCourse } from "../courses/testing.ts";
import { buildThread } from "../forum/fixtures.ts";
import { forumSlice } from "../forum/slice.ts";
import { materialsSlice } from "../materials/slice.ts";
import { type Notification, type NotificationPreferences, notificationRetentionMs } from "./schema.ts";
import { notificationsSlice } from "./slice.ts";
import { pauseMs } from "./take-up.ts";

const slices = [materialsSlice, assignmentsSlice, forumSlice, notificationsSlice];

const call = <Output>({ test: kernel, people }: BuiltCourse, who: Persona, name: string, input = {}) =>
  kernel.must<Output>(people[who].token, name, input);
/** Subscribers create jobs and so do schedules, so repeat until nothing is left. */
const settle = async ({ test: { kernel } }: BuiltCourse) => {
  let hasChanged = true;
  const stopListening = kernel.store.onCommit(() => {
    hasChanged = true;
  });
  for (let round = 0; round < 3 && hasChanged; round++) {
    hasChanged = false;
    await kernel.settle();
  }
  stopListening();
};
const listed = async (built: BuiltCourse, who: Persona) => {
  await settle(built);
  return (await call<{ items: Notification[] }>(built, who, "notifications.listNotifications")).items;
};
const announce = (built: BuiltCourse, title: string) =>
  call<{ announcementId: string }>(built, "instructor", "courses.postAnnouncement", {
    courseId: built.course.courseId,
    title,
  });
/** Everyone has read everything, and no email is queued. */
const quieten = async (built: BuiltCourse) => {
  await settle(built);
  for (const who of ["instructor", "assistant", "student", "classmate", "observer"] as const)
    await call(built, who, "notifications.markNotificationsRead");
  built.test.clock.advance(25 * hourMs);
  await settle(built);
  built.test.mailer.sent.length = 0;
};
const mailsTo = (built: BuiltCourse, who: Persona) =>
  built.test.mailer.sent.filter(({ to }) => to === built.people[who].email);

eachCourse("notifications", slices, (built) => {
  onSqlite().test(
    "an announcement reaches everyone in the course except its author, and no one else",
    async () => {
      await quieten(built());
      await announce(built(), "Bring a stick");
      for (const who of ["assistant", "student", "classmate", "observer"] as const) {
        const [notification] = await listed(built(), who);
        assert.deepEqual(
          [notification?.kind, notification?.title, notification?.readAt, notification?.course.code],
          ["announcement_posted", "Bring a stick", null, "ASTRO-101"],
        );
      }
      for (const who of ["instructor", "former", "otherInstructor", "outsider"] as const)
        assert(!(await listed(built(), who)).some(({ title }) => title === "Bring a stick"), who);
    },
  );

  onSqlite().test(
    "a question reaches instructors and its answer reaches the asker, but classmates get neither",
    async () => {
      await quieten(built());
      const { threadId } = await buildThread(built(), { title: "Why two wells?" });
      assert.equal((await listed(built(), "instructor"))[0]?.title, "Why two wells?");
      await call(built(), "assistant", "forum.replyToThread", { threadId, body: "One shadow has no angle." });
      const [answered] = await listed(built(), "student");
      assert.deepEqual(
        [answered?.kind, answered?.title, answered?.subjectId],
        ["thread_answered", "Why two wells?", threadId],
      );
      assert(!JSON.stringify(await listed(built(), "classmate")).includes("Why two wells?"));
    },
  );

  onSqlite().test(
    "a follow-up reaches instructors, and students are told when their question is merged",
    async () => {
      await quieten(built());
      const first = await buildThread(built(), { title: "Which noon?" });
      const second = await buildThread(built(), { as: "classmate", title: "Noon by whose clock?" });
      await call(built(), "instructor", "forum.replyToThread", {
        threadId: first.threadId,
        body: "The sun's.",
      });
      await call(built(), "student", "forum.followUpThread", {
        threadId: first.threadId,
        body: "And in May?",
      });
      const kinds = async (who: Persona) => (await listed(built(), who)).map(({ kind }) => kind);
      assert.equal((await kinds("assistant")).filter((kind) => kind === "thread_followed_up").length, 1);
      assert(!(await kinds("student")).includes("thread_followed_up"));
      await call(built(), "instructor", "forum.mergeThreads", {
        threadId: first.threadId,
        duplicateIds: [second.threadId],
      });
      const merged = (await listed(built(), "classmate")).filter(({ kind }) => kind === "thread_merged");
      assert.deepEqual(
        merged.map(({ title, subjectId }) => [title, subjectId]),
        [["Noon by whose clock?", second.threadId]],
      );
      assert(!(await kinds("student")).includes("thread_merged"));
    },
  );

  onSqlite().test(
    "submitting, extensions, grades and regrade requests: each is told once, to whom it concerns",
    async () => {
      await quieten(built());
      const { people } = built();
      const assignment = await buildAssignment(built(), { title: "Three shadows", dueInMs: null });
      const { assignmentId } = assignment;
      const ofIt = async (who: Persona) =>
        (await listed(built(), who)).filter(({ title }) => title === "Three shadows").map(({ kind }) => kind);
      const submission = await buildSubmission(built(), assignment);
      const { submissionId } = submission;
      const extension = {
        courseId: built().course.courseId,
        activityId: assignmentId,
        studentId: people.student.id,
        extraAttempts: 1,
      };
      await call(built(), "assistant", "activities.setExtension", extension);
      assert.deepEqual(await ofIt("student"), [
        "extension_granted",
        "submission_received",
        "assignment_published",
      ]);
      const grade = (points: number, version: number) =>
        call(built(), "assistant", "assignments.gradeSubmission", { submissionId, points, version });
      await grade(5, 1);
      await grade(6, 2);
      assert.equal((await ofIt("student")).length, 3);
      await call(built(), "instructor", "assignments.releaseGrades", { assignmentId });
      await grade(7, 3);
      const reason = "Look at page 2.";
      const regradeRequest = await call<{ regradeRequestId: string }>(
        built(),
        "student",
        "assignments.openRegradeRequest",
        {
          submissionId,
          reason,
        },
      );
      for (const who of ["instructor", "assistant"] as const) {
        const [told] = await listed(built(), who);
        assert.deepEqual(
          [told?.kind, told?.title, told?.subjectId, told?.path?.split("/").at(-2)],
          ["regrade_request_opened", "Three shadows", submissionId, assignmentId],
        );
      }
      const answer = {
        regradeRequestId: regradeRequest.regradeRequestId,
        version: 1,
        outcome: "unchanged",
        answer: "It stays.",
      };
      await call(built(), "instructor", "assignments.answerRegradeRequest", answer);
      assert.deepEqual((await ofIt("student")).slice(0, 3), [
        "regrade_request_answered",
        "grade_changed",
        "grade_released",
      ]);
      assert.deepEqual(await ofIt("classmate"), ["assignment_published"]);
      assert.deepEqual(await ofIt("observer"), []);
    },
  );

  onSqlite().test("only a group's members are notified of its submission and its grade", async () => {
    await quieten(built());
    const { people, course } = built();
    const { courseId } = course;
    const { groupSetId } = await call<{ groupSetId: string }>(
      built(),
      "instructor",
      "courses.createGroupSet",
      {
        courseId,
        name: "Told together",
        groupCount: 1,
      },
    );
    const groups = await call<{ items: { groupId: string }[] }>(built(), "instructor", "courses.listGroups", {
      groupSetId,
    });
    const groupId = groups.items[0]?.groupId ?? "";
    for (const who of ["student", "classmate"] as const)
      await call(built(), "instructor", "courses.setGroupOfPerson", {
        groupSetId,
        personId: people[who].id,
        groupId,
      });
    const assignment = await call<Assignment>(built(), "instructor", "assignments.createAssignment", {
      courseId,
      title: "Together",
      pointsMax: 5,
      groupSetId,
      published: true,
    });
    await buildSubmission(built(), assignment);
    const { assignmentId } = assignment;
    await call(built(), "assistant", "activities.setExtension", {
      courseId: built().course.courseId,
      activityId: assignmentId,
      groupId,
      extraAttempts: 1,
    });
    for (const who of ["student", "classmate"] as const) {
      const [extension, receipt] = await listed(built(), who);
      assert.deepEqual([extension?.kind, receipt?.kind], ["extension_granted", "submission_received"], who);
      assert.equal(
        receipt?.readAt === null,
        who === "classmate",
        "the one who submitted has seen the receipt",
      );
    }
    assert(!(await listed(built(), "observer")).some(({ title }) => title === "Together"));
  });

  onSqlite().test(
    "publishing again sends no second notification, and unpublishing hides the title",
    async () => {
      await quieten(built());
      const { assignmentId } = await buildAssignment(built(), { title: "Measure the Moon", dueInMs: null });
      const ofMoon = async () =>
        (await listed(built(), "student")).filter(({ subjectId }) => subjectId === assignmentId);
      assert.deepEqual(
        (await ofMoon()).map(({ title }) => title),
        ["Measure the Moon"],
      );
      const set = async (published: boolean) => {
        const { version } = await call<{ version: number }>(
          built(),
          "instructor",
          "assignments.getAssignment",
          {
            assignmentId,
          },
        );
        await call(built(), "instructor", "assignments.updateAssignment", {
          assignmentId,
          version,
          published,
        });
      };
      await set(false);
      assert.deepEqual(
        (await ofMoon()).map(({ title }) => title),
        [null],
      );
      await set(true);
      assert.deepEqual(
        (await ofMoon()).map(({ title }) => title),
        ["Measure the Moon"],
      );
    },
  );

  onSqlite().test(
    "students who haven't submitted are reminded once, a day before it's due, and again for a new date",
    async () => {
      await quieten(built());
      const { clock } = built().test;
      const assignment = await buildAssignment(built(), { title: "Two sticks", dueInMs: 60 * hourMs });
      const { assignmentId } = assignment;
      const reminders = async (who: Persona) =>
        (await listed(built(), who)).filter(
          ({ kind, subjectId }) => kind === "assignment_due_soon" && subjectId === assignmentId,
        ).length;
      assert.deepEqual([await reminders("student"), await reminders("classmate")], [0, 0]);
      await buildSubmission(built(), assignment, { as: "classmate" });
      clock.advance(37 * hourMs);
      assert.deepEqual([await reminders("student"), await reminders("classmate")], [1, 0]);
      clock.advance(2 * hourMs);
      assert.equal(await reminders("student"), 1);
      const { version } = await call<{ version: number }>(
        built(),
        "instructor",
        "assignments.getAssignment",
        {
          assignmentId,
        },
      );
      await call(built(), "instructor", "assignments.updateAssignment", {
        assignmentId,
        version,
        dueAt: clock.now() + 23 * hourMs,
      });
      clock.advance(hourMs);
      assert.deepEqual([await reminders("student"), await reminders("observer")], [2, 0]);
    },
  );

  test("a mail says when something is due by the reader's own clock, and by the course's beside it", async () => {
    await quieten(built());
    await atNoon(built());
    await call(built(), "student", "identity.setTimeZone", { timeZone: "America/New_York" });
    await buildAssignment(built(), { title: "Far away", dueInMs: 20 * hourMs });
    for (let round = 0; round < 30; round++) {
      built().test.clock.advance(hourMs / 2);
      await settle(built());
    }
    const text = mailsTo(built(), "student")
      .map((mail) => mail.text)
      .join("\n");
    assert.match(
      text,
      /Due soon and not submitted yet: Far away\n {4}Due \w+ \d+ \w+ at \d\d:\d\d GMT-[45] \(/,
    );
    const [notification] = (await listed(built(), "student")).filter(({ title }) => title === "Far away");
    assert.equal(typeof notification?.due?.at, "number");
    await call(built(), "student", "identity.setTimeZone", { timeZone: null });
  });

  onSqlite().test("who leaves the course sees no title of it any more, and gets no mail of it", async () => {
    await quieten(built());
    const { test: kernel, people, course } = built();
    const enrollment = await call<{ enrollmentId: string }>(built(), "instructor", "courses.enrollPerson", {
      courseId: course.courseId,
      email: people.outsider.email,
      role: "student",
    });
    await announce(built(), "Only for members");
    await call(built(), "instructor", "courses.endEnrollment", { enrollmentId: enrollment.enrollmentId });
    assert(!JSON.stringify(await listed(built(), "outsider")).includes("Only for members"));
    kernel.clock.advance(24 * hourMs);
    await settle(built());
    assert.deepEqual(mailsTo(built(), "outsider"), []);
  });

  test("reading is one's own: others' ids change nothing, all are marked in one go", async () => {
    await quieten(built());
    const one = (await announce(built(), "One")).announcementId;
    const two = (await announce(built(), "Two")).announcementId;
    const [mine] = await listed(built(), "student");
    const count = (who: Persona) => call(built(), who, "notifications.countNotifications");
    const audited = async () => {
      const { value } = await built().test.kernel.store.read((database) =>
        tablesOf<AuditTables>(database).selectFrom("audit_entries").select("id").execute(),
      );
      return value.length;
    };
    const auditedBefore = await audited();
    const notificationIds = [mine?.notificationId ?? ""];
    const mark = (who: Persona, input: object) =>
      call(built(), who, "notifications.markNotificationsRead", input);
    assert.deepEqual(await mark("classmate", { notificationIds }), { marked: 0, remaining: false });
    assert.deepEqual(await mark("student", { notificationIds }), { marked: 1, remaining: false });
    assert.deepEqual(await mark("student", { notificationIds }), { marked: 0, remaining: false });
    assert.equal(await audited(), auditedBefore + 1, "only the call that marked something is recorded");
    assert.deepEqual(await count("student"), {
      unread: 1,
      subjectIds: [mine?.subjectId === one ? two : one],
    });
    assert.deepEqual(await mark("student", {}), { marked: 1, remaining: false });
    assert.deepEqual(await count("student"), { unread: 0, subjectIds: [] });
    assert.deepEqual(await count("classmate"), { unread: 2, subjectIds: [one, two].sort() });
    const { items } = await call<{ items: Notification[] }>(
      built(),
      "student",
      "notifications.listNotifications",
      {
        unread: true,
      },
    );
    assert.deepEqual(items, []);
  });

  test("reading a thing marks its notifications of every kind, whatever page one came from; others stay", async () => {
    await quieten(built());
    const unread = async (who: Persona) =>
      (await listed(built(), who))
        .filter(({ readAt }) => readAt === null)
        .map(({ kind }) => kind)
        .sort();
    const mark = (who: Persona, subjectIds: readonly string[]) =>
      call(built(), who, "notifications.markNotificationsRead", { subjectIds });
    const assignment = await buildAssignment(built(), { title: "Two wells", dueInMs: null });
    const { submissionId } = await buildSubmission(built(), assignment);
    await call(built(), "assistant", "assignments.gradeSubmission", { submissionId, points: 5, version: 1 });
    await call(built(), "instructor", "assignments.releaseGrades", { assignmentId: assignment.assignmentId });
    const { threadId } = await buildThread(built(), { title: "Why two wells?" });
    await call(built(), "assistant", "forum.replyToThread", { threadId, body: "One shadow has no angle." });
    await call(built(), "student", "assignments.openRegradeRequest", {
      submissionId,
      reason: "Look at page 2.",
    });
    const { announcementId } = await announce(built(), "Bring a stick");

    assert.deepEqual(await unread("student"), [
      "announcement_posted",
      "assignment_published",
      "grade_released",
      "thread_answered",
    ]);
    await mark("student", [assignment.assignmentId, built().course.courseId]);
    assert.deepEqual(await unread("student"), ["announcement_posted", "thread_answered"]);
    await mark("student", [threadId, announcementId]);
    assert.deepEqual(await unread("student"), []);
    assert.deepEqual(await mark("student", []), { marked: 0, remaining: false });

    // Instructors get their own notifications about the same things, and mark them as read separately.
    assert.deepEqual(await unread("instructor"), ["regrade_request_opened", "thread_asked"]);
    await mark("instructor", [submissionId, threadId]);
    assert.deepEqual(await unread("instructor"), []);
    assert.deepEqual(await unread("assistant"), [
      "announcement_posted",
      "regrade_request_opened",
      "thread_asked",
    ]);
    const announced = { courseId: built().course.courseId, kinds: ["announcement_posted"] };
    await call(built(), "assistant", "notifications.markNotificationsRead", announced);
    assert.deepEqual(await unread("assistant"), ["regrade_request_opened", "thread_asked"]);
  });

  onSqlite().test(
    "a burst is two mails: the first at once, the rest after a pause, none of it twice",
    async () => {
      await quieten(built());
      const { clock } = built().test;
      const day = await atNoon(built());
      await announce(built(), "First");
      await settle(built());
      assert.equal(clock.now(), day);
      await announce(built(), "Second");
      await announce(built(), "Third");
      await settle(built());
      assert.deepEqual(
        mailsTo(built(), "student").map(({ subject }) => subject),
        ["ASTRO-101: Announcement: First"],
      );
      clock.advance(pauseMs);
      await settle(built());
      const [, second] = mailsTo(built(), "student");
      assert.equal(mailsTo(built(), "student").length, 2);
      for (const title of ["Second", "Third"])
        assert.match(second?.text ?? "", RegExp(`Announcement: ${title}`));
      assert.match(second?.text ?? "", /because you're in the course/);
      assert.match(second?.headers?.["List-Unsubscribe"] ?? "", /^<http:\/\/school\.test\/unsubscribe#/);
    },
  );

  test("what was read before the mail left is not mailed", async () => {
    await quieten(built());
    await atNoon(built());
    await announce(built(), "Read at once");
    await settle(built());
    built().test.mailer.sent.length = 0;
    await announce(built(), "Seen in the app");
    await settle(built());
    await call(built(), "student", "notifications.markNotificationsRead");
    built().test.clock.advance(pauseMs);
    await settle(built());
    assert.deepEqual(mailsTo(built(), "student"), []);
    assert.equal(mailsTo(built(), "classmate").length, 1);
  });

  onSqlite().test("beyond the day's number of mails, the rest waits for the digest", async () => {
    await quieten(built());
    const { clock } = built().test;
    await atNoon(built());
    await call(built(), "student", "notifications.updateNotificationPreferences", {
      version: (await preferences(built(), "student")).version,
      digestMinute: 20 * 60,
    });
    for (let number = 1; number <= 9; number++) {
      await announce(built(), `Number ${number}`);
      await settle(built());
      clock.advance(pauseMs);
      await settle(built());
    }
    assert.equal(mailsTo(built(), "student").length, 6);
    clock.advance(8 * hourMs);
    await settle(built());
    const digest = mailsTo(built(), "student")[6];
    assert.equal(digest?.subject, "Lindenhof School: 3 notifications today");
    for (const number of [7, 8, 9]) assert.match(digest?.text ?? "", RegExp(`Number ${number}`));
  });

  test("wishes: what is off is not mailed, a stale page changes nothing, half of a time is refused", async () => {
    await quieten(built());
    await atNoon(built());
    const { version } = await preferences(built(), "classmate");
    const kinds = [{ kind: "announcement_posted", mail: "off" }];
    await call(built(), "classmate", "notifications.updateNotificationPreferences", { version, kinds });
    await announce(built(), "Not by mail");
    await settle(built());
    assert.deepEqual(mailsTo(built(), "classmate"), []);
    assert.equal((await listed(built(), "classmate"))[0]?.title, "Not by mail");
    const refused = (input: object) =>
      built().test.call(built().people.classmate.token, "notifications.updateNotificationPreferences", {
        version: version + 1,
        ...input,
      });
    for (const [input, code] of [
      [{ version, kinds: [] }, "stale_version"],
      [{ quietFrom: 60, quietTo: null }, "invalid_input"],
      [{ digestMinute: 1440 }, "invalid_input"],
      [{ kinds: [...kinds, ...kinds] }, "invalid_input"],
    ] as const) {
      const result = await refused(input);
      assert.equal("failure" in result && result.failure.code, code, JSON.stringify(result));
    }
    const after = await preferences(built(), "classmate");
    assert.deepEqual([after.version, after.quietFrom, after.quietTo], [version + 1, 21 * 60, 7 * 60]);
  });

  test("the link at a mail's foot ends its like, and nothing else; a forged one ends nothing", async () => {
    await quieten(built());
    await atNoon(built());
    await announce(built(), "With a foot");
    await settle(built());
    const [mail] = mailsTo(built(), "assistant");
    const token = /unsubscribe#(\S+)>/.exec(mail?.headers?.["List-Unsubscribe"] ?? "")?.[1] ?? "";
    const end = (with_: object) => built().test.call(null, "notifications.unsubscribe", { token, ...with_ });
    const forged = await end({ token: `${token.slice(0, -3)}AAA` });
    assert.equal("failure" in forged && forged.failure.code, "link_invalid");
    for (const _time of [1, 2]) {
      const done = await end({});
      assert.deepEqual("output" in done && done.output, { kinds: ["announcement_posted"] });
    }
    const modes = new Map(
      (await preferences(built(), "assistant")).kinds.map((each) => [each.kind, each.mail]),
    );
    assert.deepEqual([modes.get("announcement_posted"), modes.get("thread_asked")], ["off", "digest"]);
  });

  onSqlite().test("an address that refuses for good costs one mail, and the notification stays", async () => {
    await quieten(built());
    await atNoon(built());
    const { mailer } = built().test;
    mailer.failures.push(new MailRefused("550 no such mailbox"));
    await buildThread(built(), { as: "classmate" });
    await settle(built());
    built().test.clock.advance(24 * hourMs);
    await settle(built());
    assert.equal((await listed(built(), "instructor"))[0]?.kind, "thread_asked");
    const staffMails = [...mailsTo(built(), "instructor"), ...mailsTo(built(), "assistant")];
    assert.equal(staffMails.length, 1);
  });

  onSqlite().test("notifications go after their time", async () => {
    await announce(built(), "Long ago");
    await settle(built());
    built().test.clock.advance(notificationRetentionMs + hourMs);
    await settle(built());
    assert.deepEqual(await listed(built(), "student"), []);
  });
});

const preferences = (built: BuiltCourse, who: Persona) =>
  call<NotificationPreferences>(built, who, "notifications.getNotificationPreferences");

/** Moves the clock to the next noon in the school's time zone, which is outside everyone's quiet hours. */
async function atNoon(built: BuiltCourse): Promise<number> {
  const { timeZone } = await preferences(built, "student");
  const hour = new Intl.DateTimeFormat("en", { timeZone, hour: "numeric", hourCycle: "h23" });
  const { clock } = built.test;
  while (hour.format(clock.now()) !== "12") clock.advance(hourMs / 2);
  await settle(built);
  built.test.mailer.sent.length = 0;
  return clock.now();
}
