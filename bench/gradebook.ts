/**
 * How long an instructor waits for the gradebook of 1,000 students with 100 columns in a real browser (Linux).
 * With `--against`, another checkout takes turns with this one.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { schoolClient } from "#app/cluster/school-client.ts";
import { present } from "#base/assert.ts";
import { launchBrowser } from "../web/test/browser.ts";
import { cpuMsOfTree } from "./cluster/figures.ts";
import { allItems } from "./crowd/lists.ts";
import { type Side, untilIdle, withSides } from "./crowd/nodes.ts";
import { inTurns, timeText } from "./pages/turns.ts";
import { shownWhen } from "./pages/visits.ts";
import type { BenchOptions } from "./run.ts";
import type { MadeSchool } from "./school/seed.ts";

interface Row {
  readonly student: { readonly personId: string };
  readonly cells: readonly { readonly columnId: string; readonly version: number }[];
}

const times = {
  firstScreen: "the first screen (aim < 1 s)",
  whole: "all students",
  nodeCpu: "the node's CPU time for them",
  tabCpu: "the tab's CPU time for them",
} as const;
type Figures = Record<keyof typeof times, number>;

const idleMs = 500;

export async function bench({ rounds, sample, against, keep, print }: BenchOptions): Promise<void> {
  const [students, columns] = sample ? [40, 6] : [1_000, 100];
  const size = {
    ...{ people: Math.ceil(students * 1.06), courses: 1, studentsPerCourse: students },
    // The school adds an open quiz and two open assignments.
    ...{ assignments: columns - 3, materials: 1, threads: 1 },
  };
  await withSides({ against, keep, users: 1, size, processes: 1, serverUrl: null }, async (sides) => {
    await using browser = await launchBrowser();
    const visits = await Promise.all(sides.toReversed().map((side) => visitOf(browser, side)));
    await inTurns(visits, sample ? 0 : 1);
    const measured = await inTurns(visits, rounds);
    const of = (name: string) => measured.map((side) => side.map((each) => each[name as keyof Figures]));
    for (const [name, title] of Object.entries(times)) print(`${title}: ${timeText(of(name))}`);
  });
}

async function visitOf(browser: Browser, { node, teachers }: Side): Promise<() => Promise<Figures>> {
  const school: MadeSchool = JSON.parse(await readFile(join(node.folder.path, "school.json"), "utf8"));
  const { courseId, teacher } = present(school.courses[0], "the school has a course");
  const own = teachers.find(({ course }) => course.courseId === courseId);
  const { token } = present(own, "the course has an instructor");
  const client = schoolClient([node.url], token);
  const rows = await allItems<Row>(client as never, "grades.listGradebookRows", { courseId });
  const versions = new Map<Row, number>();
  async function grade(some: readonly Row[]) {
    const cells = some.map((row) => {
      const { columnId, version: first } = present(row.cells[0], "a cell");
      const version = versions.get(row) ?? first;
      versions.set(row, version + 1);
      return { columnId, studentId: row.student.personId, version, points: version % 20, excused: false };
    });
    await client("grades.setGradeCells", { courseId, cells });
  }

  const context = await browser.newContext({ baseURL: node.url, serviceWorkers: "block" });
  await context.request.post("/api/v1/identity/sign-in", {
    headers: { "lyceum-session": "cookie" },
    data: { email: teacher, password: school.password },
    failOnStatusCode: true,
  });
  const status = `document.querySelector(".gradebook-frame + p [role=status]")?.textContent`;
  await context.addInitScript(`
    window.firstScreenAt = ${shownWhen(`document.querySelector(".gradebook-cell")`)};
    window.wholeAt = ${shownWhen(`${status}?.endsWith("students.")`)};`);

  return async () => {
    // Every page has a new grade, so neither the node nor the browser has kept its answer.
    await grade(rows.filter((_, at) => at % 10 === 0));
    await untilIdle(node, idleMs);
    await using page = await context.newPage();
    const session = await context.newCDPSession(page);
    await session.send("Performance.enable");
    const cpuAtStart = cpuMsOfTree(node.pid);
    await page.goto(`/courses/${courseId}/grades`, { waitUntil: "commit" });
    const firstScreen = await page.evaluate<number>("firstScreenAt");
    const whole = await page.evaluate<number>("wholeAt");
    await untilIdle(node, idleMs);
    const { metrics } = await session.send("Performance.getMetrics");
    const tabSeconds = present(metrics.find(({ name }) => name === "ProcessTime")?.value, "the CPU time");
    return { firstScreen, whole, nodeCpu: cpuMsOfTree(node.pid) - cpuAtStart, tabCpu: 1_000 * tabSeconds };
  };
}
