/** The late rules that syllabi have, from the setting to every page that shows the grade. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { OutputOf } from "#app/client-types.ts";
import { grading } from "#app/releases/graded-term/grading.ts";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import { day } from "#app/releases/term/term.ts";
import type { JsonObject } from "#base/json.ts";
import { ask, termFor } from "./pages.ts";

/** Work in these tests is due at this time, and submitted a day and a half later. */
const [dueAt, late] = [day(3), day(4) + 12 * 3_600_000];

const because = (reason: RegExp) => (error: Error) => reason.test(String(error.cause));

async function courseFor(t: TestContext) {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  async function pointsOf(who: "ada" | "ben", title: string) {
    const { cells } = await ask(course, who, "grades.getStudentGrades");
    return cells.find(({ columnId }) => columnId === course.idOf(title))?.points;
  }
  const wait = () => term.skipTo(late);
  return { term, course, pointsOf, wait, add: adding(course), work: doing(course), staff: grading(course) };
}

test("a deduction is a share of the points earned, a share of the maximum, or points", async (t) => {
  const { term, course, pointsOf, wait, add, work, staff } = await courseFor(t);
  await add.assignment("Sheet", {
    dueAt,
    pointsMax: 30,
    latePolicy: "per_day",
    lateUnit: "points",
    latePoints: 2.5,
  });
  await wait();
  const assignmentId = course.idOf("Sheet");
  const mine = () =>
    term.act<OutputOf<"assignments.getMySubmission">>("ada", "assignments.getMySubmission", { assignmentId });
  assert.partialDeepStrictEqual((await mine()).terms.lateCost, { latePoints: 5, latePercent: 17 });
  await work.submit("ada", "Sheet");
  await staff.grade("Sheet", "ada", { points: 20 });
  await work.release("Sheet");

  for (const [change, expected] of [
    [{}, 15],
    [{ lateFloorPercent: 90 }, 17],
    [{ lateUnit: "percent_of_maximum", latePercent: 10, lateFloorPercent: 0 }, 14],
    [{ lateUnit: "percent_of_grade" }, 16],
    [{ latePolicy: "fixed", lateUnit: "points", latePoints: 25 }, 0],
  ] as const) {
    await staff.change("Sheet", change);
    const shown = [await pointsOf("ada", "Sheet"), (await mine()).submission?.grade?.points];
    assert.deepEqual(shown, [expected, expected], JSON.stringify(change));
  }
  await assert.rejects(staff.change("Sheet", { latePoints: 0 }), because(/Enter the points to deduct/));
});

test("one student can have more late days, also for handwritten homework", async (t) => {
  const { term, course, pointsOf, wait, staff } = await courseFor(t);
  const { courseId } = course;
  const studentId = term.person("ada").id;
  const giveOneMore = () => term.teach("activities.setExtension", { courseId, studentId, extraLateDays: 1 });
  await assert.rejects(giveOneMore(), because(/This course has no late days/));
  await course.setScheme({ lateDays: 1 });
  await giveOneMore();
  await term.teach("activities.setExtension", { courseId, studentId, timeFactor: 2, extraLateDays: 1 });
  assert.partialDeepStrictEqual(await ask(course, "ada", "grades.getStudentGrades"), {
    lateDaysInAll: 2,
    lateDaysLeft: 2,
  });

  await staff.addPaperExam("Proof", { isHomework: true });
  const examId = course.idOf("Proof");
  await term.teach("activities.updateActivity", {
    activityId: examId,
    dueAt,
    latePolicy: "per_day",
    latePercent: 10,
  });
  await wait();
  for (const who of ["ada", "ben"] as const) {
    await staff.writePaper(who, "Proof");
    await staff.gradePaper("Proof", who, { points: 8 });
  }
  await term.teach("paper-exams.returnPapers", { examId });
  assert.deepEqual([await pointsOf("ada", "Proof"), await pointsOf("ben", "Proof")], [8, 7.2]);
  const { paper } = await term.act<OutputOf<"paper-exams.getMyPaper">>("ben", "paper-exams.getMyPaper", {
    examId,
  });
  assert.partialDeepStrictEqual(paper, { points: 7.2, lateDeduction: { rawPoints: 8, latePercent: 10 } });
});

test("work that replaces other work takes late days if that work counts", async (t) => {
  const { term, course, wait, add, work } = await courseFor(t);
  await course.setScheme({ lateDays: 3 });
  await add.assignment("Test", {});
  await add.assignment("Retake", { dueAt, latePolicy: "per_day", latePercent: 10 });
  await wait();
  await work.submit("ada", "Retake");
  async function daysLeftWith(title: string, changes: JsonObject) {
    await term.teach("activities.updateActivity", { activityId: course.idOf(title), ...changes });
    return (await ask(course, "ada", "grades.getStudentGrades")).lateDaysLeft;
  }
  const replacing = (rule: string) => ({ replaces: { rule, activityIds: [course.idOf("Test")] } });
  assert.equal(await daysLeftWith("Retake", { countsInTotal: false }), 3);
  assert.equal(await daysLeftWith("Retake", replacing("if_better")), 1);
  assert.equal(await daysLeftWith("Retake", { countsInTotal: true, ...replacing("make_up") }), 1);
  assert.equal(await daysLeftWith("Test", { countsInTotal: false }), 3);
});
