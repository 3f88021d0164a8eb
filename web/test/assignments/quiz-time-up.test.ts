/** The end of a quiz in a real browser, while the server is too busy to say that it's over. */
import { after, before, test } from "node:test";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("when the time is up, the page says what still counts, without waiting for the server", async () => {
  const { courseId } = demo;
  const content = { type: "essay", text: "Why are there seasons?" };
  const { itemId } = await demo.call<{ itemId: string }>("ines", "question-bank.createItem", {
    courseId,
    content,
  });
  const quiz = { courseId, title: "Seasons", published: true, parts: [{ slots: [{ itemId }] }] };
  const { quizId } = await demo.call<{ quizId: string }>("ines", "quizzes.createQuiz", {
    ...quiz,
    timeLimitMinutes: 5,
  });
  const { attemptId } = await demo.call<{ attemptId: string }>("mira", "quizzes.startAttempt", { quizId });
  const path = `/courses/${courseId}/quizzes/${quizId}/take/${attemptId}`;
  const page = await (await demo.profileOf("mira", { width: 390 })).newPage();
  await page.routeWebSocket(/./, () => {});
  await page.goto(path);
  await page.getByRole("button", { name: say("take.moveHere") }).click();
  await page.getByRole("timer").waitFor();
  await page.route("**/api/**", () => {});
  // Mira has double time.
  await page.clock.setSystemTime(Date.now() + 600_000);
  await page.getByRole("alert").getByText(say("take.afterTime")).waitFor();
});
