/** A weighted course with every kind of work and late days. It includes the ways in which 0.4 spends those wrongly. */
import { addEveryKind, adding } from "../term/add-work.ts";
import { addCourse } from "../term/course.ts";
import { doEveryKind, doing } from "../term/do-work.ts";
import type { Story } from "../term/keeping.ts";
import { day, type Term } from "../term/term.ts";
import { firstDay, grading, lastDay } from "./grading.ts";

export async function* physics(term: Term): Story {
  yield firstDay;
  const course = await addCourse(term, {
    ...{ code: "PHY", title: "Physics" },
    teams: [
      ["ada", "ben"],
      ["cleo", "dev"],
      ["eli", "fay", "gus"],
    ],
  });
  const { courseId, idOf } = course;
  const [add, work, staff] = [adding(course), doing(course), grading(course)];
  await course.setScheme({
    ...{ method: "weighted", missing: "zero", lateDays: 3, lateDaysEach: 2 },
    letters: Object.entries({ A: 70, B: 50, C: 30, F: 0 }).map(([letter, from]) => ({ letter, from })),
    categories: [
      { title: "Sheets", weight: 40, dropLowest: 1 },
      { title: "Exams", weight: 60 },
      { title: "Practice", weight: 0 },
    ],
  });
  await addEveryKind(course, 1, { classAt: day(80, 7), dueAt: day(84) });
  const perDay = { latePolicy: "per_day", latePercent: 10 };
  await add.assignment("Warm-up", { dueAt: day(83), ...perDay });
  await add.assignment("Sheet 1", { dueAt: day(85), ...perDay, resubmission: "after_release" });
  await add.assignment("Sheet 2", { dueAt: day(86), ...perDay, lateFloorPercent: 70 });
  await add.assignment("Sheet 3", { dueAt: day(86, 23), latePolicy: "fixed", latePercent: 20 });
  await add.assignment("Lab report", { dueAt: day(86), ...perDay, groupSetId: course.groupSetId });
  await add.column("Bonus", { pointsMax: 0 });
  const questionId = await staff.addPaperExam("Midterm");
  await staff.addPaperExam("Final");
  await staff.addPaperExam("Derivation", { isHomework: true });
  await term.teach("activities.updateActivity", { activityId: idOf("Derivation"), dueAt: day(85) });
  await course.categorize("Practice", "Warm-up");
  await course.categorize("Exams", "Midterm", "Final", "Quiz 1");

  yield 80;
  await doEveryKind(course, 1, "ada", 90);
  await doEveryKind(course, 1, "dev", 40);
  await work.submit("ada", "Project 1");
  for (const title of ["Warm-up", "Sheet 1", "Sheet 2", "Sheet 3"]) await work.submit("ada", title);
  await work.submit("eli", "Sheet 1");
  await staff.grade("Sheet 1", "eli", { points: 50 });
  await work.release("Sheet 1");
  await staff.writePaper("ada", "Derivation");

  yield 88;
  await work.review("ada", "Review 1");
  // Ben's late days are spent on work without weight, and Cleo's on work whose grade was typed into the gradebook. Dev has too
  // few late days.
  for (const title of ["Warm-up", "Sheet 2"]) await work.submit("ben", title);
  for (const who of ["cleo", "dev"] as const)
    for (const title of ["Sheet 1", "Sheet 2"]) await work.submit(who, title);
  // Eli's revision is never graded, so it takes no days.
  for (const title of ["Sheet 1", "Sheet 2"]) await work.submit("eli", title);
  for (const who of ["fay", "gus"] as const) await work.submit(who, "Sheet 3");
  await work.submit("fay", "Lab report");
  await staff.writePaper("ben", "Derivation");
  for (const who of ["ada", "ben", "cleo", "gus"] as const) await staff.writePaper(who, "Midterm");

  yield 95;
  await work.submit("fay", "Sheet 2");
  for (const [title, students] of Object.entries({
    "Essay 1": ["ada", "dev"],
    "Project 1": ["ada"],
    "Warm-up": ["ada", "ben"],
    "Sheet 1": ["ada", "cleo", "dev"],
    "Sheet 2": ["ada", "ben", "cleo", "dev", "eli", "fay"],
    "Sheet 3": ["ada", "fay", "gus"],
    "Lab report": ["fay"],
  } as const)) {
    for (const [at, who] of students.entries()) await staff.grade(title, who, { points: 100 - 2.5 * at });
    await work.release(title);
  }
  await staff.enter("Sheet 1", "cleo", 80);
  await staff.enter("Bonus", "ada", 5);
  // In 0.4, this brings back the deduction that late days had covered.
  await staff.change("Sheet 3", { latePolicy: "none", latePercent: 0 });
  await staff.extend("Sheet 1", "dev", day(87));

  const deductionIds = [
    await staff.addDeduction("Midterm", { partId: questionId, title: "No units", points: 1.5 }),
  ];
  for (const [who, points] of [
    ["ada", 10],
    ["ben", 7],
    ["cleo", 3],
    ["gus", 5],
  ] as const)
    await staff.gradePaper("Midterm", who, {
      points,
      ...(who === "ben" && { deductionIds, comment: "Units!" }),
    });
  for (const who of ["ada", "ben"] as const) await staff.gradePaper("Derivation", who, { points: 8 });
  for (const title of ["Midterm", "Derivation"])
    await term.teach("paper-exams.returnPapers", { examId: idOf(title) });
  const examId = idOf("Midterm");
  await term.act("cleo", "paper-exams.requestPaperRegrade", { examId, questionId, reason: "See the back." });
  // In 0.4, points above the new maximum are cut off.
  const { version, questions } = await term.teach<{ version: number; questions: object[] }>(
    "paper-exams.getPaperExamLayout",
    { examId },
  );
  const fewer = questions.map((question) => ({ ...question, points: 6 }));
  await term.teach("paper-exams.savePaperQuestions", { examId, version, questions: fewer });
  await course.remove("gus");

  yield 110;
  for (const who of ["ada", "ben"] as const) await staff.writePaper(who, "Final");
  await staff.gradePaper("Final", "ada", { points: 9.25 });
  const curve = (title: string, method: string, amount: number, isCapped: boolean) =>
    term.teach("grades.curveGradeColumn", {
      courseId,
      columnId: idOf(title),
      curve: { method, amount, isCapped },
    });
  await curve("Midterm", "add", 1, true);
  await curve("Sheet 2", "multiply", 1.05, false);
  for (const [who, given] of [
    ["dev", { letter: "I" }],
    ["eli", { percent: 71.5 }],
  ] as const)
    await term.teach("grades.overrideTotal", {
      courseId,
      studentId: term.person(who).id,
      reason: "Was ill",
      ...given,
    });
  await staff.finalize("ada", "ben", "cleo", "dev", "eli", "fay");

  yield lastDay;
  await staff.enter("Sheet 1", "cleo", 85, 2);
  return course;
}
