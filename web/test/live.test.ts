/** Open pages follow other people's changes, in a real browser. */
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import type { Page } from "playwright-core";
import type { ReadOutput } from "../src/client/contract.ts";
import { say } from "./app-text.ts";
import { type Demo, openDemo } from "./demo.ts";
import { withoutSentAnswers } from "./navigation/sent-answers.ts";
import { openSettled } from "./settled.ts";
import { soon } from "./soon.ts";

let demo: Demo;
let courseId: string;

before(async () => {
  demo = await openDemo();
  courseId = demo.courseId;
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

const announce = (title: string) => demo.call("ines", "courses.postAnnouncement", { courseId, title });
const linkTo = (page: Page, name: string) => page.getByRole("link", { name });
const openForm = (page: Page) => page.getByRole("button", { name: say("announcements.post") }).click();

/** Posts through the page, and checks that the page shows the post without reading anything again. */
async function post(page: Page, title: string): Promise<void> {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await openForm(page);
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(say("announcements.title")).fill(title);
  await dialog.getByRole("button", { name: say("announcements.post") }).click();
  await page.getByText(say("announcements.posted")).waitFor();
  await linkTo(page, title).waitFor();
  assert.deepEqual(
    asked.filter((url) => /list-announcements|who-am-i|get-school|list-courses/.test(url)),
    [],
  );
}

test("a change appears by itself, waits for an open dialog, and a command loads nothing again", async () => {
  const page = await demo.tabOf("ines");
  const connecting = page.waitForEvent("websocket");
  await openSettled(page, `/courses/${courseId}/announcements`);
  const socket = await connecting;
  await announce("From elsewhere");
  await linkTo(page, "From elsewhere").waitFor();

  await openForm(page);
  await page.getByRole("dialog").waitFor();
  const told = socket.waitForEvent("framereceived", ({ payload }) => String(payload).includes("changed"));
  await announce("While typing");
  await told;
  await assert.rejects(page.getByText("While typing").waitFor({ timeout: 500 }));
  await page.keyboard.press("Escape");
  await linkTo(page, "While typing").waitFor();

  await post(page, "From here");
});

test("where sockets are blocked, server-sent events take over", async () => {
  const page = await (await demo.profileOf("ines")).newPage();
  await page.routeWebSocket("**/live?*", (socket) => socket.close());
  const streaming = page.waitForResponse("**/api/v1/live?*");
  await page.goto(`/courses/${courseId}/announcements`);
  await streaming;
  await announce("Without a socket");
  await linkTo(page, "Without a socket").waitFor();
  await post(page, "Still from here");
});

test("coming back from another tab doesn't let an open form overwrite a change", async () => {
  const { moduleId, version } = await demo.call<{ moduleId: string; version: number }>(
    "ines",
    "courses.createModule",
    { courseId, title: "Comets" },
  );
  const page = await (await demo.profileOf("ines")).newPage();
  await openSettled(page, `/courses/${courseId}`);
  await page.getByRole("button", { name: say("actionsFor", { name: "Comets" }) }).click();
  await page.getByRole("menuitem", { name: say("rename") }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("textbox").fill("Mine");
  await demo.call("ines", "courses.updateModule", { moduleId, version, title: "Theirs" });

  await page.clock.setSystemTime(Date.now() + 60_000);
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange", { bubbles: true })));
  await assert.rejects(page.getByText("Theirs").waitFor({ timeout: 1_000 }));
  await dialog.getByRole("button", { name: say("save") }).click();
  await dialog.getByText(say("error.refused")).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("heading", { name: "Theirs" }).waitFor();
});

test("a load that is under way doesn't land in a form that has just opened", async () => {
  const { moduleId, version } = await demo.call<{ moduleId: string; version: number }>(
    "ines",
    "courses.createModule",
    { courseId, title: "Meteors" },
  );
  const page = await (await demo.profileOf("ines")).newPage();
  await withoutSentAnswers(page);
  await openSettled(page, `/courses/${courseId}`);
  const opened = Promise.withResolvers<void>();
  await page.route("**/api/v1/*/*?*", (route) => opened.promise.then(() => route.continue()));
  const loading = page.waitForRequest("**/api/v1/*/*?*");
  await demo.call("ines", "courses.updateModule", { moduleId, version, title: "Fireballs" });
  await loading;
  await page.getByRole("button", { name: say("actionsFor", { name: "Meteors" }) }).click();
  await page.getByRole("menuitem", { name: say("rename") }).click();
  await page.getByRole("dialog").getByRole("textbox").fill("Mine");
  opened.resolve();
  await assert.rejects(page.getByText("Fireballs").waitFor({ timeout: 1_000 }));
  await page.keyboard.press("Escape");
  await page.getByRole("heading", { name: "Fireballs" }).waitFor();
});

test("a page follows whether people can see it, and keeps what they typed", async () => {
  const { assignmentId, version } = await demo.call<{ assignmentId: string; version: number }>(
    "ines",
    "assignments.createAssignment",
    { courseId, title: "Sundial", pointsMax: 10, acceptsText: true, published: false },
  );
  const publish = (published: boolean, after: number) =>
    demo.call("ines", "assignments.updateAssignment", { assignmentId, version: version + after, published });
  const page = await demo.openAs("mira", `/courses/${courseId}/assignments/${assignmentId}`);
  const notFound = page.getByText(say("error.notFound"), { exact: true });
  const answer = page.getByLabel(say("submit.answer"));
  await notFound.waitFor();
  await publish(true, 0);
  await answer.fill("Half a thought");
  await publish(false, 1);
  await page.getByRole("heading", { name: "Sundial" }).waitFor({ state: "detached" });
  await notFound.waitFor();
  await publish(true, 2);
  await soon(async () => assert.equal(await answer.innerText(), "Half a thought"));
});

test("a page catches up after an answer without a digest", async () => {
  const page = await demo.tabOf("ines");
  await page.route("**/list-announcements?*", async (route) => {
    const response = await route.fetch();
    const { "lyceum-digest": _, ...headers } = response.headers();
    await route.fulfill({ response, headers });
  });
  await openSettled(page, `/courses/${courseId}/announcements`);
  await announce("During an update");
  await linkTo(page, "During an update").waitFor();
  await page.unrouteAll({ behavior: "wait" });
});

test("an open material disappears when it is hidden, and comes back when it is published", async () => {
  const { items } = await demo.call<{ items: { materialId: string; title: string; version: number }[] }>(
    "ines",
    "materials.getCourseContents",
    { courseId },
  );
  const { materialId, version } = items.find(({ title }) => title === "Orion") ?? assert.fail();
  const page = await demo.tabOf("mira");
  await openSettled(page, `/courses/${courseId}/materials/${materialId}`);
  await demo.call("ines", "materials.updateMaterial", { materialId, version, published: false });
  await page.getByRole("heading", { name: "Orion" }).waitFor({ state: "detached" });
  // Long enough for the page to tell the node what it still follows.
  await page.waitForTimeout(500);
  await demo.call("ines", "materials.updateMaterial", {
    materialId,
    version: version + 1,
    published: true,
    title: "Orion again",
  });
  await page.getByRole("heading", { name: "Orion again" }).waitFor();
});

test("an answer that arrives doesn't move the field that someone types in", async () => {
  const { items } = await demo.call<{ items: { threadId: string }[] }>("ines", "forum.listThreads", {
    courseId,
  });
  const threadId = items[0]?.threadId;
  const page = await demo.tabOf("ines", { height: 700 });
  await openSettled(page, `/courses/${courseId}/forum/${threadId}`);
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  const field = page.getByLabel(say("thread.answerLabel"));
  await field.fill("Half a thought");
  const top = () => field.evaluate((element) => element.getBoundingClientRect().top);
  const begun = await top();
  await demo.call("tomas", "forum.replyToThread", { threadId, body: "A faster answer" });
  await page.getByText("A faster answer").waitFor();
  assert.ok(Math.abs((await top()) - begun) < 2);
  await soon(async () => assert.equal(await page.locator(":focus").innerText(), "Half a thought"));
});

test("the dialogs that release grades and results count what happens meanwhile", async () => {
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    ...{ courseId, title: "Tides", pointsMax: 10, acceptsText: true, published: true },
  });
  async function addGrade(who: "lena" | "mira"): Promise<void> {
    await demo.call(who, "assignments.saveDraft", { assignmentId, text: "The Moon.", version: 0 });
    const { submissionId } = await demo.call<{ submissionId: string }>(who, "assignments.submitDraft", {
      ...{ assignmentId, version: 1 },
    });
    await demo.call("tomas", "assignments.gradeSubmission", { submissionId, version: 1, points: 8 });
  }
  await addGrade("lena");
  const page = await demo.openAs("ines", `/courses/${courseId}/assignments/${assignmentId}/submissions`);
  await page.getByRole("button", { name: say("work.step.release", { count: 1 }) }).click();
  await page.getByText(say("grading.releaseText", { count: 1 })).waitFor();
  await addGrade("mira");
  await page.getByText(say("grading.releaseText", { count: 2 })).waitFor();

  const quizzes = await demo.call<ReadOutput<"quizzes.listQuizzes">>("ines", "quizzes.listQuizzes", {
    courseId,
  });
  const quizId = quizzes.items[0]?.quizId;
  // The quiz already shows its grades, so the gradebook doesn't offer to release its correct answers.
  await page.goto(`/courses/${courseId}/grades?column=${quizId}`);
  await page.locator("th[data-current] button").click();
  await page.getByRole("menuitem", { name: say("grid.release") }).click();
  await page.getByText(say("column.nothingToRelease")).waitFor();
  await page.goto(`/courses/${courseId}/quizzes/${quizId}/submissions`);
  await page.getByRole("button", { name: say("results.releaseKeys"), exact: true }).click();
  await page.getByText(say("results.notDone", { count: 2 })).waitFor();
  const { attemptId } = await demo.call<{ attemptId: string }>("mira", "quizzes.startAttempt", { quizId });
  await demo.call("ines", "quizzes.releaseResults", { quizId });
  await demo.call("mira", "quizzes.submitAttempt", { attemptId });
  await page.getByText(say("results.notDone", { count: 1 })).waitFor();
  // A colleague's release doesn't turn the button into its opposite.
  await page
    .getByRole("alertdialog")
    .getByRole("button", { name: say("results.release") })
    .waitFor();
});
