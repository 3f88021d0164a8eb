/** The short form of `npm run prove -- offline`, and one of the few tests with a service worker. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { hourMs } from "../../../src/base/time-units.ts";
import { say } from "../app-text.ts";
import { type Demo, openDemo } from "../demo.ts";

let demo: Demo;
before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

test("a kept module opens without a network, and a question asked there arrives once", async () => {
  const { courseId } = demo;
  const title = "Can I see Vega from a train?";
  await using profile = await demo.profileOf("mira", { width: 390, height: 844, hasServiceWorker: true });
  // Keeping a module also downloads the whole app.
  profile.setDefaultTimeout(120_000);
  const page = await profile.newPage();
  await page.goto(`/courses/${courseId}`);
  const module = page.getByRole("region", { name: "Light from the stars" });
  await module.getByRole("button", { name: say("keep.start") }).click();
  await module.getByText(say("keep.kept")).waitFor();

  await profile.setOffline(true);
  await page.goto("/privacy");
  await page.getByText(say("offline.banner")).waitFor();
  await page.goto(`/courses/${courseId}`);
  const otherModules = page.locator(".contents-module").filter({ hasNotText: say("keep.kept") });
  await otherModules.getByText(say("offline.unsaved")).first().waitFor();
  await otherModules.getByRole("link", { name: "Shadow lengths of last year" }).click();
  await page.getByText(say("error.notSaved")).waitFor();
  await page.goto(`/courses/${courseId}/forum/new`);
  await page.getByText(say("offline.banner")).waitFor();
  await page.getByLabel(say("title"), { exact: true }).fill(title);
  await page.getByLabel(say("ask.body")).fill("It's a night train.");
  await page.getByRole("button", { name: say("ask.submit") }).click();
  // The form goes on to the forum, which must not overtake the click below.
  await page
    .getByRole("list", { name: say("outbox.unsent") })
    .getByText(title)
    .waitFor();
  await page.getByRole("link", { name: say("outbox.waitingCount", { count: 1 }) }).click();

  await profile.setOffline(false);
  await page
    .getByRole("list", { name: say("outbox.sent") })
    .getByText(title)
    .waitFor();
  const { items } = await demo.call<{ items: { title: string }[] }>("mira", "forum.listThreads", {
    courseId,
  });
  assert.equal(items.filter((each) => each.title === title).length, 1);
});

test("once an assignment has closed, nothing promises that its text will be sent", async () => {
  const { courseId } = demo;
  const untilAt = Date.now() + hourMs;
  const fields = {
    courseId,
    title: "Week 11",
    pointsMax: 20,
    acceptsText: true,
    published: true,
    dueAt: untilAt,
    untilAt,
  };
  await using profile = await demo.profileOf("mira", { hasServiceWorker: true });
  async function typeOffline() {
    const { assignmentId, version } = await demo.call<{ assignmentId: string; version: number }>(
      "ines",
      "assignments.createAssignment",
      fields,
    );
    const page = await profile.newPage();
    await page.goto(`/courses/${courseId}/assignments/${assignmentId}`);
    const answer = page.getByRole("textbox", { name: say("submit.answer") });
    await answer.fill("From the bus.");
    await page.waitForResponse("**/save-draft");
    await profile.setOffline(true);
    await answer.fill("From the tunnel.");
    const banner = page.getByText(say("outbox.waitingCount", { count: 1 }));
    await banner.waitFor();
    return { page, banner, assignmentId, version };
  }

  const { page, banner, assignmentId, version } = await typeOffline();
  await demo.call("ines", "assignments.updateAssignment", {
    assignmentId,
    version,
    dueAt: null,
    untilAt: Date.now(),
  });
  await profile.setOffline(false);
  await page.getByText(say("submit.unsubmitted")).waitFor();
  await banner.waitFor({ state: "detached" });

  const { page: second } = await typeOffline();
  await second.clock.setFixedTime(untilAt + 1);
  await second.getByRole("button", { name: say("submit.submit"), exact: true }).click();
  await second.getByText(say("submit.notArrivedClosed")).waitFor();
});
