/** When a page has come to rest: told by the page itself rather than by half a second in which nothing happened. */
import type { Page, Request } from "playwright-core";
import { follow, nowhere } from "./navigation/follow.ts";

const quietMs = 100;
/** Chromium sometimes reports no idle time until it draws the next frame, and a page at rest never draws one. */
const idleMsMax = 5_000;

/**
 * Opens `path` and waits until the page has its title, shows no placeholders, and has been idle for a moment without any
 * requests.
 */
export function openSettled(page: Page, path: string): Promise<void> {
  // If the address has a fragment and is already open, going to it only scrolls, so that takes a reload.
  return settledAfter(page, async () => (await page.goto(path)) ?? page.reload());
}

/** The same, but inside the app if it's running. */
export async function visitSettled(page: Page, path: string): Promise<void> {
  if (path === nowhere || (await page.locator("nav").count()) === 0) return openSettled(page, path);
  await settledAfter(page, () => follow(page, path));
}

/** Waits in the same way after anything else that makes the page load something. */
export async function settledAfter(page: Page, navigate: () => Promise<unknown>): Promise<void> {
  const open = new Set<Request>();
  let asked = 0;
  const onRequest = (request: Request) => {
    // Live updates as server-sent events never end.
    if (request.url().includes("/api/v1/live?")) return;
    open.add(request);
    asked++;
  };
  const onAnswer = (request: Request) => open.delete(request);
  page.on("request", onRequest).on("requestfinished", onAnswer).on("requestfailed", onAnswer);
  try {
    await navigate();
    await page.getByRole("heading", { level: 1 }).first().waitFor();
    for (let before = -1; before !== asked || open.size > 0;) {
      before = asked;
      await page.waitForFunction(() => document.querySelector(".skeleton") === null);
      await page.evaluate(
        ({ ms, timeout }) =>
          new Promise<void>((done) => setTimeout(() => requestIdleCallback(() => done(), { timeout }), ms)),
        { ms: quietMs, timeout: idleMsMax },
      );
    }
  } finally {
    page.off("request", onRequest).off("requestfinished", onAnswer).off("requestfailed", onAnswer);
  }
}
