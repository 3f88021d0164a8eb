/**
 * How long one person waits for a page that is opened from its address, in a real browser with a warm cache, and how much memory
 * all processes of the node use at rest afterwards. With `--against`, another checkout takes turns with this one.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { present } from "#base/assert.ts";
import { launchBrowser } from "../web/test/browser.ts";
import { type RunningSchool, startSchool } from "./pages/school.ts";
import { inTurns, timeText, warmUps } from "./pages/turns.ts";
import { visitsOf } from "./pages/visits.ts";

const restMs = 70_000;

export async function bench(options: {
  readonly rounds: number;
  readonly sample: boolean;
  readonly against: string | null;
  readonly print: (line: string) => void;
}): Promise<void> {
  const { rounds, sample, against, print } = options;
  await using cleanUp = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "lyceum-bench-pages-"));
  cleanUp.defer(() => rm(folder, { recursive: true, force: true }));
  const checkouts = [join(import.meta.dirname, ".."), ...(against === null ? [] : [against])];
  const startAll = async () => {
    const schools: RunningSchool[] = [];
    for (const [at, checkout] of checkouts.entries())
      schools.push(cleanUp.adopt(await startSchool(checkout, join(folder, `${at}`)), ({ stop }) => stop()));
    return schools;
  };
  const printMemory = async (when: string, schools: readonly RunningSchool[]) => {
    if (!sample) await setTimeout(restMs);
    print(`memory at rest ${when} (aim < 250 MB): ${schools.map(memoryText).join(" against ")}`);
  };

  const created = await startAll();
  await printMemory("after the first start, which compiles the code and creates the school", created);
  for (const { stop } of created) await stop();

  const schools = await startAll();
  const browser = cleanUp.use(await launchBrowser());
  const sides = await Promise.all(schools.map(({ url }) => visitsOf(browser, url)));
  for (const name of present(sides[0], "our pages").keys()) {
    const visits = sides.map((side) => present(side.get(name), name));
    await inTurns(visits, sample ? 0 : warmUps);
    print(`${name} (aim < 200 ms): ${timeText(await inTurns(visits, rounds))}`);
  }
  await browser.close();
  await printMemory("after a restart and these visits", schools);
}

function memoryText(school: RunningSchool): string {
  const parts = school.megabytes().map(Math.round);
  return `${parts.reduce((sum, each) => sum + each, 0)} MB (${parts.join(" + ")})`;
}
