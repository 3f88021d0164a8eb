/** An exam closes the materials, and in a room everything else. `test/noninterference` tries every operation. */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { slices } from "#app/slices.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs, minuteMs } from "#base/time-units.ts";
import type { CallOptions } from "#kernel/testing.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { uploadMissing } from "#shared/final-refusal.ts";
import { type BuiltCourse, buildCourse } from "#slices/courses/fixtures.ts";
import { inExamBrowser } from "#slices/quizzes/exams/testing.ts";
import { buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";

type Answer = Record<
  `${"attempt" | "material" | "assignment" | "thread" | "course" | "file"}Id` | "code",
  string
> & {
  messages: { text: string }[];
  students: { hasChangedDevice: boolean }[];
};

let built: BuiltCourse;
let courseId: string, itemId: string, assignmentId: string, allowed: string, lecture: string;

const teach = (name: string, input: JsonObject) =>
  built.test.must<Answer>(built.people.instructor.token, name, input);

/** One of the student's sign-ins. */
function device(sessionId: string, options?: CallOptions) {
  const token = JSON.stringify({ ...JSON.parse(built.people.student.token), sessionId });
  return {
    must: (name: string, input: JsonObject) => built.test.must<Answer>(token, name, input, options),
    tries: async (name: string, input: JsonObject) =>
      codeOf(await built.test.call(token, name, input, options)),
  };
}

async function sit(settings: JsonObject = { timeLimitMinutes: 60 }, askedId = itemId) {
  const quizId = await buildQuiz(built, [{ itemId: askedId }], { requiresExamBrowser: true, ...settings });
  const options = await inExamBrowser(built.test, quizId);
  const browser = device("exam", options);
  const { attemptId } = await browser.must("quizzes.startAttempt", {
    quizId,
    password: settings.password ?? "",
  });
  return {
    quizId,
    attemptId,
    options,
    browser,
    home: device("home"),
    student: { quizId, studentId: built.people.student.id },
  };
}

const isPaused = async () => (await device("home").tries("courses.listCourses", {})) === "closed_book";

before(async () => {
  built = await buildCourse(await openTestKernel({ slices }));
  ({ courseId } = built.course);
  ({ itemId } = await buildItem(built, { type: "essay", text: "Why?" }));
  ({ assignmentId } = await teach("assignments.createAssignment", {
    courseId,
    title: "Essay",
    pointsMax: 10,
    acceptsText: true,
    published: true,
  }));
  const page = async (title: string) =>
    (await teach("materials.createPage", { courseId, title, published: true })).materialId;
  [allowed, lecture] = [await page("Formulas"), await page("Lecture")];
});
after(() => built.test.close());

test("closed book closes the materials, except those that the instructor opens", async () => {
  const quizId = await buildQuiz(built, [{ itemId }], { timeLimitMinutes: 60 });
  const home = device("home");
  const { attemptId } = await home.must("quizzes.startAttempt", { quizId });
  const outcomes = async () => [
    await home.tries("materials.getPage", { materialId: allowed }),
    await home.tries("materials.getPage", { materialId: lecture }),
    await home.tries("materials.downloadMaterials", { courseId }),
  ];
  assert.deepEqual(await outcomes(), ["closed_book", "closed_book", "closed_book"]);
  await teach("materials.setOpenMaterials", { activityId: quizId, materialIds: [allowed] });
  assert.deepEqual(await outcomes(), ["done", "closed_book", "closed_book"]);
  await teach("materials.setOpenMaterials", { activityId: quizId, allMaterials: true });
  assert.deepEqual(await outcomes(), ["done", "done", "done"]);
  await home.must("quizzes.submitAttempt", { attemptId });
});

test("in a room, neither search nor a draft carries answers, and help stays open", async () => {
  const { quizId, attemptId, browser, home, options } = await sit();
  await teach("materials.setOpenMaterials", { activityId: quizId, materialIds: [allowed] });
  for (const [name, input, here, elsewhere] of [
    ["search.search", { text: "xylem" }, "closed_book", "closed_book"],
    ["assignments.saveDraft", { assignmentId, version: 0, text: "Xylem" }, "closed_book", "closed_book"],
    ["assignments.getMySubmission", { assignmentId }, "closed_book", "closed_book"],
    ["forum.listThreads", { courseId }, "closed_book", "closed_book"],
    ["identity.endOtherSessions", {}, "closed_book", "closed_book"],
    ["materials.getPage", { materialId: allowed }, "done", "closed_book"],
    ["forum.createThread", { courseId, title: "Help", body: "Is 2 a typo?" }, "done", "done"],
    ["tutor.askLlm", { courseId, question: "Why?" }, "closed_book", "closed_book"],
    ["tutor.askLlm", { courseId, question: "I want to kill myself" }, "done", "done"],
  ] as const)
    assert.deepEqual(
      [await browser.tries(name, input), await home.tries(name, input)],
      [here, elsewhere],
      name,
    );
  const elsewhere = JSON.stringify({ ...JSON.parse(built.people.student.token), sessionId: "home" });
  await assert.rejects(built.test.kernel.identify(elsewhere), /in another browser/, "uploads");
  assert.equal(
    await browser.tries("moderation.reportContent", {
      courseId,
      kind: "thread",
      contentId: quizId,
      reason: "spam",
    }),
    "done",
  );
  const asFriend = await built.test.call(
    built.people.classmate.token,
    "tutor.askLlm",
    { courseId, question: "Why?" },
    options,
  );
  assert.equal(codeOf(asFriend), "closed_book");
  await browser.must("quizzes.submitAttempt", { attemptId });
  assert.equal(await isPaused(), false);
});

test("corrections, announcements and replies reach the attempt", async () => {
  const { quizId, attemptId, browser } = await sit();
  const { threadId } = await browser.must("forum.createThread", {
    courseId,
    title: "Help",
    body: "Is 2 a typo?",
  });
  for (const [name, input] of [
    ["quizzes.sendExamMessage", { quizId, text: "Skip 2" }],
    ["courses.postAnnouncement", { courseId, title: "Fire drill", body: "Stay" }],
    ["forum.replyToThread", { threadId, body: "It is" }],
  ] as const) {
    built.test.clock.advance(1);
    await teach(name, input);
  }
  const { messages } = await browser.must("quizzes.getAttemptStatus", { attemptId });
  assert.deepEqual(
    messages.map(({ text }) => text),
    ["Skip 2", "Fire drill\n\nStay", "It is"],
  );
  await browser.must("quizzes.submitAttempt", { attemptId });
});

test("an older attempt that is locked again doesn't take over a later exam", async () => {
  const first = await sit({});
  await teach("quizzes.setExamLock", { ...first.student, isLocked: false });
  const second = await sit();
  await teach("quizzes.setExamLock", { ...first.student, isLocked: true });
  for (const { browser, attemptId } of [second, first])
    await browser.must("quizzes.submitAttempt", { attemptId });
});

test("a replaced laptop takes a proctor's code, which works once", async () => {
  const { attemptId, options, browser, student } = await sit({ password: "known" });
  const spare = device("spare", options);
  const move = (to: typeof spare, password: string) =>
    to.tries("quizzes.resumeAttempt", { attemptId, password });
  assert.deepEqual([await move(spare, ""), await move(spare, "known")], ["invalid_input", "invalid_input"]);
  const { code } = await teach("quizzes.createMoveCode", student);
  assert.deepEqual([await move(spare, code), await move(browser, code)], ["done", "invalid_input"]);
  assert.equal(await browser.tries("quizzes.getAttempt", { attemptId }), "closed_book");
  await spare.must("quizzes.submitAttempt", { attemptId });
});

test("a file whose upload began before the exam doesn't get into the room", async () => {
  const upload = () =>
    built.test.upload(`person:${built.people.student.id}`, "notes.txt", Buffer.from("Xylem"));
  const early = await upload();
  built.test.clock.advance(minuteMs);
  const item = await buildItem(built, { type: "file_upload", text: "Draw it." });
  const { attemptId, browser } = await sit({}, item.itemId);
  const add = (uploadId: string) =>
    browser.tries("quizzes.addAnswerFile", { attemptId, position: 0, uploadId });
  assert.deepEqual([await add(early), await add(await upload())], [uploadMissing, "done"]);
  await browser.must("quizzes.submitAttempt", { attemptId });
});

test("a shared sign-in neither reads nor answers without showing on the monitor", async () => {
  for (const [name, input] of [
    ["quizzes.resumeAttempt", {}],
    ["quizzes.saveAnswer", { position: 0, sequence: 1, response: { text: "Xylem" } }],
  ] as const) {
    const { quizId, attemptId, browser, options } = await sit();
    const friend = device("exam", { ...options, address: "198.51.100.7" });
    const outcome = async () => [
      await friend.tries("quizzes.getAttempt", { attemptId }),
      (await teach("quizzes.monitorExam", { quizId })).students.some((each) => each.hasChangedDevice),
    ];
    await browser.must("quizzes.resumeAttempt", { attemptId });
    assert.deepEqual(await outcome(), ["attempt_elsewhere", false]);
    await friend.must(name, { attemptId, ...input });
    assert.deepEqual(await outcome(), ["done", true]);
    await browser.must("quizzes.submitAttempt", { attemptId });
  }
});

test("nor does it at the same address and in the same browser, and a new tab locks no one out", async () => {
  const { quizId, attemptId, browser } = await sit();
  const other = { attemptId, tab: "other" };
  assert.equal(await browser.tries("quizzes.getAttempt", other), "attempt_elsewhere");
  for (const tab of [other, { attemptId }]) {
    await browser.must("quizzes.resumeAttempt", tab);
    await browser.must("quizzes.getAttempt", tab);
    assert((await teach("quizzes.monitorExam", { quizId })).students.some((each) => each.hasChangedDevice));
  }
  await browser.must("quizzes.submitAttempt", { attemptId });
});

test("a later attempt on another device shows on the monitor, unless it has its own sign-in", async () => {
  const { quizId, attemptId, browser, options } = await sit({ attemptsMax: 4 });
  await browser.must("quizzes.submitAttempt", { attemptId });
  const elsewhere = { ...options, address: "198.51.100.7" };
  const flags = [];
  for (const next of [browser, device("spare", elsewhere), device("exam", elsewhere)]) {
    const later = await next.must("quizzes.startAttempt", { quizId });
    await next.must("quizzes.submitAttempt", { attemptId: later.attemptId });
    const { students } = await teach("quizzes.monitorExam", { quizId });
    flags.push(students.some((each) => each.hasChangedDevice));
  }
  assert.deepEqual(flags, [false, false, true]);
});

test("so does a later attempt from another tab at the same address", async () => {
  const { quizId, attemptId, browser } = await sit({ attemptsMax: 2 });
  await browser.must("quizzes.submitAttempt", { attemptId });
  const later = await browser.must("quizzes.startAttempt", { quizId, tab: "other" });
  await browser.must("quizzes.submitAttempt", { attemptId: later.attemptId, tab: "other" });
  assert((await teach("quizzes.monitorExam", { quizId })).students.some((each) => each.hasChangedDevice));
});

test("a second device only gets an answer's file once the proctor knows of it", async () => {
  const item = await buildItem(built, { type: "file_upload", text: "Draw it." });
  const { attemptId, browser, options } = await sit({}, item.itemId);
  const uploadId = await built.test.upload(`person:${built.people.student.id}`, "a.txt", Buffer.from("Help"));
  const { fileId } = await browser.must("quizzes.addAnswerFile", { attemptId, position: 0, uploadId });
  const friend = device("exam", { ...options, address: "198.51.100.7" });
  await browser.must("quizzes.getAnswerFile", { fileId });
  assert.equal(await friend.tries("quizzes.getAnswerFile", { fileId }), "forbidden");
  await friend.must("quizzes.resumeAttempt", { attemptId });
  await friend.must("quizzes.getAnswerFile", { fileId });
  await browser.must("quizzes.submitAttempt", { attemptId });
});

test("the lock follows extra time, and ends with the time, when staff end it, or after eight hours", async () => {
  const { student } = await sit();
  await teach("quizzes.addStudentTime", { ...student, minutes: 30 });
  const paused = [];
  for (const minutes of [89, 2]) {
    built.test.clock.advance(minutes * minuteMs);
    paused.push(await isPaused());
  }
  const second = await sit({});
  for (const isLocked of [false, true]) {
    await teach("quizzes.setExamLock", { ...second.student, isLocked });
    paused.push(await isPaused());
  }
  built.test.clock.advance(8 * hourMs);
  assert.deepEqual([...paused, await isPaused()], [true, false, false, true, false]);
});

test("an answer that waits past the deadline must still come from the exam's browser", async () => {
  const { attemptId, options } = await sit({ timeLimitMinutes: 1 });
  built.test.clock.advance(minuteMs - 1);
  const receivedAt = built.test.clock.now();
  built.test.clock.advance(30_000);
  await built.test.kernel.settle();
  const save = (how: CallOptions) =>
    device("exam", { ...how, receivedAt }).tries("quizzes.saveAnswer", {
      attemptId,
      position: 0,
      sequence: 1,
      response: { text: "Because." },
    });
  assert.deepEqual([await save({}), await save(options)], ["attempt_needs_exam_browser", "done"]);
});
