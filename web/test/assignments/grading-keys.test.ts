/** Grading with the keyboard alone on a laptop's screen: levels, deductions, the next paper, and a regrade in a quiz. */

import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";
import { openTab } from "../navigation/work-menus.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const laptop = { width: 1366, height: 768, scheme: "light" } as const;
type Ids = Record<"assignmentId" | "submissionId" | "itemId" | "quizId" | "attemptId", string>;

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

async function addDeduction(page: Page, points: string, title: string): Promise<void> {
  await page.getByText(say("deduction.none")).waitFor();
  await press(page, "-");
  await page.getByRole("dialog").waitFor();
  await press(page, points, "Tab");
  await page.keyboard.type(title);
  await press(page, "Enter");
  await page.getByRole("checkbox", { name: title, checked: true }).waitFor();
}

test("an assistant grades two papers with keys, and the instructor changes their deduction", async () => {
  const { courseId } = demo;
  const levels = [10, 7, 3, 0].map((points, at) => ({
    title: ["Excellent", "Good", "Needs work", "Missing"][at],
    description: "What work of this level is like.",
    points,
  }));
  const { assignmentId } = await demo.call<Ids>("ines", "assignments.createAssignment", {
    ...{ courseId, title: "Tides", pointsMax: 30, acceptsText: true, published: true },
    rubric: { version: 0, criteria: ["Argument", "Evidence", "Writing"].map((title) => ({ title, levels })) },
  });
  for (const who of ["lena", "mira"] as const) {
    await demo.call(who, "assignments.saveDraft", { assignmentId, text: "The Moon pulls.", version: 0 });
    await demo.call(who, "assignments.submitDraft", { assignmentId, version: 1 });
  }
  const path = `/courses/${courseId}/assignments/${assignmentId}`;
  const tomas = await demo.openAs("tomas", `${path}/grade`, laptop);
  await addDeduction(tomas, "2", "Sign error");
  await press(tomas, "1", "0", "1", "o");
  assert.equal(await tomas.locator(":focus").inputValue(), "1o", "a mistyped 10 must not become 1");
  await press(tomas, "Backspace", "Backspace", "8", "Enter", "2");
  await tomas.getByText("23 of 30").waitFor();
  const feedback = await tomas.getByRole("textbox", { name: say("grading.feedback") }).boundingBox();
  const actions = await tomas.locator(".grade-actions").boundingBox();
  assert.ok(feedback && actions && feedback.y < actions.y && actions.y + actions.height <= laptop.height + 1);
  await press(tomas, "Enter");
  await tomas.getByRole("checkbox", { name: "Sign error", checked: false }).waitFor();
  await press(tomas, "2", "2", "2", "a", "Enter");
  await tomas.getByText(say("grading.saved"), { exact: true }).waitFor();

  await demo.call("ines", "assignments.releaseGrades", { assignmentId });
  const ines = await demo.openAs("ines", `${path}/statistics`, laptop);
  await ines.getByRole("button", { name: say("deduction.edit", { title: "Sign error" }) }).click();
  await ines.getByLabel(say("deduction.field.points")).fill("1");
  await press(ines, "Enter");
  await ines.getByRole("button", { name: say("gradeChanges.accept") }).click();
  await ines.getByText(say("deduction.saved")).waitFor();
  const lena = await demo.openAs("lena", path);
  await lena
    .getByRole("list", { name: say("deduction.title") })
    .getByText("−1")
    .waitFor();

  await openTab(ines, "work.tab.submissions");
  await ines.getByRole("button", { name: say("forStudent.title", { name: "Lena Fischer" }) }).click();
  const file = { name: "tides.md", mimeType: "text/markdown", buffer: Buffer.from("# Tides\n") };
  await ines.getByRole("dialog").locator('input[type="file"]').first().setInputFiles(file);
  await ines.getByLabel(say("reason")).fill("It came by email.");
  await ines.getByRole("button", { name: say("forStudent.submit"), exact: true }).click();
  await lena.getByText("It came by email.").first().waitFor();
});

test("identical answers in a quiz get one grade, and a regrade request is accepted from To do", async () => {
  const { courseId } = demo;
  const content = { type: "essay", text: "Why are there two tides a day?" };
  const { itemId } = await demo.call<Ids>("ines", "question-bank.createItem", { courseId, content });
  const { quizId } = await demo.call<Ids>("ines", "quizzes.createQuiz", {
    ...{ courseId, title: "Tide exam", published: true, parts: [{ slots: [{ itemId, points: 10 }] }] },
    reviewAnswers: "after_submit",
  });
  const path = `/courses/${courseId}/quizzes/${quizId}`;
  let review = "";
  for (const who of ["mira", "lena"] as const) {
    const { attemptId } = await demo.call<Ids>(who, "quizzes.startAttempt", { quizId });
    await demo.call(who, "quizzes.saveAnswer", {
      attemptId,
      position: 0,
      sequence: 1,
      response: { text: "The Moon." },
    });
    await demo.call(who, "quizzes.submitAttempt", { attemptId });
    review = `${path}/attempts/${attemptId}`;
  }
  const tomas = await demo.openAs("tomas", `${path}/grade/${itemId}`, laptop);
  await addDeduction(tomas, "4", "Only one bulge");
  await press(tomas, "=");
  await press(tomas, "Enter");
  await tomas.getByText(say("grader.last")).waitFor();

  const lena = await demo.openAs("lena", review);
  await lena.getByText("Only one bulge").waitFor();
  await lena.getByRole("button", { name: say("regradeRequest.ask") }).click();
  await lena.getByLabel(say("regradeRequest.reason")).fill("I meant both.");
  await lena.getByRole("button", { name: say("regradeRequest.send") }).click();
  await lena.getByText(say("regradeRequest.mineWaiting")).waitFor();

  const { student } = await demo.call<{ student: { personId: string } }>("lena", "grades.getStudentGrades", {
    courseId,
  });
  const cell = { columnId: quizId, studentId: student.personId, version: 1, points: 7, excused: false };
  await demo.call("ines", "grades.setGradeCells", { courseId, cells: [cell] });

  await tomas.goto("/");
  const toDo = tomas.getByRole("region", { name: say("today.waiting") });
  await toDo.waitFor();
  // The newest request can be among those that a long list holds back.
  for (const showAll of await toDo.getByRole("button").all()) await showAll.click();
  await toDo.getByRole("link", { name: "Tide exam" }).click();
  await tomas.getByRole("checkbox", { name: "Only one bulge", checked: true }).waitFor();
  await tomas.getByText(say("grading.replacesEntered")).waitFor();
  await press(tomas, "a", "Enter");
  await tomas.getByRole("button", { name: say("gradeChanges.accept") }).click();
  await lena.getByText(say("regradeRequest.changed")).waitFor();
  await lena.getByText(say("steps.entered", { points: 7 })).waitFor({ state: "detached" });
});

test("two graders start with different work, and are told when the other has the rest", async () => {
  const { courseId } = demo;
  const { assignmentId } = await demo.call<Ids>("ines", "assignments.createAssignment", {
    ...{ courseId, title: "Waves", pointsMax: 10, acceptsText: true, published: true },
  });
  for (const who of ["lena", "mira"] as const) {
    await demo.call(who, "assignments.saveDraft", { assignmentId, text: "The wind blows.", version: 0 });
    await demo.call(who, "assignments.submitDraft", { assignmentId, version: 1 });
  }
  async function start(who: "ines" | "tomas"): Promise<Page> {
    const page = await demo.openAs(who, `/courses/${courseId}/assignments/${assignmentId}/grade`, laptop);
    await page.getByText(say("deduction.none")).waitFor();
    return page;
  }
  const [tomas, ines] = [await start("tomas"), await start("ines")];
  assert.notEqual(tomas.url(), ines.url());
  await press(ines, "7", "Enter");
  await ines.getByText(say("grading.restTaken")).waitFor();
  await ines.goto(tomas.url());
  await ines.getByText(say("grading.taken")).waitFor();
});

test("Release says when points are typed but not saved, and a grader is told what a grade ends", async () => {
  const { courseId } = demo;
  const { assignmentId } = await demo.call<Ids>("ines", "assignments.createAssignment", {
    ...{ courseId, title: "Currents", pointsMax: 100, acceptsText: true, published: true },
    dueAt: Date.now() + 7 * 86_400_000,
  });
  await demo.call("mira", "assignments.saveDraft", { assignmentId, text: "Wind drives them.", version: 0 });
  await demo.call("mira", "assignments.submitDraft", { assignmentId, version: 1 });
  const ines = await demo.openAs("ines", `/courses/${courseId}/assignments/${assignmentId}/grade`, laptop);
  await ines.getByText(say("grading.beforeDeadline")).waitFor();
  const points = ines.getByRole("textbox", { name: say("grading.points") });
  const release = ines.getByRole("button", { name: say("work.step.release", { count: 1 }) });
  const dialog = ines.locator(".dialog");
  async function save() {
    await ines.getByRole("button", { name: say("save"), exact: true }).click();
    await ines.getByText(say("grading.saved"), { exact: true }).waitFor();
  }
  await points.fill("40");
  await save();
  await release.waitFor();

  await points.fill("55");
  // The warning must also come on another page, after a reload.
  await ines.goto(ines.url().replace(/\/grade\b.*/, ""));
  await release.click();
  await dialog.getByRole("link", { name: say("work.openUnsaved") }).click();
  await dialog.waitFor({ state: "detached" });
  assert.equal(await points.inputValue(), "55");
  await save();
  await release.click();
  await dialog.getByRole("button", { name: say("grading.releaseConfirm") }).waitFor();
  assert.equal(await dialog.getByText(say("work.unsaved")).count(), 0);
});

test("a quiz says when it closes and why its answers wait, and a regrade only asks about what its preview didn't show", async () => {
  const { courseId } = demo;
  const content = { type: "numeric", text: "How many tides a day?", numbers: [{ value: "2" }] };
  const { itemId } = await demo.call<Ids>("ines", "question-bank.createItem", { courseId, content });
  const quiz = { courseId, title: "Tide count", published: true, parts: [{ slots: [{ itemId }] }] };
  const { quizId } = await demo.call<Ids>("ines", "quizzes.createQuiz", quiz);
  async function miss(who: "lena" | "mira") {
    const { attemptId } = await demo.call<Ids>(who, "quizzes.startAttempt", { quizId });
    await demo.call(who, "quizzes.submitAttempt", { attemptId });
  }
  await miss("mira");
  const ines = await demo.openAs("ines", `/courses/${courseId}/quizzes/${quizId}/submissions`, laptop);
  await ines.getByText(say("results.keysWait", { title: quiz.title })).waitFor();
  await ines.goto(`/courses/${courseId}/quizzes/${quizId}/grading`);
  await ines.getByRole("button", { name: say("regrade.title", { title: content.text }) }).click();
  await ines.getByLabel(say("regrade.how")).click();
  await ines.getByRole("option", { name: say("regrade.action.full_credit") }).click();
  const previewOf = (count: number) =>
    ines.getByText(say("regrade.changes", { count, raised: count, lowered: 0 }));
  const regrade = ines.getByRole("button", { name: say("regrade.go"), exact: true });
  await previewOf(1).waitFor();
  await miss("lena");
  await regrade.click();
  await ines
    .getByRole("alertdialog", { name: say("gradeChanges.grades", { count: 2 }) })
    .getByRole("button", { name: say("cancel") })
    .click();
  await previewOf(2).waitFor();
  await regrade.click();
  await ines.getByText(say("regrade.started")).waitFor();

  const soon = await demo.call<Ids>("ines", "quizzes.createQuiz", {
    ...quiz,
    closesAt: Date.now() + 600_000,
  });
  const lena = await demo.openAs("lena", `/courses/${courseId}/quizzes/${soon.quizId}`);
  await lena.getByRole("button", { name: say("take.start"), exact: true }).click();
  await lena.getByRole("timer").waitFor();
  await lena.getByText(say("take.due", { date: "" })).waitFor();
  assert.equal(await lena.getByText(say("quiz.noTimeLimit")).count(), 0);
});
