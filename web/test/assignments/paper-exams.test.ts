/** Grading a paper exam from the keyboard, in a real browser. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { buildProblem } from "#slices/problems/fixtures.ts";
import { say } from "../app-text.ts";
import { openDemo } from "../demo.ts";
import { chooseAction, openTab } from "../navigation/work-menus.ts";
import { isInView, soon } from "../soon.ts";
import { builderOf } from "./paper-exam-pages.ts";

test("the blank exam downloads without leaving the page, an answer takes one key, or two with a deduction, and the gradebook returns papers", async (t) => {
  const demo = await openDemo();
  t.after(() => demo.close());
  const { courseId } = demo;
  const { examId, questionId } = await buildPaperExam(builderOf(demo), await demo.tokenOf("ines"), {
    courseId,
  });
  const { person } = await demo.call<{ person: { id: string } }>("mira", "identity.whoAmI", {});
  for (const studentId of [person.id, null, null]) await buildPaper(builderOf(demo), examId, studentId);
  await demo.call("ines", "assignments.addDeduction", {
    activityId: examId,
    partId: questionId,
    title: "Sign error",
    points: 2,
  });
  const page = await demo.openAs("ines", `/courses/${courseId}/papers/${examId}`);
  await Promise.all([page.waitForEvent("download"), chooseAction(page, "Midterm", "paper.downloadBlank")]);
  await openTab(page, "work.tab.grade");
  await page.getByRole("button", { name: say("paper.question", { label: "1" }) }).click();
  for (const [at, keys] of [["Enter"], ["a", "Enter"], ["3", "Enter"]].entries()) {
    await page
      .getByRole("heading", { name: say("paper.answerName", { label: "1", number: at + 1 }) })
      .waitFor();
    await page.getByText("Sign error").waitFor();
    for (const key of keys) await page.keyboard.press(key);
  }
  await soon(async () => {
    const { answers } = await demo.call<{ answers: { points: number }[] }>(
      "ines",
      "paper-exams.listPaperAnswers",
      { examId, questionId },
    );
    assert.deepEqual(
      answers.map(({ points }) => points),
      [10, 8, 3],
    );
  });

  await page.goto(`/courses/${courseId}/grades?column=${examId}`);
  await page.getByRole("button", { name: "Midterm" }).click();
  await page.getByRole("menuitem", { name: say("grid.release") }).click();
  await page.getByText(say("paper.returnLeft", { count: 2 })).waitFor();
  await page.getByRole("button", { name: say("grading.releaseConfirm"), exact: true }).click();
  await page.getByText(say("paper.returned")).waitFor();
});

test("a question that is added by hand has a field for its topic, which is saved", async (t) => {
  const demo = await openDemo();
  t.after(() => demo.close());
  const { courseId } = demo;
  const { examId } = await buildPaperExam(builderOf(demo), await demo.tokenOf("ines"), { courseId });
  const page = await demo.openAs("ines", `/courses/${courseId}/papers/${examId}/questions`);
  await page.getByRole("button", { name: say("paper.addTo", { number: 1 }) }).click();
  await page.getByRole("menuitem", { name: say("paper.addQuestion") }).click();
  await page.getByLabel(say("paper.topic")).pressSequentially("Tides");
  await page.getByRole("button", { name: say("save"), exact: true }).click();
  await soon(async () => {
    const { questions } = await demo.call<{ questions: { text: string }[] }>(
      "ines",
      "paper-exams.getPaperExamLayout",
      { examId },
    );
    assert.deepEqual(
      questions.map(({ text }) => text),
      ["Why?", "Tides"],
    );
  });
});

test("a returned exam leads to a problem, and back to its place on the exam", async (t) => {
  const demo = await openDemo();
  t.after(() => demo.close());
  const { courseId } = demo;
  const builder = builderOf(demo);
  const idOf = async (who: "ines" | "mira") =>
    (await demo.call<{ person: { id: string } }>(who, "identity.whoAmI", {})).person.id;
  await buildProblem(builder, courseId, await idOf("ines"));
  const text = "How many cells are there after a cell divides five times?";
  const { examId } = await buildPaperExam(builder, await demo.tokenOf("ines"), { courseId, text });
  const { answerId } = await buildPaper(builder, examId, await idOf("mira"));
  await demo.call("ines", "paper-exams.gradePaperAnswer", { answerId, version: 1, points: 4 });
  await demo.call("ines", "paper-exams.returnPapers", { examId });
  await demo.kernel.settle();

  const page = await demo.openAs("mira", `/courses/${courseId}/papers/${examId}`, {
    width: 390,
    height: 400,
  });
  await page.getByRole("link", { name: say("paper.tryProblem") }).click();
  await page.getByRole("textbox", { name: "Your final answer" }).fill("8");
  await page.getByRole("button", { name: "Check", exact: true }).click();
  await page.getByRole("link", { name: say("problem.continue") }).click();
  await isInView(page.locator(".paper-practice"));
});
