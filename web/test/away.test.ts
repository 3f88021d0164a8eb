/**
 * A server dies behind a load balancer, or the others are electing a leader: requests are cut off or answered with 502 and
 * 503 for a while. People who read, type or send a file only have to wait.
 */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Page, Route } from "playwright-core";
import type { PersonKey } from "../../src/app/demo/school.ts";
import { pagesOf } from "./all-pages.ts";
import { beginningOf, say } from "./app-text.ts";
import { bigPdf } from "./content/big-pdf.ts";
import { type Demo, openDemo } from "./demo.ts";
import { openSettled } from "./settled.ts";

/** Pages looked at side by side: while one waits, another is drawn. */
const concurrency = 4;
/** One page for each way in which pages get something; the others read as the first of these do. */
const looked = [
  "sign-in",
  "material",
  "material-document",
  "material-image",
  "material-recording",
  "announcement",
  "assignment-to-do",
  "grade",
];

let demo: Demo;

before(async () => {
  demo = await openDemo();
});
after(() => demo?.close());

/** As balancers answer for a server that has died with the request, or for none at all. */
const badGateway = (route: Route) =>
  route.fulfill({ status: 502, contentType: "text/html", body: "<h1>502" });

test("every page comes by itself when the first answer to each of its requests is lost", {
  concurrency,
}, async (t) => {
  const texts = JSON.parse(
    await readFile(join(import.meta.dirname, "../src/ui/en/basic.json"), "utf8"),
  ) as Record<string, string>;
  const reader = JSON.parse(
    await readFile(join(import.meta.dirname, "../src/features/materials/en/materials.json"), "utf8"),
  ) as Record<string, string>;
  const failures = [
    ...["error.offline", "error.busy", "error.bug"].map((key) => texts[key]),
    ...["reader.failed", "reader.pageFailed", "media.failed"].map((key) => reader[key]),
  ];
  const chosen = (await pagesOf(demo)).filter(({ name }) => looked.includes(name));
  assert.equal(chosen.length, looked.length);
  const pages = Map.groupBy(chosen, ({ who }) => who);
  await Promise.all(
    [...pages].map(async ([who, theirs]) => {
      const page = await demo.tabOf(who);
      const lost = new Set<string>();
      await page.route(/\/(api|files)\//, async (route) => {
        const { range = "" } = await route.request().allHeaders();
        const request = `${route.request().method()} ${route.request().url()} ${range}`;
        if (lost.has(request)) return route.continue();
        lost.add(request);
        return lost.size % 2 === 0 ? badGateway(route) : route.abort("connectionreset");
      });
      for (const { name, path } of theirs)
        await t.test(name, async () => {
          lost.clear();
          await openSettled(page, path);
          const shown = await page.locator("body").innerText();
          assert.deepEqual(
            failures.filter((text) => text !== undefined && shown.includes(text)),
            [],
          );
          const broken = await page.evaluate(() =>
            [...document.images].filter(({ complete, naturalWidth }) => complete && naturalWidth === 0),
          );
          assert.equal(broken.length, 0, "every image is there");
        });
    }),
  );
  await demo.closeTabs();
});

for (const [who, path] of [
  [null, "/sign-in"],
  ["mira", "/courses"],
] as const)
  test(`${path} doesn't stay blank if one of its first scripts is lost`, async () => {
    const page = await (await demo.profileOf(who)).newPage();
    // The route stays, because removing it (`times: 1`) races with the requests for the other scripts.
    let requests = 0;
    await page.route(/\/assets\/.*\.js$/, (route) =>
      ++requests === 1 ? badGateway(route) : route.continue(),
    );
    await page.goto(path);
    await page.getByRole("heading", { level: 1 }).waitFor();
  });

/** In a profile of its own, because a fake clock stays. */
async function openToWait(who: PersonKey, path: string): Promise<Page> {
  const page = await (await demo.profileOf(who)).newPage();
  await page.goto(path);
  return page;
}

/** Advances the page's clock second by second until `isSo`, for ten minutes at most. */
async function waitAway(page: Page, isSo: () => boolean | Promise<boolean>): Promise<void> {
  for (let seconds = 0; !(await isSo()); seconds++) {
    assert(seconds < 600, "it does not come by itself");
    await page.clock.runFor(1_000);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

test("a file goes on from where it stopped after minutes without a server, and says so meanwhile", async () => {
  const page = await openToWait("ines", `/courses/${demo.courseId}`);
  await page.locator('input[type="file"]').first().waitFor({ state: "attached" });
  const book = bigPdf(3, 300_000);
  const half = 150_000;
  let begun = 0;
  let unanswered = 0;
  let isAway = false;
  await page.route("**/api/v1/uploads", async (route) => {
    begun++;
    await route.continue();
  });
  const offsets: (string | undefined)[] = [];
  await page.route("**/api/v1/uploads/*", async (route) => {
    const request = route.request();
    const headers = await request.allHeaders();
    if (isAway) {
      unanswered++;
      return badGateway(route);
    }
    if (request.method() !== "PATCH") return route.continue();
    offsets.push(headers["upload-offset"]);
    if (offsets.length > 1) return route.continue();
    // The first half arrives; then the server dies, and stays away.
    const { "content-length": _length, ...others } = headers;
    await page.context().request.fetch(request.url(), {
      method: "PATCH",
      headers: others,
      data: book.subarray(0, half),
    });
    isAway = true;
    return route.abort("connectionreset");
  });
  await page.clock.install();
  await page.locator('input[type="file"]').first().setInputFiles({
    name: "patience.pdf",
    mimeType: "application/pdf",
    buffer: book,
  });
  await waitAway(page, () => unanswered > 0);
  await page.getByText(beginningOf("upload.cutOff")).waitFor();
  await waitAway(page, () => unanswered >= 15);
  assert.equal(await page.getByRole("button", { name: say("retry") }).count(), 0);
  isAway = false;
  await waitAway(page, () => offsets.length > 1);
  await page.clock.resume();
  await page.getByRole("link", { name: "patience" }).first().waitFor();
  assert.deepEqual(offsets, ["0", String(half)]);
  assert.equal(begun, 1);
});

test("a leader that is not elected for half a minute costs nobody a question: reads and commands wait for it", async () => {
  const page = await openToWait("mira", "/account");
  await page.getByRole("heading", { level: 1 }).waitFor();
  const asked = new Map<string, number>();
  // Each server says how soon to ask again, and means its own moment.
  const noLeader = { code: "unavailable", detail: "There is no leader at present.", retryAfterMs: 100 };
  await page.route("**/api/**", async (route) => {
    const { pathname } = new URL(route.request().url());
    const times = (asked.get(pathname) ?? 0) + 1;
    asked.set(pathname, times);
    return times <= 9 ? route.fulfill({ status: 503, json: noLeader }) : route.continue();
  });
  await page.clock.install();
  await page
    .getByRole("link", { name: say("nav.notifications") })
    .first()
    .click();
  await waitAway(page, () => (asked.get("/api/v1/notifications/list-notifications") ?? 0) > 9);
  await page.getByRole("heading", { level: 1, name: say("nav.notifications") }).waitFor();
  assert.equal(await page.getByText(say("error.busy")).count(), 0);
});

test("what was given up for want of a server is there by itself once one is back", async () => {
  const page = await openToWait("mira", "/account");
  await page.getByRole("heading", { level: 1 }).waitFor();
  let isAway = true;
  await page.route("**/api/**", (route) => (isAway ? badGateway(route) : route.continue()));
  await page.clock.install();
  await page
    .getByRole("link", { name: say("nav.calendar") })
    .first()
    .click();
  const given = page.getByText(say("error.busy")).first();
  await waitAway(page, async () => (await given.count()) > 0);
  isAway = false;
  await waitAway(page, async () => (await given.count()) === 0);
});
