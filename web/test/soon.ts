/** Pages change a moment after what caused it, so a test that looks only once fails now and then. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Locator } from "playwright-core";

const timeoutMs = 30_000;

/**
 * Repeats an assertion until it passes, like `toPass` in Playwright's own runner. Don't use it to check that something
 * is hidden from a person: that must hold at first sight.
 */
export async function soon(assertion: () => Promise<void>): Promise<void> {
  for (const endAt = performance.now() + timeoutMs; ; await sleep(50)) {
    try {
      return await assertion();
    } catch (error) {
      if (performance.now() > endAt) throw error;
    }
  }
}

/** Waits until the top of an element is on the screen. */
export const isInView = (element: Locator) =>
  soon(async () => {
    const top = (await element.boundingBox())?.y ?? -1;
    assert.ok(top >= 0 && top < (element.page().viewportSize()?.height ?? 0));
  });
