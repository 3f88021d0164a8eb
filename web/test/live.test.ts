/** Open pages follow other people's changes, in a real browser. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { say } from "./app-text.ts";
import { launchBrowser } from "./browser.ts";
import { type Demo, openDemo } from "./demo.ts";
import { openSettled } from "./settled.ts";

let browser: Browser;
let demo: Demo;
let courseId: string;

before(async () => {
  browser = await launchBrowser();
  demo = await openDemo(browser);
  const { items } = await demo.call<{ items: { courseId: string; code: string }[] }>(
    "ines",
    "courses.listCourses",
    {},
  );
  courseId = items.find(({ code }) => code === "SKY-101")?.courseId ?? "";
});
after(async () => {
  await demo?.close();
  await browser?.close();
});

const announce = (title: string) => demo.call("ines", "courses.postAnnouncement", { courseId, title });
const linkTo = (page: Page, name: string) => page.getByRole("link", { name });
const openForm = (page: Page) => page.getByRole("button", { name: say("announcements.post") }).click();

/** Posts through the page, and checks that the rest of the page isn't loaded again. */
async function post(page: Page, title: string): Promise<void> {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await openForm(page);
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(say("announcements.title")).fill(title);
  await dialog.getByRole("button", { name: say("announcements.post") }).click();
  await page.getByText(say("announcements.posted")).waitFor();
  await linkTo(page, title).waitFor();
  assert.equal(asked.filter((url) => url.includes("list-announcements")).length, 1);
  assert.deepEqual(
    asked.filter((url) => /who-am-i|get-school|list-courses/.test(url)),
    [],
  );
}

test("a change appears by itself, waits for an open dialog, and a command loads only what it changed", async () => {
  const page = await (await demo.profileOf("ines")).newPage();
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
  await page.close();
});

test("where sockets are blocked, server-sent events take over", async () => {
  const page = await (await demo.profileOf("ines")).newPage();
  await page.routeWebSocket("**/live", (socket) => socket.close());
  const streaming = page.waitForResponse("**/api/v1/live");
  await page.goto(`/courses/${courseId}/announcements`);
  await streaming;
  await announce("Without a socket");
  await linkTo(page, "Without a socket").waitFor();
  await post(page, "Still from here");
});
