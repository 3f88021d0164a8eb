/**
 * How long one person waits for a course page in a new tab, with a warm cache. With `--against`, another
 * checkout takes turns with this one.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { present } from "#base/assert.ts";
import { launchBrowser } from "../web/test/browser.ts";
import { startSchool } from "./pages/school.ts";
import { inTurns, timeText, warmUps } from "./pages/turns.ts";
import { visitInNewTab, visitsOf } from "./pages/visits.ts";
import type { BenchOptions } from "./run.ts";

export async function bench({ rounds, sample, against, print }: BenchOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-bench-new-tab-"));
  cleanUp.defer(() => rm(folder, { recursive: true, force: true }));
  const checkouts = [join(import.meta.dirname, ".."), ...(against === null ? [] : [against])];
  const schools = await Promise.all(
    checkouts.map(async (checkout, at) =>
      cleanUp.adopt(await startSchool(checkout, join(folder, `${at}`)), ({ stop }) => stop()),
    ),
  );
  const browser = cleanUp.use(await launchBrowser());
  const sides = await Promise.all(schools.map(({ url }) => visitsOf(browser, url, visitInNewTab)));
  const visits = sides.map((side) => present(side.get("course"), "the course page"));
  await inTurns(visits, sample ? 0 : warmUps);
  print(`a course page in a new tab: ${timeText(await inTurns(visits, rounds))}`);
}
