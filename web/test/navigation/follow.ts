/** Moving between pages without starting the app again, which is slow. */
import type { Page } from "playwright-core";
import { say } from "../app-text.ts";

/** A path without a page. */
export const nowhere = "/nowhere";

/** Opens `path` as a link inside the app would. It goes through "Page not found", so that the previous page is gone. */
export async function follow(page: Page, path: string): Promise<void> {
  // The proofs import this file, and are compiled without the browser's types.
  const push = (to: string) => page.evaluate(`history.pushState(null, "", ${JSON.stringify(to)})`);
  const notFound = page.locator("h1", { hasText: say("lost.title") });
  await page.locator("nav").first().waitFor({ state: "attached" });
  await push(nowhere);
  await notFound.waitFor({ state: "attached" });
  await push(path);
  await notFound.waitFor({ state: "detached" });
}
