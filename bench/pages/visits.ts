/** Opens the main pages of the demo school in a browser, and measures when their content is on the screen. */
import type { Browser, BrowserContext, Page } from "playwright-core";
import { type PersonKey, people } from "#app/demo/school.ts";
import { present } from "#base/assert.ts";
import { password } from "./school.ts";

/** Opens a page from its address. Returns the milliseconds from the start of the navigation. */
export type Visit = () => Promise<number>;

/** Runs in the page. Resolves with the time of the first frame in which the condition holds. */
export const shownWhen = (condition: string) => `new Promise((done) => {
  const look = () => {
    if (${condition})
      // Once the frame is painted.
      scheduler.postTask(() => done(performance.now()), { priority: "user-blocking" });
    else requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
})`;

/** Content is there in the first frame that has a heading, a section and no loading skeleton. */
const contentShown = (isNewPage = "true") =>
  shownWhen(
    `${isNewPage} && document.querySelector("main h1") && document.querySelector("main section") && !document.querySelector(".skeleton")`,
  );

/** How long the pointer is on a link before the click. */
const restMs = 200;

/** The visits by the name of their page. */
export async function visitsOf(browser: Browser, url: string): Promise<ReadonlyMap<string, Visit>> {
  const tabOf = async (who: PersonKey) =>
    signIn(await browser.newContext({ baseURL: url, serviceWorkers: "block" }), who);
  const [student, instructor] = [await tabOf("mira"), await tabOf("ines")];
  const { course, assignment } = await pathsOf(student);
  return new Map([
    ["home", () => visitInSameTab(student, "/")],
    ["course", () => visitInSameTab(student, course)],
    ["assignment", () => visitInSameTab(student, assignment)],
    ["gradebook", () => visitInSameTab(instructor, `${course}/grades`)],
  ]);
}

/** The addresses of a course and an assignment of this student. */
export async function pathsOf(student: Page): Promise<Record<"course" | "assignment", string>> {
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
  return { course: `/courses/${courseId}`, assignment: `/courses/${courseId}/assignments/${assignmentId}` };
}

/** Returns a tab of this person. */
export async function signIn(context: BrowserContext, who: PersonKey): Promise<Page> {
  const page = await context.newPage();
  await page.request.post("/api/v1/identity/sign-in", {
    headers: { "lyceum-session": "cookie" },
    data: { email: people[who].email, password },
    failOnStatusCode: true,
  });
  await context.addInitScript(`window.contentAt = ${contentShown()}`);
  return page;
}

/** A new tab shares the browser's cache with `beside`, but not its process. */
export async function visitInNewTab(beside: Page, path: string): Promise<number> {
  await using page = await beside.context().newPage();
  return await visitInSameTab(page, path);
}

/** The CPU time of a new tab's process, until its page is at rest. It depends little on what else the machine does. */
export async function cpuInNewTab(beside: Page, path: string): Promise<number> {
  await using page = await beside.context().newPage();
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable");
  await visitInSameTab(page, path);
  const { metrics } = await session.send("Performance.getMetrics");
  return 1_000 * present(metrics.find(({ name }) => name === "ProcessTime")?.value, "the CPU time");
}

/** Follows the link to `path` on the page at `from`. Returns the milliseconds from the click to the content. */
export async function clickAfterRest(page: Page, path: string, from: string): Promise<number> {
  await page.goto(from, { waitUntil: "networkidle" });
  const link = page.locator(`main a[href="${path}"]`).first();
  await link.hover();
  await page.waitForTimeout(restMs);
  await page.evaluate(`{
    const heading = () => document.querySelector("main h1")?.textContent;
    const before = heading();
    addEventListener("click", ({ timeStamp }) => {
      window.waited = ${contentShown("heading() !== before")}.then((at) => at - timeStamp);
    }, true);
  }`);
  await link.click();
  return await page.evaluate<number>("waited");
}

async function visitInSameTab(page: Page, path: string): Promise<number> {
  await page.goto(path, { waitUntil: "commit" });
  const ms = await page.evaluate<number>("contentAt");
  // What this page still does must not slow down the next one.
  await page.waitForLoadState("networkidle");
  return ms;
}
