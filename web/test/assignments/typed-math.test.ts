/** Typed mathematics in a real browser: the key in the editor, a student's unclear answers, and what the grader sees. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import type { OutputOf } from "../../../src/app/client-types.ts";
import { tablesOf } from "../../../src/engines/store/port.ts";
import type { QuestionBankTables } from "../../../src/slices/question-bank/tables.ts";
import { say } from "../app-text.ts";
import { findings } from "../axe.ts";
import { type Demo, openDemo } from "../demo.ts";
import { soon } from "../soon.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const textbox = (page: Page, name: string) => page.getByRole("textbox", { name, exact: true });
const readings = (page: Page) => page.locator(".math-reading math");

test("the instructor, the student and the grader all see how mathematics is read", async () => {
  const { courseId } = demo;
  const gaps = [
    { id: "1", kind: "math", prompt: "What is the total cost?", answers: [{ text: "q" }] },
    { id: "2", kind: "math", prompt: "How much is left?", answers: [{ text: "1250*e^(-k*t)" }] },
  ];
  const content = { type: "steps", text: "A bakery makes q loaves.", gaps };
  const { itemId } = await demo.call<{ itemId: string }>("ines", "question-bank.createItem", {
    courseId,
    content,
  });
  const ines = await demo.openAs("ines", `/courses/${courseId}/question-bank/${itemId}`);
  await editKey(ines);
  const { item } = await demo.call<OutputOf<"question-bank.getItem">>("ines", "question-bank.getItem", {
    itemId,
  });
  assert.deepEqual(item.content.variables, [
    { name: "price", kind: "real" },
    { name: "q", kind: "real", min: 0.5 },
  ]);
  assert.equal(item.content.gaps[0]?.answers[0]?.constant, "optional");
  assert.match(item.warnings.join(), /m has no effect/);

  const quiz = { courseId, title: "Costs", published: true, parts: [{ slots: [{ itemId }] }] };
  const { quizId } = await demo.call<{ quizId: string }>("ines", "quizzes.createQuiz", quiz);
  const { attemptId } = await demo.call<{ attemptId: string }>("mira", "quizzes.startAttempt", { quizId });
  // She began in German, where 1.250 is a whole number.
  const response = { language: "de", parts: [{ id: item.content.gaps[1]?.id, value: "1.250" }] };
  await demo.call("mira", "quizzes.saveAnswer", { attemptId, position: 0, sequence: 1, response });
  const path = `/courses/${courseId}/quizzes/${quizId}`;
  await answerUnclearly(await demo.openAs("mira", `${path}/take/${attemptId}`, { width: 390 }));

  for (const page of [`grade/${itemId}`, `attempts/${attemptId}`]) {
    await ines.goto(`${path}/${page}`);
    for (const key of ["math.notRead", "input.needsPerson", "input.correct"])
      await ines.getByText(say(key), { exact: true }).waitFor();
    assert.match((await readings(ines).textContent()) ?? "", /^1250/);
    assert.equal(await ines.getByText(say("input.wrong")).count(), 0);
  }
});

test("an instructor takes keys off the list to review by saving or confirming them", async () => {
  const { courseId } = demo;
  const keys = { Decay: "N0*e^(-k*t)", Root: "x^0.5", Half: "1/2x" };
  for (const [title, text] of Object.entries(keys)) {
    const content = { type: "math", text: "Use N0, k, t or x.", answers: [{ text }] };
    await demo.call("ines", "question-bank.createItem", { courseId, title, content });
  }
  await demo.kernel.store.write(async ({ database }) => {
    await tablesOf<QuestionBankTables>(database)
      .updateTable("items")
      .set({ needs_key_review: true })
      .where("title", "in", Object.keys(keys))
      .execute();
  });
  const ines = await demo.openAs("ines", `/courses/${courseId}/work`);
  const open = button(ines, say("bank.review.open"));
  const rows = ines.getByRole("dialog").locator("tbody tr");
  await open.click();
  await rows.filter({ hasText: keys.Root }).locator("math").waitFor();
  await requireAccessible(ines);
  await rows.getByRole("link", { name: "Decay" }).click();
  await button(ines, say("bank.save")).click();
  await open.click();
  await soon(async () => assert.equal(await rows.count(), 2));
  await button(ines, say("bank.review.confirmOne", { title: "Root" })).click();
  await soon(async () => assert.equal(await rows.count(), 1));
  await button(ines, say("bank.review.confirmAll")).click();
  await ines.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal(await open.count(), 0);
});

async function editKey(page: Page) {
  await textbox(page, say("bank.answer", { number: 1 }))
    .first()
    .fill("price*q*m/m");
  await page.locator(".bank-key").getByText("We don't know “price”").waitFor();
  await textbox(page, say("bank.newVariable")).fill("price");
  await page.keyboard.press("Enter");
  await page.getByText("m has no effect").waitFor();
  const variable = page.getByRole("group", { name: say("bank.variable", { name: "q" }) });
  await variable.getByLabel(say("bank.field.min")).pressSequentially("0.5");
  await textbox(page, say("input.step", { number: 1 })).fill("price*q+1");
  // The reading moves the button when it appears.
  await page.locator(".math-field .math-reading math").waitFor();
  await button(page, say("bank.check")).click();
  await page.getByText(/q = .*, it gives .*, and yours gives/).waitFor();
  await requireAccessible(page);
  await page
    .getByRole("button", { name: say("bank.constant") })
    .first()
    .click();
  await page.getByRole("option", { name: say("bank.constant.optional") }).click();
  await button(page, say("bank.check")).click();
  await page.getByText(say("bank.reason.equivalent")).waitFor();
  await button(page, say("bank.save")).click();
  await page.getByText(say("bank.saved")).waitFor();
}

async function answerUnclearly(page: Page) {
  const step = (number: number) => textbox(page, say("input.step", { number }));
  await button(page, say("take.moveHere")).click();
  await step(2).fill("1.250*e^(-k*t");
  await page.getByText(say("math.unclear.brackets")).waitFor();
  await requireAccessible(page);
  await button(page, say("math.suggestion", { source: "1250*e^(-k*t)" })).click();
  await soon(async () => assert.equal(await step(2).inputValue(), "1250*e^(-k*t)"));
  await step(2).fill("1.250*e^(-k*t)");
  assert.match((await readings(page).textContent()) ?? "", /^1250/);
  await step(1).fill("price*");
  await page.getByText(say("math.ifUnclear")).waitFor();
  await button(page, say("take.submit")).click();
  const dialog = page.getByRole("dialog").or(page.getByRole("alertdialog"));
  await dialog.getByText(say("take.submitUnclear", { count: 1, numbers: "1" })).waitFor();
  await dialog.getByRole("button", { name: say("take.submit") }).click();
  await page.waitForURL(/attempts/);
}

/** React Aria announces a busy button for a few seconds, even if that button is gone by then. */
async function requireAccessible(page: Page) {
  await page.locator("[data-live-announcer] [role=img]").first().waitFor({ state: "detached" });
  assert.deepEqual(await findings(page), []);
}
