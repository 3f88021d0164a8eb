/**
 * How long a student waits for a course and an assignment: in a new tab with a browser profile on disk, and after a click
 * inside the app. With `--against`, another checkout takes turns with this one.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { launchProfile } from "../web/test/browser.ts";
import { startSchool } from "./pages/school.ts";
import { inTurns, timeText, warmUps } from "./pages/turns.ts";
import { clickAfterRest, cpuInNewTab, pathsOf, signIn, visitInNewTab } from "./pages/visits.ts";
import type { BenchOptions } from "./run.ts";

interface Side {
  readonly tab: Page;
  readonly course: string;
  readonly assignment: string;
}

const ways: Readonly<Record<string, (side: Side) => Promise<number>>> = {
  "a course in a new tab": ({ tab, course }) => visitInNewTab(tab, course),
  "the tab's CPU time for it": ({ tab, course }) => cpuInNewTab(tab, course),
  "an assignment in a new tab": ({ tab, assignment }) => visitInNewTab(tab, assignment),
  "the tab's CPU time for that": ({ tab, assignment }) => cpuInNewTab(tab, assignment),
  "a click on a course": ({ tab, course }) => clickAfterRest(tab, `${course}/home`, "/courses"),
  "a click on an assignment": ({ tab, course, assignment }) =>
    clickAfterRest(tab, assignment, `${course}/grades`),
};

export async function bench({ rounds, sample, against, print }: BenchOptions): Promise<void> {
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-bench-new-tab-"));
  cleanUp.defer(() => rm(folder, { recursive: true, force: true }));
  const checkouts = [join(import.meta.dirname, ".."), ...(against === null ? [] : [against])];
  const sides: Side[] = [];
  for (const [at, checkout] of checkouts.entries()) {
    const { url } = cleanUp.adopt(await startSchool(checkout, join(folder, `${at}`)), ({ stop }) => stop());
    const profile = await launchProfile(join(folder, `profile-${at}`), url);
    const tab = await signIn(cleanUp.use(profile), "mira");
    sides.push({ tab, ...(await pathsOf(tab)) });
  }
  for (const [name, visit] of Object.entries(ways)) {
    const visits = sides.map((side) => () => visit(side));
    await inTurns(visits, sample ? 0 : warmUps);
    print(`${name}: ${timeText(await inTurns(visits, rounds))}`);
  }
}
