/** Runs programs and autograders on a container engine. An autograder gets the folders that Gradescope gives it. */

import { hash } from "node:crypto";
import { availableParallelism } from "node:os";
import { currentCaller } from "../caller.ts";
import { Unavailable } from "../errors.ts";
import { createLimiter } from "../limiter.ts";
import { hasSucceeded, requireSuccess } from "./command.ts";
import type { Container, ContainerEngine } from "./engine.ts";
import { languages } from "./languages.ts";
import {
  type Autograder,
  type AutograderOrder,
  type Build,
  type Execution,
  type ImageName,
  type ProgramOrder,
  type ProgramOutcome,
  type Runner,
  resultsBytesMax,
} from "./port.ts";

export interface RunnerOptions {
  /** Called until it succeeds, so that an engine can be installed while Lyceum runs. */
  openEngine(): Promise<ContainerEngine>;
  /** Replaces the usual ones. */
  readonly images: Partial<Record<ImageName, string>>;
  /** How many runs go at the same time. Default: one for each core but one, and at least two. */
  readonly runningMax?: number;
}

const autograderImage = "docker.io/gradescope/autograder-base:ubuntu-22.04";

const compileSeconds = 60;
const setup = { seconds: 1_800, mebibytes: 4_096 };
/** For the engine to start a command, and for the steps between them. */
const slackSeconds = 15;
/** A status that no program can exit with. */
const timerStopped = -1;

/** Runs a script for at most `seconds`, measured inside the container. */
async function timed(
  container: Container,
  script: string,
  options: NonNullable<Parameters<Container["run"]>[1]> & { seconds: number },
): Promise<Execution> {
  const { seconds, args = [] } = options;
  const began = performance.now();
  const limited = 'limit=$1 script=$2; shift 2; exec timeout --signal=KILL "$limit" sh -c "$script" sh "$@"';
  const execution = await container.run(limited, {
    ...options,
    args: [String(seconds), script, ...args],
    seconds: seconds + slackSeconds,
  });
  if (execution.ending === "time") {
    // The code runs as the same user as its timer, so it can stop that.
    if (hasSucceeded(await container.run("grep -qs '(timeout) [Tt]' /proc/[0-9]*/stat")))
      return { ...execution, status: timerStopped };
    // An engine can be blocked for this long, as Podman is while it saves an image. That must not fail a test.
    throw new Unavailable("The container engine didn't answer in time.");
  }
  if (execution.ending !== "exited" || execution.status !== 137) return execution;
  // The kernel ends a process that has too much memory with the same signal.
  return { ...execution, ending: performance.now() - began >= 1_000 * seconds ? "time" : "memory" };
}

/** An engine that has lost its container also ends with a status, which must not count against the student. */
async function requireAlive(container: Container, executions: readonly Execution[]): Promise<void> {
  if (!executions.some(({ ending, status }) => ending === "memory" || (ending === "exited" && status !== 0)))
    return;
  const check = await container.run("true");
  // For these limits, Kubernetes ends the whole container.
  if (check.ending !== "memory" && check.ending !== "disk") requireSuccess(check);
}

export function createRunner({
  openEngine,
  images,
  runningMax = Math.max(2, availableParallelism() - 1),
}: RunnerOptions): Runner {
  let opened: Promise<ContainerEngine> | null = null;
  function engine(): Promise<ContainerEngine> {
    opened ??= openEngine().catch((error: unknown) => {
      opened = null;
      throw error;
    });
    return opened;
  }
  const base = images.autograder ?? autograderImage;
  const imageOf = ({ digest }: Autograder) =>
    `localhost/lyceum-autograder:${hash("sha256", base + digest).slice(0, 32)}`;
  const limiter = createLimiter({
    atOnceMax: runningMax,
    waitingMax: 1_000,
    busy: "The runner is busy.",
  });
  /** Waits for a free place. After a failure, the next `status` checks the engine again. */
  const inTurn = <Outcome>(run: () => Promise<Outcome>) =>
    limiter.take(currentCaller(), run).catch((error: unknown) => {
      if (error instanceof Unavailable) opened = null;
      throw error;
    });
  const building = new Map<string, Promise<Build>>();

  async function runSetup(autograder: Autograder, signal: AbortSignal): Promise<Build> {
    if (await (await engine()).hasImage(imageOf(autograder))) return { isBuilt: true, log: "" };
    await using container = await (await engine()).start(
      { ...setup, image: base, purpose: "setup", seconds: 2 * setup.seconds },
      signal,
    );
    const unpack =
      "mkdir -p /autograder/source /autograder/submission /autograder/results && tar -xC /autograder/source";
    requireSuccess(await container.run(unpack, { stdin: autograder.source }));
    // Like Gradescope, this accepts the line ends of Windows in these two, and runs setup.sh in the root folder.
    const script = `cd /autograder && sed -i 's/\\r$//' source/setup.sh source/run_autograder && install source/run_autograder . && cd / &&
      { ! command -v apt-get > /dev/null || apt-get -qq update; DEBIAN_FRONTEND=noninteractive bash /autograder/source/setup.sh; } 2>&1`;
    const execution = await timed(container, script, { seconds: setup.seconds, keepsEnd: true });
    if (hasSucceeded(execution)) await container.saveAs(imageOf(autograder));
    else await requireAlive(container, [execution]);
    return {
      isBuilt: hasSucceeded(execution),
      log:
        execution.stdout +
        execution.stderr +
        (execution.ending === "exited" ? "" : `\n[limit: ${execution.ending}]`),
    };
  }

  /** Others can be waiting for the same build, so it goes on if one caller cancels. */
  function build(autograder: Autograder): Promise<Build> {
    const signal = AbortSignal.timeout(2_000 * setup.seconds);
    const running =
      building.get(autograder.digest) ??
      runSetup(autograder, signal).finally(() => building.delete(autograder.digest));
    building.set(autograder.digest, running);
    return running;
  }

  async function runProgram(
    { language, main, inputs, files, seconds, mebibytes }: ProgramOrder,
    signal: AbortSignal,
  ): Promise<ProgramOutcome> {
    const { image, compile, start, reservedMebibytes = 0 } = languages[language];
    const lifetime = compileSeconds + (inputs.length + 2) * (seconds + slackSeconds);
    await using container = await (await engine()).start(
      {
        image: images[language] ?? image,
        purpose: "program",
        mebibytes,
        reservedMebibytes,
        seconds: lifetime,
      },
      signal,
    );
    requireSuccess(await container.run("mkdir /tmp/work && tar -xC /tmp/work", { stdin: files }));
    const inFolder = (script: string) =>
      `export HOME=/tmp LANG=C.UTF-8 HEAP=${Math.floor(mebibytes / 2)}; cd /tmp/work && ${script}`;
    const compilation =
      compile === undefined ? null : await timed(container, inFolder(compile), { seconds: compileSeconds });
    const executions: Execution[] = [];
    for (const stdin of compilation === null || hasSucceeded(compilation) ? inputs : []) {
      const execution = await timed(container, inFolder(`exec ${start}`), { stdin, seconds, args: [main] });
      executions.push(execution);
      // With each further input, it could keep other students waiting beyond its limit again.
      if (execution.status === timerStopped) break;
      // What it has left running would slow the next input down. This spares the container's first process.
      if (!hasSucceeded(execution)) await container.run("kill -KILL -1");
    }
    await requireAlive(container, compilation === null ? executions : [compilation, ...executions]);
    return { compilation, executions };
  }

  async function runBuilt(
    { autograder, files, metadata, seconds, mebibytes }: AutograderOrder,
    signal: AbortSignal,
  ) {
    await using container = await (await engine()).start(
      { image: imageOf(autograder), purpose: "autograder", mebibytes, seconds: seconds + 4 * slackSeconds },
      signal,
    );
    const unpack = 'head -c "$1" > /autograder/submission_metadata.json && tar -xC /autograder/submission';
    requireSuccess(
      await container.run(unpack, {
        stdin: Buffer.concat([Buffer.from(metadata), files]),
        args: [String(Buffer.byteLength(metadata))],
      }),
    );
    const execution = await timed(container, "cd /autograder && exec ./run_autograder 2>&1", {
      seconds,
      keepsEnd: true,
    });
    if (execution.ending === "memory") await requireAlive(container, [execution]);
    if (execution.ending !== "exited") return { execution, results: null };
    const read = await container.run(
      "test -f /autograder/results/results.json && cat /autograder/results/results.json",
      { bytesMax: resultsBytesMax, seconds: slackSeconds },
    );
    if (read.ending !== "exited") return { execution: { ...execution, ending: read.ending }, results: null };
    await requireAlive(container, [read]);
    return { execution, results: hasSucceeded(read) ? read.stdout : null };
  }

  return {
    build,
    status: () =>
      engine().then(
        ({ status }) => status,
        (error: unknown) => {
          if (!(error instanceof Unavailable)) throw error;
          return { engine: null, problem: error.message, hasGvisor: false, unenforced: [] };
        },
      ),
    runProgram: (order, signal) => inTurn(() => runProgram(order, signal)),
    async runAutograder(order, signal) {
      const built = await build(order.autograder);
      return {
        build: built,
        ...(built.isBuilt ? await inTurn(() => runBuilt(order, signal)) : { execution: null, results: null }),
      };
    },
  };
}
