/** Finds requests that wait for each other. It holds answers back and counts rounds, so speed doesn't matter. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Page } from "playwright-core";
import { pagesOf } from "./all-pages.ts";
import { type Demo, openDemo } from "./demo.ts";
import { openSettled } from "./settled.ts";

let demo: Demo;
let allPages: Awaited<ReturnType<typeof pagesOf>>;
before(async () => {
  demo = await openDemo();
  allPages = await pagesOf(demo);
});
after(() => demo?.close());

/** For each page, the reads that must wait for the person's role in the course or its parts. All others start immediately. */
const secondRounds = {
  "home-student": [],
  "course-home-student": ["get-course-progress"],
  "contents-student": [],
  "work-student": [],
  "assignment-to-do": ["get-my-submission", "get-test-terms"],
  "grades-instructor": ["get-gradebook", "list-gradebook-rows", "list-group-sets"],
};
/** No content waits for these. */
const afterContent = ["list-groups"];

/** Runs in the page. Notes reads at the moment they're made, because the browser reports requests later. */
const noteReads = `{
  window.reads = [];
  window.requests = 0;
  const send = fetch;
  window.fetch = (address, options) => {
    const batch = new URL(address, location.href).searchParams.getAll("read");
    if (options?.method === undefined) {
      requests++;
      reads.push(...(batch.length > 0 ? batch : [address]));
    }
    return send(address, options);
  };
}`;

for (const [name, secondRound] of Object.entries(secondRounds))
  test(`${name} asks for its data and code before the app runs`, async () => {
    const { who, path } = allPages.find((each) => each.name === name) ?? assert.fail(name);
    await using context = await demo.profileOf(who);
    const page = await context.newPage();
    await page.addInitScript(noteReads);
    const reads = async () =>
      (await page.evaluate<string[]>("reads")).map((address) => /([\w-]+)(\?|$)/.exec(address)?.[1] ?? "");
    // The first script may be preloaded later, by code that shares a part of it. That loads nothing.
    const scripts = () => page.locator("link[rel=modulepreload]:not([href*='/head-start-'])").count();
    const startApp = await hold(page, /\/assets\/(index|base)-.*\.js/);
    const answer = await hold(page, /\/api\//);
    // Otherwise the page would do this, and load again what that changes.
    const subjectIds = path.match(/[0-9a-f-]{36}/g);
    if (who !== null && subjectIds !== null)
      await demo.call(who, "notifications.markNotificationsRead", { subjectIds });
    if (who !== null) await demo.call(who, "progress.recordVisit", {});
    if (who === "mira") await logNextStep(name === "home-student" ? {} : { courseId: demo.courseId });
    const settled = openSettled(page, path);

    await untilReads(page, 1);
    const [first, scriptsAtFirst] = [(await reads()).length, await scripts()];
    assert.equal(await page.evaluate("requests"), 1, "The first reads are one request.");
    answer();
    await untilReads(page, first + secondRound.length);
    startApp();
    await settled;

    const later = (await reads()).slice(first).filter((read) => !afterContent.includes(read));
    assert.deepEqual(later, secondRound, "Add the new read to the page's entry in head-starts.ts.");
    assert.equal(await scripts(), scriptsAtFirst, "Import the new code in head-starts.ts.");
  });

test("a batch that a busy node refuses is sent again as a batch", async () => {
  const { who, path } = allPages.find(({ name }) => name === "contents-student") ?? assert.fail();
  await using context = await demo.profileOf(who);
  const page = await context.newPage();
  const asked: string[] = [];
  await page.route(/\/api\/v1\//, (route) => {
    const url = new URL(route.request().url());
    const refusal = { status: 503, digest: null, body: { retryAfterMs: 100 } };
    const answers = url.searchParams.getAll("read").map(() => refusal);
    if (answers.length > 0 || url.pathname.endsWith("who-am-i")) asked.push(url.href);
    return asked.length === 1 && answers.length > 0 ? route.fulfill({ json: { answers } }) : route.continue();
  });
  await openSettled(page, path);
  assert.deepEqual(asked.slice(0, 2), [asked[0], asked[0]]);
});

async function logNextStep(input: object): Promise<void> {
  const { step } = await demo.call<{ step: Record<string, string> }>("mira", "practice.getNextStep", input);
  const { courseId, stepId, reason } = step;
  await demo.call("mira", "practice.recordSuggestion", { courseId, stepId, reason, outcome: "shown" });
}

/** Holds these requests until the returned function is called. */
async function hold(page: Page, addresses: RegExp): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.route(addresses, (route) => promise.then(() => route.continue()));
  return resolve;
}

async function untilReads(page: Page, count: number): Promise<void> {
  await page.waitForFunction((least) => Reflect.get(window, "reads")?.length >= least, count, {
    polling: 50,
  });
}
