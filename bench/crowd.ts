/**
 * How many signed-in users one machine holds. Each keeps a page open and acts about once a minute. Their number rises
 * until the node can't keep up, and then falls, to see it recover. `--players N` is the most to try (Linux).
 * With `--against`, each version only rises to its first failure. With `--url`, it tests a running school from
 * `npm run seed` (`docs/operate/load-test.md`).
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { availableParallelism, networkInterfaces } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import type { ChildNode } from "#app/cluster/local/child-node.ts";
import { openChannel } from "#app/processes/channel.ts";
import { cpuMsOfTree, memoryOf, quantile, timeAt } from "./cluster/figures.ts";
import type { User } from "./crowd/actions.ts";
import { counted } from "./crowd/lists.ts";
import { withSides } from "./crowd/nodes.ts";
import { openSeededSchool, SchoolRefused } from "./crowd/seeded.ts";
import { loopbackAddresses, type Tally, type Users } from "./crowd/users.ts";
import { processIds } from "./game/school.ts";
import type { BenchOptions } from "./run.ts";

/** A process can have 20,000 open files on many machines. */
const socketsPerProcessMax = 15_000;
/** The steps, as shares of the most users to try. */
const stepShares = [1 / 16, 1 / 8, 1 / 4, 3 / 8, 1 / 2, 3 / 4, 1];
/** New users wait for their first page, so they hardly get into a node that is full. */
const arrivalMsMax = 300_000;
const recoveryStepsMax = 12;
/** A step holds if fewer requests than this are refused or fail, and 99% are answered in time. */
const limits = { errorShare: 0.01, p99Ms: 1_000 };

interface Step {
  readonly users: number;
  readonly errorShare: number;
  readonly p99Ms: number;
}

const holds = ({ errorShare, p99Ms }: Step) => errorShare < limits.errorShare && p99Ms < limits.p99Ms;
const mostHeld = (steps: readonly Step[]) => steps.findLast(holds)?.users ?? 0;

/** A school under test. */
interface Target {
  readonly url: string;
  readonly usersMax: number;
  readonly stepMs: number;
  /** This machine's addresses to send from. */
  readonly addresses: readonly string[];
  /** Null if we didn't start it. */
  readonly node: ChildNode | null;
  users(from: number, to: number): Promise<readonly User[]>;
}

export async function bench(options: BenchOptions): Promise<void> {
  if (options.url !== null)
    return testRunningSchool(options.url, options).catch((error: unknown) => {
      if (!(error instanceof SchoolRefused)) throw error;
      console.error(error.message);
      process.exitCode = 1;
    });
  const usersMax = options.players ?? (options.sample ? 160 : 10_000);
  const processes = Math.max(Math.ceil(usersMax / socketsPerProcessMax), Math.min(availableParallelism(), 8));
  await withSides({ ...options, users: usersMax, processes, serverUrl: null }, async (sides) => {
    for (const { name, node, users } of sides.toReversed()) {
      const stepMs = options.sample ? 1_000 : 12_000;
      const target = { url: node.url, usersMax, stepMs, addresses: loopbackAddresses, node };
      const held = await raise({ ...target, users: async (from, to) => users.slice(from, to) }, options);
      options.print(
        `${name}: ${held} users held on ${processes} processes, with the load generator on the same cores`,
      );
      await node.stop();
    }
  });
}

async function testRunningSchool(url: string, options: BenchOptions): Promise<void> {
  const { players, sample, from, print } = options;
  if (!/^https?:\/\//.test(url))
    throw new SchoolRefused("Give the whole address, such as https://test.example.edu.");
  const own = Object.values(networkInterfaces()).flatMap((each = []) => each.map(({ address }) => address));
  const foreign = from.find((address) => !own.includes(address) && !address.startsWith("127."));
  if (foreign !== undefined) throw new SchoolRefused(`${foreign} isn't an address of this machine.`);
  const school = await openSeededSchool(url);
  const usersMax = players ?? school.studentCount;
  if (usersMax > school.studentCount)
    throw new SchoolRefused(`The school has only ${school.studentCount} students. Seed a larger one.`);
  async function users(first: number, end: number) {
    const { users, signInTimes } = await school.signIn(first, end);
    print(`${users.length} more signed in, p99 ${timeAt(signInTimes, 0.99)}`);
    return users;
  }
  const addresses = from.length === 0 && new URL(url).hostname === "127.0.0.1" ? loopbackAddresses : from;
  const stepMs = sample ? 1_000 : 60_000;
  const held = await raise({ url, usersMax, stepMs, addresses, node: null, users }, options);
  if (sample) return print("A sample only shows that the test runs. Leave out --sample to measure.");
  print(`The most users within a second at p99: ${held}${held === usersMax ? ", all that were tried" : ""}`);
}

/** Returns the most users that the school held. */
async function raise(target: Target, { sample, against, print }: BenchOptions): Promise<number> {
  const { node, usersMax, stepMs } = target;
  using crowd = await startCrowd(target);
  const steps: Step[] = [];

  async function measure(count: number, durationMs: number): Promise<Step> {
    // The arrivals leave a backlog.
    await sleep(durationMs / 6);
    await crowd.take();
    const usage = node === null ? null : usageOf(node, durationMs);
    await sleep(durationMs);
    const { durations, refused, failures, finished } = await crowd.take();
    if (!sample && durations.length + refused.length + failures.length === 0)
      throw new Error("The users sent nothing.");
    const errors = refused.length + failures.filter((failure) => !failure.includes("503")).length;
    const times = durations.map(({ ms }) => ms);
    const answerTimes = durations.filter(({ action }) => action === "answer").map(({ ms }) => ms);
    const step = {
      users: count,
      errorShare: errors / (errors + times.length || 1),
      // A step of a sample can be too short for any request.
      p99Ms: times.length === 0 ? 0 : quantile(times, 0.99),
    };
    print(
      `${count} users: ${Math.round(finished / (durationMs / 1_000))} actions a second, ` +
        `p50 ${timeAt(times, 0.5)}, p99 ${timeAt(times, 0.99)} ` +
        `(quiz answers ${timeAt(answerTimes, 0.99)})${(await usage?.()) ?? ""}`,
    );
    if (refused.length > 0) print(`  refused: ${counted(refused)}`);
    if (failures.length > 0) print(`  gave up: ${counted(failures)}`);
    steps.push(step);
    return step;
  }

  // It goes on until two steps in a row fail, to show how the node breaks.
  const failuresMax = against === null ? 2 : 1;
  let present = 0;
  for (const count of new Set(stepShares.map((share) => Math.ceil(usersMax * share)))) {
    const newcomers = await target.users(present, count).catch((error: unknown) => {
      if (steps.length === 0 || error instanceof SchoolRefused || !(error instanceof Error)) throw error;
      print(`${count} users: they couldn't all sign in. ${error.message}`);
      return null;
    });
    if (newcomers === null) return mostHeld(steps);
    present = count;
    if (await Promise.race([crowd.add(newcomers), sleep(arrivalMsMax, true, { ref: false })])) {
      print(`${count} users: they didn't all get in within ${arrivalMsMax / 1_000} seconds`);
      return mostHeld(steps);
    }
    await measure(count, stepMs);
    if (steps.length >= failuresMax && !steps.slice(-failuresMax).some(holds)) break;
  }
  const held = mostHeld(steps);
  if (against !== null) return held;
  await crowd.keep(Math.ceil(held / 2));
  const hasRecovered = () => steps.slice(-2).every(holds);
  for (let at = 0; at < recoveryStepsMax && !hasRecovered(); at++)
    await measure(Math.ceil(held / 2), stepMs / 4);
  plot(steps, print);
  return held;
}

/** Returns a function that describes what the node has used from now on. */
function usageOf(node: ChildNode, durationMs: number): () => Promise<string> {
  const cpuMs = cpuMsOfTree(node.pid);
  return async () => {
    const cores = (cpuMsOfTree(node.pid) - cpuMs) / durationMs;
    // The embedding model has a process only while it is used.
    return `, ${cores.toFixed(2)} cores, ${Math.round(memoryOf(await processIds(node)) / 1e6)} MB`;
  };
}

/** Starts the processes of the users. No one is connected until `add`. */
async function startCrowd({ url, usersMax, addresses }: Target) {
  const children = Array.from({ length: Math.ceil(usersMax / socketsPerProcessMax) }, () =>
    fork(new URL("./crowd/users-process.ts", import.meta.url), addresses, { serialization: "advanced" }),
  );
  await Promise.all(children.map((child) => once(child, "message")));
  const groups = children.map((child) => openChannel<{ users: Users }>(child, () => ({})).remote("users"));
  await Promise.all(groups.map((group) => group.setActive(true)));
  return {
    async add(users: readonly User[]) {
      const shareOf = (index: number) => users.filter((_, at) => at % groups.length === index);
      await Promise.all(groups.map((group, index) => group.arrive(url, shareOf(index))));
    },
    async keep(count: number) {
      await Promise.all(groups.map((group) => group.keep(Math.ceil(count / groups.length))));
    },
    async take(): Promise<Tally> {
      const tallies = await Promise.all(groups.map((group) => group.take()));
      return {
        durations: tallies.flatMap(({ durations }) => durations),
        refused: tallies.flatMap(({ refused }) => refused),
        failures: tallies.flatMap(({ failures }) => failures),
        finished: tallies.reduce((sum, { finished }) => sum + finished, 0),
      };
    },
    [Symbol.dispose]() {
      for (const child of children) child.kill("SIGKILL");
    },
  };
}

/** One row for each step, in order. The bars of p99 are logarithmic: each five marks are a factor of ten. */
function plot(steps: readonly Step[], print: (line: string) => void): void {
  const bar = (length: number) => "█".repeat(Math.min(22, Math.max(0, Math.round(length)))).padEnd(23);
  print(`\n${"users".padStart(9)}  ${"p99".padEnd(34)}refused or failed`);
  for (const { users, p99Ms, errorShare } of steps)
    print(
      `${String(users).padStart(7)}  ${bar(5 * Math.log10(p99Ms))}${`${p99Ms.toFixed(0)} ms`.padEnd(11)}` +
        `${bar(22 * errorShare)}${(100 * errorShare).toFixed(1)}%`,
    );
}
