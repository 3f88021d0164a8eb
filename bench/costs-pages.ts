/**
 * The node's CPU time for a page with its watches, on a first visit and when the same person returns (Linux). The school is
 * that of `npm run seed -- --size 300`. With `--against`, the two versions take turns.
 */
import { Agent } from "node:http";
import { cpuMsOfTree } from "./cluster/figures.ts";
import type { Course, User } from "./crowd/actions.ts";
import { type Side, untilIdle, withSides } from "./crowd/nodes.ts";
import { type Page, pages } from "./crowd/pages.ts";
import { Tab } from "./crowd/tab.ts";
import type { BenchOptions } from "./run.ts";
import { sizeOf } from "./school/seed.ts";

const shown: Readonly<Record<string, readonly [by: "users" | "teachers", page: (course: Course) => Page]>> = {
  home: ["users", pages.home],
  course: ["users", ({ courseId }) => pages.course(courseId)],
  assignment: ["users", ({ courseId, assignmentId }) => pages.assignment(courseId, assignmentId)],
  // Without the short first page of rows, which 0.4 doesn't have.
  gradebook: ["teachers", ({ courseId }) => pages.gradebook(courseId, {})],
};
const settleMs = 300;
/** The system counts CPU time in steps of 10 ms, so returns are repeated. */
const returns = 4;
/** Rate limits apply to one address. */
const addresses = Array.from({ length: 64 }, (_, at) => `127.0.1.${at + 1}`);
const agents = addresses.map((localAddress) => new Agent({ keepAlive: true, localAddress }));
let tabs = 0;

export async function bench(options: BenchOptions): Promise<void> {
  const { sample, rounds, print } = options;
  const [size, warmUps] = sample ? [sizeOf(60), 1] : [sizeOf(300), 12];
  const users = Math.floor(size.people * 0.9);
  await withSides({ ...options, users, size, processes: 1, serverUrl: null }, async (sides) => {
    const spent = new Map<string, { ms: number; visits: number }>();
    // Round 0 gives the node time to compile its code, and loads what classes share.
    for (let round = 0; round <= rounds; round++)
      for (const side of round % 2 === 1 ? sides : sides.toReversed())
        for (const [name, [by, page]] of Object.entries(shown)) {
          const people = side[by].filter((_, at) => at % (rounds + 1) === round);
          for (const [label, times] of Object.entries({ first: 1, again: round === 0 ? warmUps : returns })) {
            const ms = await costOf(side, Array.from({ length: times }, () => people).flat(), page);
            const key = `${side.name} ${name} ${label}`;
            const before = spent.get(key) ?? { ms: 0, visits: 0 };
            if (round > 0)
              spent.set(key, { ms: before.ms + ms, visits: before.visits + times * people.length });
          }
        }
    const row = (label: string, cells: readonly string[]) =>
      print(label.padEnd(20) + cells.map((cell) => cell.padStart(20)).join(""));
    print("Milliseconds for a first visit, and for the same person again:");
    row(
      "",
      sides.map(({ name }) => name),
    );
    const mean = (key: string) => ((spent.get(key)?.ms ?? 0) / (spent.get(key)?.visits ?? 0)).toFixed(1);
    for (const page of Object.keys(shown))
      row(
        page,
        sides.map(({ name }) => `${mean(`${name} ${page} first`)}, ${mean(`${name} ${page} again`)}`),
      );
  });
  for (const agent of agents) agent.destroy();
}

/** Each of them opens the page in a new tab. Returns the node's milliseconds for all. */
async function costOf(
  { node }: Side,
  people: readonly User[],
  page: (course: Course) => Page,
): Promise<number> {
  const errors: unknown[] = [];
  const opened: Tab[] = [];
  await untilIdle(node, settleMs);
  const before = cpuMsOfTree(node.pid);
  for (const { token, course } of people) {
    const at = tabs++ % addresses.length;
    const tab = new Tab({
      url: node.url,
      token,
      agent: agents[at] as Agent,
      localAddress: addresses[at],
      hasBatches: true,
      onAnswer() {},
      onRefusal: () => errors.push(new Error("The node refused a request.")),
      onError: (error) => errors.push(error),
    });
    opened.push(tab);
    await tab.open(page(course));
  }
  await untilIdle(node, settleMs);
  const ms = cpuMsOfTree(node.pid) - before;
  for (const tab of opened) tab.close();
  if (errors.length > 0) throw errors[0];
  return ms;
}
