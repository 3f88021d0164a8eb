/** Teaching assistants neither open a solution early, nor give a second chance after it was open. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import { buildGame, numberQuestion } from "#slices/games/fixtures.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { buildAttempt, buildItem, buildQuiz } from "#slices/quizzes/fixtures.ts";
import { addSamplePackage, valuesOf } from "#slices/scorm/fixtures.ts";
import {
  addMaterial,
  addSheet,
  addWork,
  built,
  call,
  courseId,
  inHours,
  inNewCourses,
  isLocked,
  onlyFor,
  question,
  wait,
} from "./solutions-course.ts";

inNewCourses();

const extension = (activityId: string, who: "student" | "classmate") => ({
  courseId,
  activityId,
  studentId: built.people[who].id,
  closesAt: inHours(3),
});
const solutions = {
  material: (id: string) => addMaterial({ after: [{ kind: "work_over", id }] }),
  sheet: (activityId: string) => addSheet({ activityId }),
  "sheet with the same problem": () => addSheet(),
};

for (const [kind, addSolution] of Object.entries(solutions))
  test(`an assistant extends work until its ${kind} opens, and can't open that by taking the extension back`, async () => {
    const activityId = await addWork({ instructions: question });
    await addSolution(activityId);
    const extend = () => call("activities.setExtension", extension(activityId, "student"), "assistant");
    const { extensionId } = await extend();
    await wait(2);
    await assert.rejects(
      call("activities.removeExtension", { extensionId }, "assistant"),
      /would open the solution/,
    );
    await wait(2);
    await assert.rejects(extend(), /may have read the solution/);
    await assert.rejects(
      call("activities.updateActivity", { activityId, closesAt: inHours(1) }, "assistant"),
      /may have read the solution/,
    );
    await call("activities.duplicateActivity", { activityId }, "assistant");
    await call("activities.setExtension", extension(activityId, "classmate"));
    await assert.rejects(extend(), /may have read the solution/);
  });

async function takenQuiz() {
  const { itemId } = await buildItem(built, numberQuestion(7));
  const quizId = await buildQuiz(built, [{ itemId }], {
    closesAt: inHours(1),
    attemptsMax: 1,
    assignTo: onlyFor("student"),
  });
  return { itemId, quizId, attemptId: await buildAttempt(built, quizId) };
}
const laterSitting = () => ({
  published: true,
  opensAt: inHours(3),
  closesAt: inHours(5),
  assignTo: onlyFor("classmate"),
});

test("keys wait for another section's quiz with the same question, even before it opens", async () => {
  const { itemId, attemptId } = await takenQuiz();
  await buildQuiz(built, [{ itemId }], laterSitting());
  for (const isShown of [false, false, true]) {
    await wait(2);
    assert.equal((await call("quizzes.reviewAttempt", { attemptId }, "student")).showsSolutions, isShown);
  }
});

test("an assistant can't close or delete another section's duplicate of started work", async () => {
  const { activityId } = await call("activities.duplicateActivity", {
    activityId: (await takenQuiz()).quizId,
  });
  await call("activities.updateActivity", { activityId, ...laterSitting() });
  await assert.rejects(call("activities.updateActivity", { activityId, closesAt: inHours(4) }, "assistant"), {
    code: "forbidden",
  });
  await assert.rejects(call("activities.deleteActivity", { activityId }, "assistant"), { code: "forbidden" });
});

for (const way of ["an extension", "a date"])
  test(`after an instructor reopens a quiz with ${way}, an assistant can't let in students who saw the keys`, async () => {
    const { quizId: activityId } = await takenQuiz();
    const assign = (assignees: JsonObject[]) =>
      call("activities.updateActivity", { activityId, assignTo: { everyoneElse: true, assignees } });
    await assign([]);
    await wait(2);
    if (way === "an extension") {
      const { warnings } = await call("activities.setExtension", extension(activityId, "classmate"));
      assert.match(warnings.join(), /already have seen the correct answers/);
    } else await assign([{ kind: "student", id: built.people.classmate.id, closesAt: inHours(3) }]);
    for (const extraAttempts of [0, 1])
      await assert.rejects(
        call("activities.setExtension", { ...extension(activityId, "student"), extraAttempts }, "assistant"),
        /may have seen the correct answers/,
      );
  });

test("a solution stays open when its work is duplicated for another task", async () => {
  const id = await addWork({ instructions: "Explain water." });
  const materialId = await solutions.material(id);
  await wait(2);
  const { activityId } = await call("activities.duplicateActivity", { activityId: id });
  assert.equal(await isLocked(materialId), true);
  await call("assignments.updateAssignment", {
    assignmentId: activityId,
    version: 1,
    instructions: "Count the planets.",
  });
  assert.equal(await isLocked(materialId), false);
});

test("an assistant submits for a student until the solution opens", async () => {
  const assignmentId = await addWork();
  const materialId = await solutions.material(assignmentId);
  async function submit(who: "student" | "classmate", as: "assistant" | "instructor") {
    const uploadId = await built.test.upload(`person:${built.people[as].id}`, "a.txt", Buffer.from("Pi"));
    const studentId = built.people[who].id;
    return call(
      "assignments.submitForStudent",
      { assignmentId, studentId, uploadId, reason: "By email" },
      as,
    );
  }
  await submit("student", "assistant");
  await wait(2);
  await call("materials.removeMaterial", { materialId });
  for (const who of ["student", "classmate"] as const)
    await assert.rejects(submit(who, "assistant"), /may have read the solution/);
  await submit("classmate", "instructor");
});

test("after a quiz, an assistant can edit its pool, but not what was drawn from it", async () => {
  const category = ["Final"];
  const drawn = await buildItem(built, numberQuestion(7), { category });
  const slots = [{ draw: { pool: { category }, count: 1 }, points: 1 }];
  await buildAttempt(built, await buildQuiz(built, slots, { closesAt: inHours(1) }));
  await wait(2);
  const edit = ({ itemId }: typeof drawn) =>
    call("question-bank.updateItem", { itemId, version: 1, content: numberQuestion(9) }, "assistant");
  await assert.rejects(edit(drawn), { code: "forbidden" });
  await edit(await buildItem(built, numberQuestion(8), { category }));
});

test("an assistant can't reopen a graded game through one student's dates", async () => {
  const { gameId } = await buildGame(built, {
    isGraded: true,
    closesAt: inHours(1),
    settings: { pace: "homework" },
  });
  await call("games.startHomework", { gameId, name: "Owl" }, "student");
  await wait(2);
  const assignees = [{ kind: "student", id: built.people.classmate.id, closesAt: inHours(3) }];
  await assert.rejects(
    call(
      "activities.updateActivity",
      { activityId: gameId, assignTo: { everyoneElse: true, assignees } },
      "assistant",
    ),
    { code: "forbidden" },
  );
  await assert.rejects(call("activities.setExtension", extension(gameId, "classmate"), "assistant"), {
    code: "forbidden",
  });
});

test("a solution opens when all papers are returned, and students can ask about it", async () => {
  const { examId } = await buildPaperExam(built.test, built.people.instructor.token, { courseId });
  await call("activities.updateActivity", { activityId: examId, assignTo: onlyFor("student") });
  const materialId = await solutions.material(examId);
  const { answerId } = await buildPaper(built.test, examId, built.people.student.id);
  await call("paper-exams.gradePaperAnswer", { answerId, version: 1, points: 7 });
  assert.equal(await isLocked(materialId), true);
  await call("paper-exams.returnPapers", { examId });
  assert.equal(await isLocked(materialId), false);
  await call("materials.recordReading", { materialId }, "student");
  assert.equal((await call("materials.listRecentReading", { courseId }, "student")).items.length, 1);
  const progress = JSON.stringify(await call("progress.getCourseProgress", { courseId }, "student"));
  assert.ok(progress.includes(materialId) && !progress.includes('"state":"locked"'));
  await call("forum.createThread", { courseId, materialId, title: "Step 2", body: "Why pi?" }, "student");
  await built.test.kernel.settle();
  const { items } = await call("search.search", { courseId, text: "telescope" }, "student");
  assert.ok(JSON.stringify(items).includes(materialId));
});

test("a student without a paper may still take the exam, so neither a 0 for that nor an assistant opens its solution", async () => {
  const { examId } = await buildPaperExam(built.test, built.people.instructor.token, { courseId });
  await call("activities.updateActivity", { activityId: examId, assignTo: onlyFor("student") });
  const materialId = await solutions.material(examId);
  const file = Buffer.from(`Email,Midterm\n${built.people.student.email},EX`);
  const uploadId = await built.test.upload(`person:${built.people.assistant.id}`, "grades.csv", file);
  const { importId } = await built.test.must<{ importId: string }>(
    built.people.assistant.token,
    "grades.uploadGradeImport",
    { courseId, uploadId },
  );
  await built.test.kernel.settle();
  await call("grades.applyGradeImport", { importId }, "assistant");
  await built.test.kernel.settle();
  assert.equal(await isLocked(materialId), true);

  const zero = { columnId: examId, studentId: built.people.student.id, points: 0, excused: false };
  await call("grades.setGradeCells", { courseId, cells: [{ ...zero, version: 1, isForMissing: true }] });
  assert.equal(await isLocked(materialId), true);
  for (const change of [{}, { points: null, excused: true }])
    await assert.rejects(
      call("grades.setGradeCells", { courseId, cells: [{ ...zero, version: 2, ...change }] }, "assistant"),
      { code: "forbidden" },
    );
});

const onRelease = { reviewGrade: "on_release", reviewAnswers: "on_release", reviewSolutions: "on_release" };
const mars = { type: "short_text", text: "Red?", answers: [{ text: "Mars" }] };

test("releasing an exam that is still open doesn't show the key of a quiz with the same question", async () => {
  const withoutKeys = { reviewGrade: "on_release", reviewAnswers: "never", reviewSolutions: "never" };
  for (const review of [onRelease, withoutKeys]) {
    const { itemId } = await buildItem(built, mars);
    const attemptId = await buildAttempt(
      built,
      await buildQuiz(built, [{ itemId }], { closesAt: inHours(1) }),
    );
    const quizId = await buildQuiz(built, [{ itemId }], { isExam: true, ...review });
    await wait(2);
    await call("quizzes.releaseResults", { quizId, holdsKeys: review === onRelease });
    assert.partialDeepStrictEqual(await call("quizzes.reviewAttempt", { attemptId }, "student"), {
      showsSolutions: false,
    });
  }
});

test("skills show no marks that are held for another sitting", async () => {
  const { itemId } = await buildItem(built, mars);
  const { skillId } = await built.test.must<{ skillId: string }>(
    built.people.instructor.token,
    "skills.createSkill",
    { courseId, title: "Planets" },
  );
  await call("skills.setTaskSkill", { courseId, taskId: itemId, skillId });
  const sitting = (who: "student" | "classmate", hours: number) =>
    buildQuiz(built, [{ itemId }], { closesAt: inHours(hours), assignTo: onlyFor(who), ...onRelease });
  const quizId = await sitting("student", 1);
  await sitting("classmate", 4);
  await buildAttempt(built, quizId, { responses: [{ text: "Mars" }] });
  await wait(2);
  await call("quizzes.releaseResults", { quizId, holdsKeys: true });
  const sessions = async () =>
    (
      await built.test.must<{ sessions: [] }>(built.people.student.token, "skills.explainMastery", {
        courseId,
        skillId,
      })
    ).sessions.length;
  assert.equal(await sessions(), 0);
  await wait(3);
  assert.equal(await sessions(), 1);
});

test("neither everyone's first score nor its due date ends a package, which accepts better scores", async () => {
  const sample = { courseId, title: "Safety", isPublished: true, number: 1 };
  const packageId = await addSamplePackage(built.test.kernel, sample);
  const materialId = await solutions.material(packageId);
  const values = valuesOf({ "core.score.raw": "20" });
  for (const who of ["student", "classmate"] as const)
    await call("scorm.saveScormAttempt", { packageId, values }, who);
  assert.equal(await isLocked(materialId), true);
  await call("activities.updateActivity", { activityId: packageId, dueAt: inHours(1) });
  await wait(2);
  assert.equal(await isLocked(materialId), true);
});

test("staff see until when a solution is locked, and are told when an extension locks it again", async () => {
  const activityId = await addWork();
  await solutions.material(activityId);
  const waits = async (as: "instructor" | "student" = "instructor") =>
    (await call("materials.getCourseContents", { courseId }, as)).items[0]?.waitsFor;
  assert.deepEqual(await waits(), [{ title: "Homework", until: inHours(1) + afterClosingMs }]);
  assert.equal(await waits("student"), undefined);
  await wait(2);
  assert.equal(await waits(), undefined);
  const { warnings } = await call("activities.setExtension", extension(activityId, "student"));
  assert.match(warnings.join(), /already have read the solution/);
});

for (const isDraft of [false, true])
  test(`an assistant can't open keys through ${isDraft ? "a draft duplicate" : "a separate quiz"} for another section`, async () => {
    const { itemId, quizId } = await takenQuiz();
    const activityId = isDraft
      ? (await call("activities.duplicateActivity", { activityId: quizId })).activityId
      : await buildQuiz(built, [{ itemId }]);
    await call("activities.updateActivity", { activityId, ...laterSitting(), published: !isDraft });
    await wait(2);
    const update = (change: JsonObject) =>
      call("activities.updateActivity", { activityId, ...change }, "assistant");
    await assert.rejects(update({ published: isDraft }), /correct answers/);
    await assert.rejects(
      update({ published: true, opensAt: null, closesAt: inHours(0.1) }),
      /correct answers/,
    );
    await update({ closesAt: inHours(9) });
  });

test("after a quiz for everyone, keys wait for a later one for an absent student", async () => {
  const { itemId, quizId, attemptId } = await takenQuiz();
  await call("activities.updateActivity", {
    activityId: quizId,
    assignTo: { everyoneElse: true, assignees: [] },
  });
  await buildQuiz(built, [{ itemId }], laterSitting());
  await wait(2);
  assert.equal((await call("quizzes.reviewAttempt", { attemptId }, "student")).showsSolutions, false);
});
