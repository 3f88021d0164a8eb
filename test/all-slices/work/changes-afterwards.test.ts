/** What happens after a deadline never erases missing work, or loses work that was done. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { OperationName, OutputOf } from "#app/client-types.ts";
import { grading } from "#app/releases/graded-term/grading.ts";
import { adding } from "#app/releases/term/add-work.ts";
import { addCourse } from "#app/releases/term/course.ts";
import { doing } from "#app/releases/term/do-work.ts";
import { day, type Student } from "#app/releases/term/term.ts";
import { assertEvery } from "#base/assert-every.ts";
import type { JsonObject } from "#base/json.ts";
import { agreedStates, ask, requireFactsRecorded, termFor } from "./pages.ts";

test("changes afterwards", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, {
    code: "BIO",
    title: "Biology",
    teams: [["ada", "fay"], ["ben"], ["cleo"]],
  });
  const { groupSetId, idOf } = course;
  const [add, work] = [adding(course), doing(course)];
  const cleo = term.person("cleo");
  const { sectionId } = await ask(course, "grace", "courses.createSection", { name: "Evening" });
  const putIn = (sectionIds: string[]) =>
    ask(course, "grace", "courses.setSectionsOfPeople", { people: [{ personId: cleo.id, sectionIds }] });
  const enrollAs = (role: string) =>
    ask(course, "grace", "courses.enrollPerson", { email: cleo.email, role });
  await putIn([sectionId]);
  await add.assignment("Essay", {
    dueAt: day(1),
    assignTo: { everyoneElse: false, assignees: [{ kind: "section", id: sectionId }] },
  });
  await add.assignment("Project", { dueAt: day(1), groupSetId });

  await t.test("a student has their earlier team's work again if the new team withdraws", async () => {
    await work.submit("ada", "Project");
    await course.putInTeam("fay", 1);
    await work.submit("ben", "Project");
    await term.act("ben", "assignments.withdrawSubmission", { assignmentId: idOf("Project"), attempt: 1 });
    await work.grade("Project", { ada: 90 });
    await work.release("Project");
    assert.equal((await agreedStates(course, "fay")).Project, "graded");
    await requireFactsRecorded(course);
  });

  await term.skipTo(day(2));
  const changes = {
    "leaving the section and coming back": [() => putIn([]), () => putIn([sectionId])],
    "being an observer for a while": [() => enrollAs("observer"), () => enrollAs("student")],
    "being removed as an observer": [
      () => enrollAs("observer"),
      () => course.remove("cleo"),
      () => enrollAs("student"),
    ],
    "coming back as an observer first": [
      () => course.remove("cleo"),
      () => enrollAs("observer"),
      () => enrollAs("student"),
    ],
    "leaving the team": [
      () => term.teach("courses.setGroupOfPerson", { groupSetId, personId: cleo.id, groupId: null }),
    ],
  };
  for (const [title, steps] of Object.entries(changes))
    await t.test(`work is still missing after ${title}`, async () => {
      for (const step of steps) await step();
      assert.deepEqual(await agreedStates(course, "cleo"), { Essay: "missing", Project: "missing" });
    });

  await t.test("the duplicate of a graded discussion has its own thread", async () => {
    await add.discussion("Debate", day(9));
    const copy = await term.teach<{ activityId: string }>("activities.duplicateActivity", {
      activityId: idOf("Debate"),
      title: "Again",
    });
    await term.teach("activities.updateActivity", { activityId: copy.activityId, published: true });
    const { items } = await ask(course, "ada", "forum.listThreads", { assignmentId: copy.activityId });
    await term.act("ada", "forum.replyToThread", { threadId: items[0]?.threadId ?? "", body: "I agree." });
    assert.partialDeepStrictEqual(await agreedStates(course, "ada"), { Debate: "to_do", Again: "submitted" });
    await term.teach("activities.deleteActivity", { activityId: idOf("Debate") });
    const { counts } = await ask(course, "grace", "courses.previewCourseCopy");
    assert.equal(counts.find(({ choice }) => choice === "discussions")?.items, 1);
  });

  await t.test(
    "the work of a student who has left can be matched and graded, and is in no count or statistic",
    async () => {
      const staff = grading(course);
      await add.quiz("Quiz", {});
      await add.assignment("Report", {});
      const questionId = await staff.addPaperExam("Exam");
      const examId = idOf("Exam");
      for (const who of ["ada", "ben"] as const) {
        await work.take(who, "Quiz", "7");
        await staff.writePaper(who, "Exam");
        await staff.gradePaper("Exam", who, { points: who === "ada" ? 5 : 8 });
      }
      const submissionId = await work.submit("ben", "Report");
      await term.teach("paper-exams.returnPapers", { examId });
      await term.act("ben", "paper-exams.requestPaperRegrade", { examId, questionId, reason: "Why 8?" });
      const { total } = await term.teach<OutputOf<"paper-exams.getPaperStatistics">>(
        "paper-exams.getPaperStatistics",
        { examId },
      );
      assert.equal(total.standardDeviation, 2.12, "that of a sample, as for quizzes");
      await course.remove("ben");

      const teach = <Name extends OperationName>(name: Name, input: JsonObject) =>
        term.teach<OutputOf<Name>>(name, input);
      const counts = {
        quiz: (await teach("quizzes.getQuizStatistics", { quizId: idOf("Quiz") })).students,
        exam: (await teach("paper-exams.getPaperStatistics", { examId })).total.count,
        report: (await teach("assignments.getAssignment", { assignmentId: idOf("Report") })).counts?.toGrade,
        requests: (await ask(course, "grace", "grades.getFinalGrades")).regradeRequests.length,
      };
      assert.deepEqual(counts, { quiz: 1, exam: 1, report: 0, requests: 0 });
      await work.gradeSubmission(submissionId, 50);
      const { paperId } = await teach("paper-exams.getPaperAnswer", { answerId: idOf("Exam by ben") });
      await teach("paper-exams.unmatchPaper", { paperId });
      const { withoutPaper, formerStudents } = await teach("paper-exams.listPapersToMatch", { examId });
      const studentId = term.person("ben").id;
      assert.partialDeepStrictEqual(formerStudents, [{ personId: studentId }]);
      assertEvery(withoutPaper, ({ personId }) => personId !== studentId);
      await teach("paper-exams.matchPapers", { examId, matches: [{ paperId, studentId }] });
    },
  );
});

test("no one has missed work whose deadline passed in the trash", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const dueDays = { Before: 1, During: 3, After: 5 };
  for (const [title, due] of Object.entries(dueDays))
    await adding(course).assignment(title, { dueAt: day(due), latePolicy: "fixed", latePercent: 50 });
  const forAll = async (operation: string) => {
    for (const title of Object.keys(dueDays)) await term.teach(operation, { activityId: course.idOf(title) });
  };
  await term.skipTo(day(2));
  await forAll("activities.deleteActivity");
  await term.skipTo(day(4));
  await forAll("activities.restoreActivity");
  await term.skipTo(day(6));
  assert.deepEqual(await agreedStates(course, "ada"), {
    Before: "missing",
    During: "to_do",
    After: "missing",
  });
  const work = doing(course);
  for (const title of Object.keys(dueDays)) {
    const { terms } = await term.act<OutputOf<"assignments.getMySubmission">>(
      "ben",
      "assignments.getMySubmission",
      { assignmentId: course.idOf(title) },
    );
    assert.equal(terms.lateCost?.latePercent, title === "During" ? 0 : 50, "students are told the same");
    await work.submit("ben", title);
    await work.grade(title, { ben: 80 });
    await work.release(title);
  }
  const { cells } = await ask(course, "ben", "grades.getStudentGrades");
  assert.deepEqual(
    cells.map(({ points }) => points),
    [40, 80, 40],
  );
});

test("no one has missed a peer review that was in the trash until it was set up again", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, { code: "BIO", title: "Biology", teams: [["ada", "ben"]] });
  const add = adding(course);
  await add.assignment("Essay", { dueAt: day(1) });
  await add.review("Review", "Essay");
  for (const who of ["ada", "ben"] as const) await doing(course).submit(who, "Essay");
  await term.skipTo(day(2));
  await term.teach("activities.deleteActivity", { activityId: course.idOf("Review") });
  await term.skipTo(day(12));
  await add.review("Review", "Essay");
  const { cells } = await ask(course, "ada", "grades.getStudentGrades");
  assert.equal(cells.find(({ columnId }) => columnId === course.idOf("Review"))?.isMissing, false);
});

test("when accounts from two teams are merged, a grade that was released counts, and of two the better or the one that the admin chooses", async (t) => {
  const term = await termFor(t);
  const course = await addCourse(term, {
    code: "BIO",
    title: "Biology",
    teams: [
      ["ada", "fay"],
      ["ben", "cleo"],
    ],
  });
  const work = doing(course);
  const grades = {
    Ungraded: { ben: 70 },
    Worse: { ada: 60, ben: 80 },
    Chosen: { ada: 90, ben: 50 },
    Alone: { ada: 90, ben: 50 },
  };
  for (const [title, given] of Object.entries(grades)) {
    await adding(course).assignment(title, {
      dueAt: day(1),
      groupSetId: title === "Alone" ? null : course.groupSetId,
    });
    for (const who of ["ben", "ada"] as const) await work.submit(who, title);
    await work.grade(title, given);
    await work.release(title);
  }
  const accounts = { fromId: term.person("ben").id, intoId: term.person("ada").id };
  const preview = await term.act("noor", "identity.previewMerge", accounts);
  assert.equal(JSON.stringify(preview).match(/both_graded/g)?.length, 3);
  const choices = ["Chosen", "Alone"].map((title) => ({
    activityId: course.idOf(title),
    accountId: accounts.fromId,
  }));
  await term.act("noor", "identity.mergePeople", { ...accounts, confirmName: "Ben", choices });
  await term.school().finishWork();
  const pointsOf = async (who: Student) => {
    const { cells } = await ask(course, who, "grades.getStudentGrades");
    return Object.keys(grades).map(
      (title) => cells.find(({ columnId }) => columnId === course.idOf(title))?.points,
    );
  };
  assert.deepEqual(await pointsOf("ada"), [70, 80, 50, 50]);
  assert.deepEqual(await pointsOf("fay"), [null, 60, 90, null]);
  assert.deepEqual(await pointsOf("cleo"), [70, 80, 50, null]);
  await requireFactsRecorded(course);
});
