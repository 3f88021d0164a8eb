/** For proofs that walk through the app and keep screenshots. */
import { join } from "node:path";
import type { Page } from "playwright-core";
import { findings } from "../../../web/test/axe.ts";

/** Saves a dark phone and a light desktop screenshot in `folder`, and returns what is wrong with the page. */
export async function lookAt(page: Page, folder: string, name: string): Promise<string[]> {
  const problems: string[] = [];
  for (const [width, colorScheme] of [
    [390, "dark"],
    [1280, "light"],
  ] as const) {
    await page.setViewportSize({ width, height: 860 });
    await page.emulateMedia({ colorScheme });
    await page.evaluate("scrollTo(0, 0)");
    await page.screenshot({ path: join(folder, `${name}-${width}.png`), fullPage: true });
    if (await page.evaluate<boolean>("document.documentElement.scrollWidth > innerWidth"))
      problems.push("scrolls sideways");
  }
  // For a few seconds, React Aria keeps its announcement of a busy button, even if the button is gone.
  await page.locator("[data-live-announcer] [role=img]").first().waitFor({ state: "detached" });
  return [...problems, ...(await findings(page))].map((problem) => `${name}: ${problem}`);
}
