/** What people notice when things go wrong or differ: a lost connection, an ended session, longer words, another direction. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import type { APIResponse } from "playwright-core";
import { pagesOf } from "./all-pages.ts";
import { say } from "./app-text.ts";
import { type Demo, demoPassword, openDemo } from "./demo.ts";
import { openSettled } from "./settled.ts";
import { soon } from "./soon.ts";

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
afterEach(() => demo.closeTabs());
after(() => demo?.close());

test("a command whose answer was lost is sent again under its key, and happens once", async () => {
  const page = await demo.openAs("ines", "/courses");
  const keys: (string | undefined)[] = [];
  await page.route("**/api/v1/courses/create-course", async (route) => {
    keys.push(route.request().headers()["idempotency-key"]);
    // The first arrives, and its answer does not; the second does not arrive at all; the third meets a proxy's error.
    if (keys.length === 1) await route.fetch();
    if (keys.length <= 2) await route.abort("connectionreset");
    else if (keys.length === 3) await route.fulfill({ status: 500, body: "" });
    else await route.continue();
  });
  await page.getByRole("button", { name: say("courses.create") }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(say("title"), { exact: true }).fill("Weather");
  await dialog.getByLabel(say("courses.code")).fill("WEA-1");
  await dialog.getByLabel(say("courses.term")).fill("Winter 2026");
  await dialog.getByRole("button", { name: say("courses.create") }).click();
  await page.getByText(say("connection.lost")).waitFor();
  await dialog.getByRole("alert").waitFor();
  await dialog.getByRole("button", { name: say("courses.create") }).click();
  await page.getByRole("heading", { level: 1, name: "Weather" }).waitFor();
  await page.getByText(say("connection.lost")).waitFor({ state: "detached" });
  assert.equal(keys.length, 4);
  assert.equal(new Set(keys).size, 1);
  const { items } = await demo.call<{ items: { code: string }[] }>("ines", "courses.listCourses", {});
  assert.equal(items.filter(({ code }) => code === "WEA-1").length, 1);
});

test("a reply that is restored after its answer was lost is posted once", async () => {
  const thread = { courseId: demo.courseId, title: "Echoes", body: "Say it once." };
  const { threadId } = await demo.call<{ threadId: string }>("ines", "forum.startDiscussion", thread);
  const page = await demo.openAs("mira", `/courses/${demo.courseId}/forum/${threadId}`);
  const field = page.getByRole("main").locator("[contenteditable=true]");
  await field.fill("Once");
  for (const replayed of [undefined, "true"]) {
    const sent = Promise.withResolvers<APIResponse>();
    await page.route("**/reply-to-thread", (route) => sent.resolve(route.fetch()));
    await field.getByText("Once").waitFor();
    await page.getByRole("main").locator("[type=submit]").click();
    const answer = await sent.promise;
    assert.deepEqual([answer.status(), answer.headers()["lyceum-replayed"]], [200, replayed]);
    await page.reload();
  }
});

test("after a reload, a file only counts as incomplete if it didn't reach the draft", async () => {
  const { path } = (await pagesOf(demo)).find(({ name }) => name === "contents-student") ?? assert.fail();
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    courseId: path.split("/").at(-1),
    title: "Two drawings",
    pointsMax: 10,
    filesMax: 2,
    published: true,
  });
  const page = await demo.openAs("mira", `${path}/assignments/${assignmentId}`);
  const file = { name: "thumb.md", mimeType: "text/markdown", buffer: Buffer.from("# Far\n") };
  // The second file has the name of one that is already there.
  for (const arrives of [true, false]) {
    const sent = Promise.withResolvers<unknown>();
    await page.route("**/add-draft-file", (route) => sent.resolve(arrives && route.fetch()));
    await page.locator('input[type="file"]').setInputFiles(file);
    await sent.promise;
    await page.reload();
    await page.getByText(say("submit.notYet")).waitFor();
    const submit = page.getByRole("button", { name: say("submit.submit"), exact: true });
    await soon(async () => assert.equal(await submit.isEnabled(), arrives));
  }
});

test("a file that is chosen again after its answer was lost and the page reloaded is added once", async () => {
  const { assignmentId } = await demo.call<{ assignmentId: string }>("ines", "assignments.createAssignment", {
    courseId: demo.courseId,
    title: "One drawing",
    pointsMax: 10,
    filesMax: 3,
    published: true,
  });
  const page = await demo.openAs("mira", `/courses/${demo.courseId}/assignments/${assignmentId}`);
  for (const replayed of [undefined, "true"]) {
    const sent = Promise.withResolvers<APIResponse>();
    await page.route("**/add-draft-file", (route) => sent.resolve(route.fetch()));
    // A real file keeps its date.
    await page.locator('input[type="file"]').setInputFiles(join(import.meta.dirname, "../../README.md"));
    const answer = await sent.promise;
    assert.deepEqual([answer.status(), answer.headers()["lyceum-replayed"]], [200, replayed]);
    await page.reload();
  }
});

test("somebody whose session ended signs in and is back where they were", async () => {
  const page = await demo.openAs("mira", "/account");
  await page.getByRole("heading", { level: 1, name: say("account.title") }).waitFor();
  await page.context().clearCookies();
  await page.reload();
  await page.waitForURL(/\/sign-in\?next=%2Faccount$/);
});

test("an expired session is renewed on top of the page, and the form there is as it was", async () => {
  const page = await demo.openAs("ines", "/courses");
  await page.getByRole("button", { name: say("courses.create") }).click();
  const dialog = page.getByRole("dialog", { name: say("courses.create") });
  await dialog.getByLabel(say("title"), { exact: true }).fill("Tides");
  await dialog.getByLabel(say("courses.code")).fill("TID-1");
  await dialog.getByLabel(say("courses.term")).fill("Winter 2026");
  await page.context().clearCookies();
  await dialog.getByRole("button", { name: say("courses.create") }).click();
  await page.getByText(say("signIn.again")).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Inês" }).click();
  await page.getByLabel(say("signIn.password")).fill(demoPassword);
  await page.getByRole("button", { name: say("signIn.title"), exact: true }).click();
  await page.getByText(say("signIn.again")).waitFor({ state: "detached" });
  await soon(async () =>
    assert.equal(await dialog.getByLabel(say("title"), { exact: true }).inputValue(), "Tides"),
  );
  await dialog.getByRole("button", { name: say("courses.create") }).click();
  await page.getByRole("heading", { level: 1, name: "Tides" }).waitFor();
});

test("fields that share one object are all restored, and all discarded", async () => {
  const page = await demo.openAs("rowan", "/school");
  const fields = [say("school.storage.questionBytesMax"), say("school.storage.tutorBytesMax")].map((label) =>
    page.getByLabel(label, { exact: true }),
  );
  const values = () => Promise.all(fields.map((field) => field.inputValue()));
  const saved = await values();
  for (const field of fields) await field.fill("0.77");
  await page.reload();
  await soon(async () => assert.deepEqual(await values(), ["0.77", "0.77"]));
  await page.getByRole("button", { name: say("draft.discard") }).click();
  await soon(async () => assert.deepEqual(await values(), saved));
});

test("a draft can be discarded and brought back, and is gone once its writer signs out", async () => {
  const page = await demo.openAs("ines", "/courses");
  const open = () => page.getByRole("button", { name: say("courses.create") }).click();
  const title = page.getByRole("dialog").getByLabel(say("title"), { exact: true });
  await open();
  await title.fill("Clouds");
  await page.mouse.click(1, 1);
  assert.equal(await title.inputValue(), "Clouds", "a click outside leaves the dialog open");
  await title.click();
  await page.keyboard.press("Escape");
  await open();
  await page.getByText(say("draft.restored")).waitFor();
  await soon(async () => assert.equal(await title.inputValue(), "Clouds"));
  await page.getByRole("button", { name: say("draft.discard") }).click();
  await soon(async () => assert.equal(await title.inputValue(), ""));
  await page.getByRole("button", { name: say("draft.undo") }).click();
  await soon(async () => assert.equal(await title.inputValue(), "Clouds"));

  // A second tab of the same person leaves with the first.
  const other = await page.context().newPage();
  await other.goto("/account");
  await other.getByRole("button", { name: say("account.signOut") }).click();
  await other
    .getByRole("alertdialog")
    .getByText(say("account.signOutDrafts", { count: 1 }))
    .waitFor();
  await other
    .getByRole("alertdialog")
    .getByRole("button", { name: say("account.signOut") })
    .click();
  await other.waitForURL(/\/sign-in$/);
  await page.waitForURL(/\/sign-in$/);
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify({ ...localStorage })), /Clouds/);
});

for (const [locale, direction] of [
  ["en-XA", "ltr"],
  ["ar-XB", "rtl"],
] as const)
  test(`texts a third longer fit, ${direction}, and none stands outside of the catalogues`, async () => {
    const page = await demo.tabOf("mira", { width: 390 });
    for (const path of ["/", "/courses", "/account", "/forum"]) {
      await openSettled(page, `${path}?locale=${locale}`);
      const seen = await page.evaluate(() => ({
        direction: document.documentElement.dir,
        scrolls: document.documentElement.scrollWidth > document.documentElement.clientWidth,
        plain: [...document.querySelectorAll("h1, h2, label, .bar-link, .button > span:first-child")]
          .map((element) => element.textContent?.trim() ?? "")
          .filter((text) => text !== "" && !text.startsWith("[")),
      }));
      // The school's own words are not translated: a term is what the instructor called it.
      seen.plain = seen.plain.filter((text) => text !== "Autumn 2026");
      assert.deepEqual(seen, { direction, scrolls: false, plain: [] }, path);
    }
  });
