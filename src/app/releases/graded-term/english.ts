/** A course by points, without late days, that has every way of grading by hand. Kim is its teaching assistant. */
import { present } from "#base/assert.ts";
import { adding } from "../term/add-work.ts";
import { addCourse, type Course } from "../term/course.ts";
import { doing } from "../term/do-work.ts";
import type { Story } from "../term/keeping.ts";
import { day, type Term } from "../term/term.ts";
import { firstDay, grading, lastDay } from "./grading.ts";

const late = { dueAt: day(84), latePolicy: "per_day", latePercent: 10 };

export async function* english(term: Term): Story {
  yield firstDay;
  const course = await addCourse(term, {
    ...{ code: "ENG", title: "English", timeZone: "America/New_York" },
    teams: [
      ["ada", "ben"],
      ["cleo", "dev"],
    ],
  });
  const { courseId, idOf, groupSetId } = course;
  const [add, work, staff] = [adding(course), doing(course), grading(course)];
  await term.teach("courses.enrollPerson", {
    courseId,
    email: term.person("kim").email,
    role: "teaching_assistant",
  });
  await course.setScheme({ method: "points", missing: "ignored" });
  await add.assignment("Sonnet", { ...late, pointsMax: 20 });
  for (const title of ["Moved", "Recalculated"]) await add.assignment(title, late);
  await add.assignment("Revised", { ...late, resubmission: "after_release" });
  await add.assignment("Play", { ...late, groupSetId });
  await add.assignment("Thesis", { dueAt: day(84) });
  await add.assignment("Blind", { ...late, isAnonymous: true });
  await add.column("Recital");
  await term.teach("assignments.updateGrading", {
    assignmentId: idOf("Thesis"),
    version: 0,
    workflow: "double_blind",
  });

  yield 80;
  for (const title of ["Sonnet", "Revised", "Play", "Thesis", "Blind"]) await work.submit("ada", title);
  for (const title of ["Revised", "Thesis"]) await work.submit("ben", title);
  await staff.grade("Revised", "ada", { points: 80 });
  await staff.grade("Revised", "ben", { points: 40 });
  await work.release("Revised");
  await takeQuizzes(course);

  yield 87;
  for (const title of ["Sonnet", "Moved", "Recalculated", "Blind"])
    for (const who of ["ben", "cleo"] as const) await work.submit(who, title);
  await work.submit("cleo", "Play");
  for (const who of ["ada", "ben"] as const) await work.submit(who, "Revised");

  yield 95;
  await gradeByRubric(course);
  // Ada keeps what she earned on time, and Ben gains.
  for (const who of ["ada", "ben"] as const) await staff.grade("Revised", who, { points: 90 });
  for (const title of ["Moved", "Recalculated", "Blind"]) {
    await staff.grade(title, "ben", { points: 90 });
    await staff.grade(title, "cleo", { points: 70, waivesLateness: title === "Moved" });
  }
  await staff.grade("Play", "ada", { points: 88 });
  await staff.grade("Play", "cleo", {
    points: 80,
    adjustments: [{ studentId: term.person("dev").id, points: 60 }],
  });
  for (const [by, points] of [
    ["grace", 72],
    ["kim", 64],
  ] as const)
    for (const who of ["ada", "ben"] as const) await staff.grade("Thesis", who, { points }, { by });
  await staff.grade("Thesis", "ada", { points: 70 }, { operation: "agreeGrade" });
  for (const title of ["Revised", "Moved", "Recalculated", "Play", "Thesis"]) await work.release(title);
  // In 0.4, a late deduction stays until someone recalculates it. These changes leave it too high in "Moved", and too low in "Play".
  await staff.extend("Moved", "ben", day(88));
  await staff.change("Play", { latePercent: 20 });
  await staff.change("Recalculated", { dueAt: day(85) });
  const assignmentId = idOf("Recalculated");
  const { version } = await term.teach<{ version: number }>("assignments.previewLateDeductions", {
    assignmentId,
  });
  await term.teach("assignments.recalculateLateDeductions", { assignmentId, version });

  yield lastDay;
  await staff.change("Recalculated", { pointsMax: 30, scalesGrades: true });
  await staff.enter("Recital", "ada", 45);
  await course.updateColumn("Recital", { pointsMax: 60 });
  const submissionIds = [await staff.submissionOf("cleo", "Moved")];
  await term.teach("assignments.hideGrades", {
    assignmentId: idOf("Moved"),
    submissionIds,
    reason: "Too early",
  });
  return course;
}

/** With a deduction, an accepted regrade request and an open one. */
async function gradeByRubric(course: Course): Promise<void> {
  const { term } = course;
  const staff = grading(course);
  const assignmentId = course.idOf("Sonnet");
  const levels = [
    { title: "Flowing", points: 10 },
    { title: "Halting", points: 4 },
  ];
  const criteria = ["Meter", "Rhyme"].map((title) => ({ title, levels }));
  await term.teach("assignments.setRubric", { assignmentId, version: 0, criteria });
  type Criterion = { criterionId: string; levels: { levelId: string }[] };
  const { rubric } = await term.teach<{ rubric: { criteria: Criterion[] } }>("assignments.getRubric", {
    assignmentId,
  });
  const chosen = (...places: number[]) =>
    rubric.criteria.map(({ criterionId, levels }, at) => ({
      criterionId,
      levelId: present(levels[places[at] ?? 0], "the criterion has this level").levelId,
    }));
  const deductionIds = [await staff.addDeduction("Sonnet", { title: "Thirteen lines", points: 2 })];
  await staff.grade("Sonnet", "ada", { levels: chosen(0, 1), feedback: "Read it aloud." });
  await staff.grade("Sonnet", "ben", { levels: chosen(0, 0), deductionIds }, { by: "kim" });
  await staff.grade("Sonnet", "cleo", { levels: chosen(1, 1) });
  await doing(course).release("Sonnet");
  await term.school().finishWork();
  const ask = async (who: "ada" | "cleo") =>
    term.act<{ regradeRequestId: string }>(who, "assignments.openRegradeRequest", {
      submissionId: await staff.submissionOf(who, "Sonnet"),
      reason: "It does rhyme.",
    });
  const { regradeRequestId } = await ask("ada");
  await ask("cleo");
  const accepts = { regradeRequestId, answer: "So it does." };
  await staff.grade("Sonnet", "ada", { levels: chosen(0, 0), reason: "Regraded", accepts });
}

/** Each way of choosing among attempts, a corrected question, and essays that are graded or still wait. */
async function takeQuizzes(course: Course): Promise<void> {
  const { term, courseId, idOf } = course;
  const [add, work, staff] = [adding(course), doing(course), grading(course)];
  for (const gradeMethod of ["highest", "latest", "first", "average"]) {
    const title = `Quiz, ${gradeMethod}`;
    await add.quiz(title, { closesAt: day(84), attemptsMax: 3, gradeMethod });
    for (const answer of ["7", "6"]) await work.take("ada", title, answer);
    for (const answer of ["6", "7"]) await work.take("ben", title, answer);
  }
  for (const [title, action] of Object.entries({ Credited: "full_credit", Shortened: "dropped" })) {
    // Answers stay hidden while another graded quiz asks the same.
    const itemId = await course.addQuestion(`How many stanzas has “${title}”?`);
    const essayId = await term.create(`Essay in ${title}`, "itemId", "question-bank.createItem", {
      courseId,
      content: { type: "essay", text: `Describe “${title}”.` },
    });
    const slots = [
      { itemId, points: 4 },
      { itemId: essayId, points: 6 },
    ];
    await add.quiz(title, { parts: [{ slots }], reviewGrade: "after_submit", reviewAnswers: "after_submit" });
    for (const who of ["ada", "ben", "cleo"] as const) await work.take(who, title, "6", "A poem.");
    const answerId = await staff.gradeAnswer(title, essayId, { points: 4.5, comment: "How long?" });
    await staff.gradeAnswer(title, essayId, { points: 6 });
    await term.teach("quizzes.regradeItem", { quizId: idOf(title), itemId, itemVersion: 1, action });
    await term.school().finishWork();
    await term.act("ada", "quizzes.requestAnswerRegrade", { answerId, reason: "It's all there." });
  }
}
