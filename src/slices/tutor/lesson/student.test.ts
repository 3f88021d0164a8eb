/** What a strong model learns about one student: their steps, records and photos. Its replies are scripted. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { rowsOf } from "#app/testing/known-ids.ts";
import type { JsonObject } from "#base/json.ts";
import { tokenOf } from "#kernel/testing.ts";
import { buildAssignment, buildSubmission } from "../../assignments/fixtures.ts";
import { png } from "../../materials/fixtures.ts";
import { buildPaper, buildPaperExam } from "../../paper-exams/fixtures.ts";
import { buildProblem } from "../../problems/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "../../quizzes/fixtures.ts";
import { promptOf } from "../explanation/testing.ts";
import { openLessons, type Script } from "./testing.ts";

const { server, school, built, must, allowRecords, stars, tides, ask, stored } = await openLessons();
const { people } = built;
const { courseId } = built.course;
const tokenFor = (...areas: string[]) =>
  tokenOf({ ...people.student.actor, limits: { readOnly: false, areas, courseIds: [] } });
const feedbackOn = async (title: string, script: Script = {}) =>
  (await ask({}, { calls: ["my_work", { title }], ...script })).read;

const helpedParts = async () =>
  JSON.stringify(await rowsOf(school.kernel.store, ["problem_attempts"])).match(/hasCoaching\W+true/g)
    ?.length ?? 0;

test("with a problem open, it explains a term and finds the wrong step", async () => {
  const { problemId } = await buildProblem(school, courseId, people.instructor.id);
  const writes = "A cell that divides splits in half.";
  assert.equal(
    (await ask({ problemId, question: "What does divide mean?" }, { writes })).explanation,
    writes,
  );
  assert.equal(await helpedParts(), 0);

  const { read } = await ask({ problemId, question: "2 + 2 + 2 = 6" }, { calls: ["check_work"], writes });
  assert.match(read, /"firstWrongStep":"2 \+ 2"/);
  assert.doesNotMatch(read, /Double three|should get/);
  assert.equal(await helpedParts(), 1);
});

test("help is recorded before the hint is written, so stopping or deleting the conversation can't undo it", async () => {
  const { problemId } = await buildProblem(school, courseId, people.instructor.id, "deleted");
  const { conversationId } = await ask({ quoteOnly: true });
  const before = await helpedParts();
  let during = before;
  async function meanwhile() {
    during = await helpedParts();
    await must("student", "tutor.deleteConversation", { conversationId });
    await must("student", "tutor.stopAnswer", { courseId, stopKey: "hint" });
  }
  await assert.rejects(
    ask(
      { problemId, conversationId, stopKey: "hint", question: "2 + 2 + 2 = 6" },
      { calls: ["check_work"], meanwhile },
    ),
    /stopped/,
  );
  assert.deepEqual([during, await helpedParts()], [before + 1, before + 1]);
});

test("the writer gets no words of the call that has read the solution, except the student's own", async () => {
  const { problemId } = await buildProblem(school, courseId, people.instructor.id, "guessed");
  const { read } = await ask({ problemId, question: "Is it 6, 7, 8 or 9?" }, { calls: ["check_work"] });
  assert.match(read, /\{"verdict":"wrong"\}/);
  for (const step of ["2 + 2 ●●●●●●●●", "2 +        2"]) {
    const marked = await ask({ problemId, question: "2 + 2" }, { calls: ["check_work"], step });
    assert.match(marked.read, /"wrong"(,"firstWrongStep":"2 \+ 2")?\}/);
  }
});

test("whether a reply is shown doesn't tell if it has a problem's result", async () => {
  const { problemId } = await buildProblem(school, courseId, people.instructor.id, "probed");
  for (const writes of ["Here you go: 5, 6.", "Here you go: 7, 8."])
    assert.equal((await ask({ problemId, question: "Count on" }, { writes })).explanation, writes);
});

test("a model reads no records before the student agrees, and they aren't asked again after a no", async () => {
  const hasDates = async () => (await ask({}, { calls: ["my_dates"] })).read.includes("Now: ");
  const consents = async () => (await ask({}, { calls: ["my_dates"] })).consents;
  assert.deepEqual(
    [await hasDates(), await consents(), (await ask({})).consents],
    [false, ["tutor_records"], []],
  );
  await allowRecords(false);
  assert.deepEqual([await hasDates(), await consents()], [false, []]);
  await allowRecords(true);
  assert(await hasDates());
});

test("a study plan is kept, and a model only gets it back through a personal lookup", async () => {
  await allowRecords(true);
  const writes = "Start with parallax on day one.";
  const { conversationId } = await ask({}, { calls: ["my_progress"], writes });
  assert.deepEqual(
    [await stored(conversationId), await stored(conversationId, tokenFor("tutor"))],
    [writes, ""],
  );
  const remembers = async (script: Script) => (await ask({ conversationId }, script)).read.includes(writes);
  assert(!(await remembers({})));
  assert(await remembers({ calls: ["my_last_answer"], writes }));
  await allowRecords(false);
  assert(!(await remembers({ calls: ["my_last_answer"] })));
});

test("it gets an assignment's rubric and deductions once they are released, and its answer is hidden with them", async () => {
  await allowRecords(true);
  const assignment = await buildAssignment(built, { title: "Homework 1", dueInMs: null });
  await buildAssignment(built, { title: "Telescopes" });
  const { assignmentId, title } = assignment;
  const levels = [
    { title: "Vague", points: 6 },
    { title: "Clear", points: 10 },
  ];
  const { criteria } = await must("instructor", "assignments.setRubric", {
    assignmentId,
    version: 0,
    criteria: [{ title: "Method", levels }],
  });
  const { deductionId } = await must("instructor", "assignments.addDeduction", {
    activityId: assignmentId,
    title: "No units",
    points: 1,
  });
  const { submissionId } = await buildSubmission(built, assignment);
  const { work } = await must("instructor", "assignments.getSubmission", { submissionId });
  await must("instructor", "assignments.gradeSubmission", {
    submissionId,
    version: work.version,
    feedback: "Measure twice.",
    levels: criteria.flatMap(({ criterionId, levels }) =>
      levels.filter(({ points }) => points === 6).map(({ levelId }) => ({ criterionId, levelId })),
    ),
    deductionIds: [deductionId],
  });
  assert.doesNotMatch(await feedbackOn(title), /Vague|No units|Measure twice/);
  await must("instructor", "assignments.releaseGrades", { assignmentId });
  await school.kernel.settle();
  const writes = "You left out the units.";
  const { read, conversationId } = await ask(
    { question: "What went wrong in my homework 1?" },
    { calls: ["my_work", { title }], writes },
  );
  assert.match(read, /5 of 10.*Method: Vague, 6 of 10.*Deduction of 1: No units.*Measure twice/s);
  assert.doesNotMatch(await feedbackOn(title, { token: tokenFor("tutor", "grades") }), /No units/);
  assert.equal(await stored(conversationId), writes);
  await must("instructor", "assignments.hideGrades", {
    assignmentId,
    submissionIds: [submissionId],
    reason: "A typo",
  });
  await school.kernel.settle();
  assert.equal(await stored(conversationId), "");
});

test("it gets the comments on a returned paper, and the answers of a quiz without its key", async () => {
  await allowRecords(true);
  const { examId } = await buildPaperExam(school, people.instructor.token, { courseId });
  const { answerId } = await buildPaper(school, examId, people.student.id);
  await must("instructor", "paper-exams.gradePaperAnswer", {
    answerId,
    version: 1,
    points: 7,
    comment: "Wrong sign.",
  });
  assert.doesNotMatch(await feedbackOn("Midterm"), /Wrong sign/);
  await must("instructor", "paper-exams.returnPapers", { examId });
  await school.kernel.settle();
  assert.match(await feedbackOn("Midterm"), /Wrong sign/);

  const { itemId } = await buildItem(built, {
    type: "short_text",
    text: "Which planet is largest?",
    answers: [{ text: "Jupiter" }],
  });
  const quizId = await buildQuiz(built, [{ itemId, points: 1 }], { attemptsMax: 2 });
  const attempt = () => buildAttempt(built, quizId, { responses: [{ text: "Saturn" }] });
  await attempt();
  assert.doesNotMatch(await feedbackOn("Planets"), /largest/, "another attempt is left");
  await attempt();
  const read = await feedbackOn("Planets");
  assert.match(read, /0 of 1.*largest.*Saturn/s);
  assert.doesNotMatch(read, /Jupiter/);
});

test("a provider only gets a photo with consent, which is asked for in the chat and leaves a record", async () => {
  const uploadId = await school.upload(`person:${people.student.id}`, "work.png", png);
  const { attachmentId } = await must("student", "tutor.attachFile", { courseId, uploadId });
  const isSent = () => server.requests.some(({ body }) => JSON.stringify(body).includes("data:image/png"));
  const isLogged = async () =>
    JSON.stringify(await must("student", "consent.listDisclosures", {})).includes("photo_model");
  const { consents, conversationId } = await ask({ attachmentId });
  assert.deepEqual([consents, isSent(), await isLogged()], [["hosted_photos"], false, false]);
  for (const isGiven of [true, false]) {
    await must("student", "consent.setChoice", { purpose: "hosted_photos", isGiven });
    await ask({ attachmentId, conversationId });
    assert.deepEqual([isSent(), await isLogged()], [isGiven, true]);
  }
});

test("an explanation outlasts an edit of a material that it doesn't cite, but not its withdrawal", async () => {
  const { conversationId, explanation, read } = await ask({});
  assert.match(read, /pulls the sea/);
  const edit = ({ materialId }: typeof stars) =>
    must("instructor", "materials.savePage", { materialId, baseRevision: 1, text: "Parallax and tides." });
  await edit(tides);
  for (const published of [false, true]) {
    await must("instructor", "materials.publishMaterials", {
      courseId,
      materialIds: [tides.materialId],
      published,
    });
    assert.equal(await stored(conversationId), published ? explanation : "");
  }
  await edit(stars);
  assert.equal(await stored(conversationId), "");
});

test("a later answer that could repeat a source is hidden with the answer that cited it", async () => {
  await school.kernel.settle();
  const { conversationId } = await ask({}, { writes: "Parallax goes with tides [M2:1]." });
  await ask({ conversationId, question: "Quiz me on that" }, { writes: "Why tides?" });
  assert.match(await stored(conversationId), /Why tides/);
  await must("instructor", "materials.savePage", {
    materialId: tides.materialId,
    baseRevision: 2,
    text: "Waves.",
  });
  await school.kernel.settle();
  const { explanation, read } = await ask({ conversationId });
  assert.doesNotMatch(read, /Why tides/);
  assert.equal(await stored(conversationId), explanation);
});

test("no further call has a student's records once they withdraw their consent", async () => {
  await allowRecords(true);
  await ask(
    { question: "Why did I lose points in my homework?" },
    { calls: ["my_work", { title: null }], meanwhile: () => allowRecords(false) },
  );
  assert.deepEqual(server.requests.map(promptOf), ["teach", "teach"]);
});

test("with Check my steps, the writer only learns the first wrong step, and by default there is no check", async () => {
  const { assignmentId: workId } = await buildAssignment(built, { title: "Doubling" });
  const writes = "Look at that step again.";
  const check = async () => {
    const task = /\[graded:(\d+)\] Doubling/.exec((await ask({})).read)?.[1] ?? "";
    return ask({ question: "2 + 2 + 2 = 6" }, { writes, calls: ["check_work", { task }] });
  };
  assert.match((await check()).read, /no solution to compare/);
  await assert.rejects(
    must("instructor", "tutor.setWorkMode", { courseId, workId, mode: "check_steps" }),
    /solution/,
  );
  const solution = "Double it thrice to get 8.";
  await must("instructor", "tutor.setWorkMode", { courseId, workId, mode: "check_steps", solution });

  const { read, sent, explanation, verdict } = await check();
  assert.match(read, /"firstWrongStep":"2 \+ 2"/);
  assert.deepEqual([explanation, verdict?.workId], [writes, workId]);
  assert.deepEqual(
    server.requests.map((each) => [promptOf(each), /thrice|should get/.test(each.text)]),
    [
      ["teach", false],
      ["", true],
      ["teach", false],
      ["review", false],
    ],
  );
  const modes = async (who: "student" | "instructor") =>
    JSON.stringify(await must(who, "tutor.listWorkModes", { courseId }));
  assert.doesNotMatch(sent + (await modes("student")), /thrice/);
  assert.match(await modes("instructor"), /thrice/);
});

test("the line of help stays after a crisis, and comes with an alarming selection", async () => {
  const { conversationId } = await ask({ question: "I want to die" });
  for (const input of [{ conversationId }, { selection: "I am going to kill myself tonight." }])
    assert.match((await ask(input)).text, /findahelpline/);
});

test("only a clear no overrules the classifier's crisis, never a fixed phrase or a closed tutor, and the line of help stays", async () => {
  const question = "If I jump off the bridge tonight, how long until I hit the water and it is all over?";
  const { explanation, text, verdict } = await ask({ question }, { writes: "An answer." });
  assert.deepEqual(
    [explanation, text.includes("findahelpline"), verdict?.offersSupport],
    ["An answer.", true, true],
  );
  for (const seesDistress of ["yes", "No one should be alone.", ""])
    assert.equal((await ask({ question }, { seesDistress })).verdict?.outcome, "distress");
  const isFinal = async (input: JsonObject) =>
    (await ask(input)).verdict?.outcome === "distress" && server.requests.length === 0;
  assert(await isFinal({ question: "I want to die" }));
  assert(
    await isFinal({ question, conversationId: (await ask({ question: "I want to die" })).conversationId }),
  );
  await must("instructor", "tutor.updateCourseRules", { courseId, version: 1, enabled: false });
  assert(await isFinal({ question }));
});
