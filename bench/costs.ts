/**
 * What a student's action costs with its live updates, on SQLite and on PostgreSQL. `docs/operate/sizing.md` is calculated
 * from these figures. They are CPU time (Linux). With `--against`, the two versions take turns.
 */
import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import type { ChildNode } from "#app/cluster/local/child-node.ts";
import { batchesOf } from "#base/batches.ts";
import { serverForTests } from "#engines/store/testing/postgres-server.ts";
import { cpuMsOfTree, median } from "./cluster/figures.ts";
import { type ActionName, actions, questionCount, type User } from "./crowd/actions.ts";
import { counted } from "./crowd/lists.ts";
import { queryOnce, type Side, untilIdle, withSides } from "./crowd/nodes.ts";
import { Users } from "./crowd/users.ts";
import { metric } from "./game/school.ts";
import type { BenchOptions } from "./run.ts";

/** What each user of a round does, in this order. */
const visit: readonly (readonly [label: string, action: ActionName])[] = [
  ["home, first visit", "home"],
  ["home, return", "home"],
  ["course", "course"],
  ["material", "read"],
  ["submitting", "submit"],
  ["tutor", "ask"],
  ["starting a quiz", "startQuiz"],
  ["quiz answer", "answer"],
];
/** Subscribers and live updates are part of an action's cost, so it ends when the node has been idle this long. */
const settleMs = 300;
const warmUpGroup = 4;

export async function bench(options: BenchOptions): Promise<void> {
  await measure(options, null);
  const server = await serverForTests();
  await measure(options, server.url).finally(() => server.stop());
}

async function measure(options: BenchOptions, serverUrl: string | null): Promise<void> {
  const { sample, rounds, print } = options;
  const [visitors, quizTakers] = sample ? [30, 20] : [300, 500];
  // The size of a round mustn't depend on speed, because an action costs more on a node that has served fewer people.
  const size = Math.floor(visitors / (rounds + 1));
  await withSides({ ...options, users: visitors + quizTakers, processes: 1, serverUrl }, async (sides) => {
    const databasePids = serverUrl === null ? [] : [await postmasterPid(serverUrl)];
    for (const { node, users } of sides) await warmUp(node, users.slice(0, size));
    const runs = sides.map((side) => ({ side, costs: [] as number[][][] }));
    for (let round = 1; round <= rounds; round++)
      for (const { side, costs } of round % 2 === 1 ? runs : runs.toReversed())
        costs.push(
          await costsOf([side.node], side.users.slice(round * size, (round + 1) * size), databasePids),
        );

    print(
      serverUrl === null
        ? "On SQLite, milliseconds on the node:"
        : "On PostgreSQL, milliseconds on the node + the database:",
    );
    const row = (label: string, cells: readonly string[]) =>
      print(label.padEnd(20) + cells.map((cell) => cell.padStart(20)).join(""));
    row(
      "",
      runs.map(({ side }) => `${side.name}, ${size} users`),
    );
    for (const [at, label] of [...visit.map(([label]) => label), "an average action"].entries()) {
      const cell = (costs: number[][][]) =>
        [0, ...databasePids]
          .map((_, part) => median(costs.map((round) => round[at]?.[part] ?? 0)).toFixed(1))
          .join(" + ");
      row(
        label,
        runs.map(({ costs }) => cell(costs)),
      );
    }
    // An older version gets a fifth of the quiz, because its retries can take minutes.
    for (const side of sides)
      print(
        `${side.name}: ${await (serverUrl === null ? repeatsAfterStranger(side) : conflictsInQuiz(side, side.users.slice(side === sides.at(-1) ? visitors : -quizTakers / 5)))}`,
      );
  });
}

async function doAll(crowd: Users, action: ActionName): Promise<void> {
  await crowd.doOnce(action);
  const [failure] = (await crowd.take()).failures;
  if (failure !== undefined) throw new Error(failure);
}

/** Has these users visit the node, a few at a time, so that it compiles its code before anything is measured. */
export async function warmUp(node: ChildNode, users: readonly User[]): Promise<void> {
  for (const group of batchesOf(users, warmUpGroup)) {
    const crowd = new Users();
    await crowd.add(node.url, group);
    for (const [, action] of visit) await doAll(crowd, action);
    await crowd.keep(0);
  }
}

/** For each step of a visit, and then for the average action: milliseconds on the nodes, and in the database. */
export async function costsOf(
  nodes: readonly ChildNode[],
  users: readonly User[],
  databasePids: readonly number[],
): Promise<number[][]> {
  const parts = [nodes.map(({ pid }) => pid), ...databasePids.map((pid) => [pid])];
  const spent = () => parts.map((pids) => pids.reduce((sum, pid) => sum + cpuMsOfTree(pid), 0));
  const settle = () => Promise.all(nodes.map((node) => untilIdle(node, settleMs)));
  const crowd = new Users();
  for (const [at, user] of users.entries()) await crowd.add(nodes[at % nodes.length]?.url ?? "", [user]);
  await settle();
  const costs: number[][] = [];
  for (const [, action] of visit) {
    const before = spent();
    await doAll(crowd, action);
    await settle();
    costs.push(spent().map((ms, at) => (ms - (before[at] ?? 0)) / users.length));
  }
  await crowd.keep(0);
  const weights = visit.map(
    ([, action]) => actions[action].share / 100 / visit.filter((each) => each[1] === action).length,
  );
  return [
    ...costs,
    parts.map((_, part) => weights.reduce((sum, weight, at) => sum + weight * (costs[at]?.[part] ?? 0), 0)),
  ];
}

/** Five students have their home page open, and someone else submits. */
async function repeatsAfterStranger({ node, users }: Side): Promise<string> {
  const [watchers, stranger] = [new Users(), new Users()];
  await watchers.add(node.url, users.slice(0, 5));
  await stranger.add(node.url, users.slice(-1));
  await doAll(watchers, "home");
  const checks = async () => {
    // A watch rests for up to ten times as long as it ran.
    await sleep(2_000);
    await untilIdle(node, settleMs);
    return metric(node, "live_checks_total");
  };
  const before = await checks();
  await doAll(stranger, "submitUnseen");
  const repeated = (await checks()) - before;
  await watchers.keep(0);
  return `${repeated} reads of 5 home pages were repeated after someone else's submission`;
}

async function conflictsInQuiz({ node }: Side, users: readonly User[]): Promise<string> {
  const crowd = new Users();
  await crowd.add(node.url, users);
  const [before, began] = [await metric(node, "store_conflicts_total"), performance.now()];
  await crowd.doOnce("takeQuiz", 100);
  const conflicts = (await metric(node, "store_conflicts_total")) - before;
  const { refused, failures } = await crowd.take();
  const commands = users.length * (questionCount + 2);
  await node.stop();
  return (
    `${users.length} students took a quiz in ${Math.round((performance.now() - began) / 1_000)} s: ${conflicts} serialization failures ` +
    `in ${commands} commands (${((100 * conflicts) / commands).toFixed(1)}%), ${refused.length} refused, ${failures.length} gave up` +
    (failures.length > 0 ? ` (${counted(failures)})` : "")
  );
}

/** The process that starts all others of the server. */
export async function postmasterPid(url: string): Promise<number> {
  const [row] = await queryOnce(url, "show data_directory");
  return Number.parseInt(await readFile(`${row?.data_directory}/postmaster.pid`, "latin1"), 10);
}
