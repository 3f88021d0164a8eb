/** Opens the main pages of the demo school in a browser, and measures when their content is on the screen. */
import type { Browser, Page } from "playwright-core";
import { type PersonKey, people } from "#app/demo/school.ts";
import { present } from "#base/assert.ts";
import { password } from "./school.ts";

/** Opens a page from its address. Returns the milliseconds from the start of the navigation. */
export type Visit = () => Promise<number>;

/** Runs in the page. Content is there in the first frame that has a heading and no placeholder. */
const stopwatch = `window.contentAt = new Promise((done) => {
  const look = () => {
    if (document.querySelector("main h1") && document.querySelector("main section") && !document.querySelector(".skeleton"))
      // Once the frame is painted.
      scheduler.postTask(() => done(performance.now()), { priority: "user-blocking" });
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
})`;

/** The visits by the name of their page. */
export async function visitsOf(
  browser: Browser,
  url: string,
  visit = visitInSameTab,
): Promise<ReadonlyMap<string, Visit>> {
  const student = await signIn(browser, url, "mira");
  const instructor = await signIn(browser, url, "ines");
  const find = async (read: string, field: string, value: string) => {
    const response = await student.request.get(`/api/v1/${read}`);
    const { items } = (await response.json()) as { items: Record<string, string>[] };
    return present(
      items.find((item) => item[field] === value),
      value,
    );
  };
  const { courseId } = await find("courses/list-courses", "code", "SKY-101");
  const assignments = `assignments/list-assignments?courseId=${courseId}`;
  const { assignmentId } = await find(assignments, "title", "How far is the thumb?");
  return new Map([
    ["home", () => visit(student, "/")],
    ["course", () => visit(student, `/courses/${courseId}`)],
    ["assignment", () => visit(student, `/courses/${courseId}/assignments/${assignmentId}`)],
    ["gradebook", () => visit(instructor, `/courses/${courseId}/grades`)],
  ]);
}

async function signIn(browser: Browser, url: string, who: PersonKey): Promise<Page> {
  const context = await browser.newContext({ baseURL: url, serviceWorkers: "block" });
  const page = await context.newPage();
  await page.request.post("/api/v1/identity/sign-in", {
    headers: { "lyceum-session": "cookie" },
    data: { email: people[who].email, password },
    failOnStatusCode: true,
  });
  await context.addInitScript(stopwatch);
  return page;
}

/** A new tab shares the browser's cache with `beside`, but not its process. */
export async function visitInNewTab(beside: Page, path: string): Promise<number> {
  await using page = await beside.context().newPage();
  return await visitInSameTab(page, path);
}

async function visitInSameTab(page: Page, path: string): Promise<number> {
  await page.goto(path, { waitUntil: "commit" });
  const ms = await page.evaluate<number>("contentAt");
  // What this page still does must not slow down the next one.
  await page.waitForLoadState("networkidle");
  return ms;
}
