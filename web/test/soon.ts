/** Pages change a moment after what caused it, so a test that looks only once fails now and then. */
import { setTimeout as sleep } from "node:timers/promises";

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
