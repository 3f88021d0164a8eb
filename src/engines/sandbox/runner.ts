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
  outputBytesMax,
  type ProgramOrder,
  type ProgramOutcome,
  type Runner,
  resultsBytesMax,
} from "./port.ts";
import { clockSecondsFor, slackSeconds, timed } from "./timed.ts";

export interface RunnerOptions {
  /** Called until it succeeds, so that an engine can be installed while Lyceum runs. */
  openEngine(): Promise<ContainerEngine>;
  /** Container images to use instead of the default ones. */
  readonly images: Partial<Record<ImageName, string>>;
  /** How many runs go at the same time. Default: one for each core but one, and at least two. */
  readonly runningMax?: number;
}

const autograderImage = "docker.io/gradescope/autograder-base:ubuntu-22.04";

/** Gradescope's specification has an autograder's output here. */
const logPath = "/autograder/results/stdout";

const compileSeconds = 60;
const setup = { seconds: 1_800, mebibytes: 4_096 };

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
      "mkdir -p /autograder/source /autograder/submission /autograder/results && tar -xpC /autograder/source";
    requireSuccess(await container.run(unpack, { stdin: autograder.source }));
    // Like Gradescope, this accepts Windows line endings in setup.sh and run_autograder, and runs setup.sh in the root folder.
    const script = `cd /autograder && sed -i 's/\\r$//' source/setup.sh source/run_autograder && install source/run_autograder . && cd / &&
      { ! command -v apt-get > /dev/null || apt-get -qq update; DEBIAN_FRONTEND=noninteractive bash /autograder/source/setup.sh; } 2>&1`;
    const execution = await container.run(script, { seconds: setup.seconds, keepsEnd: true });
    if (hasSucceeded(execution)) await container.saveAs(imageOf(autograder));
    else await requireAlive(container, [execution]);
    return {
      isBuilt: hasSucceeded(execution),
      log:
        execution.stdout +
        execution.stderr +
        (execution.ending === "exited"
          ? `\n[exit status: ${execution.status}]`
          : `\n[limit: ${execution.ending}]`),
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
    { language, start: main, compilerArguments, inputs, inputPath, files, seconds, mebibytes }: ProgramOrder,
    signal: AbortSignal,
  ): Promise<ProgramOutcome> {
    const { image, tool, compile, start, reservedMebibytes = 0 } = languages[language];
    const compiling = compilerArguments.length * clockSecondsFor(compileSeconds);
    const eachInput = clockSecondsFor(seconds) + 2 * slackSeconds + (inputPath === null ? 0 : compiling);
    await using container = await (await engine()).start(
      {
        image: images[language] ?? image,
        purpose: "program",
        mebibytes,
        reservedMebibytes,
        seconds: compiling + (inputs.length + 2) * eachInput,
      },
      signal,
    );
    // Checks that the image has the language's tool. Otherwise a wrong image would look as if the student's program had crashed.
    const check = 'command -v "$1" > /dev/null || { echo "The image has no $1." >&2; exit 1; }';
    requireSuccess(
      await container.run(`${check}; mkdir /tmp/work && tar -xC /tmp/work`, { stdin: files, args: [tool] }),
    );
    const inFolder = (script: string) =>
      `export HOME=/tmp LANG=C.UTF-8 HEAP=${Math.floor(mebibytes / 2)}; cd /tmp/work && exec ${script}`;

    async function compiled(): Promise<Execution | null> {
      if (compile === undefined) return null;
      let first: Execution | null = null;
      for (const args of compilerArguments) {
        const execution = await timed(container, inFolder(compile), { seconds: compileSeconds, args });
        if (hasSucceeded(execution) || execution.ending !== "exited") return execution;
        first ??= execution;
      }
      return first;
    }
    const run = (stdin: string) => timed(container, inFolder(start), { stdin, seconds, args: [main] });
    const isRunnable = (compilation: Execution | null) => compilation === null || hasSucceeded(compilation);

    let compilation = inputPath === null ? await compiled() : null;
    const executions: Execution[] = [];
    for (const stdin of isRunnable(compilation) ? inputs : []) {
      if (inputPath === null) {
        executions.push(await run(stdin));
        continue;
      }
      // One at a time, so that the code can't read the calls of hidden tests before their turn.
      const written = await container.run('cd /tmp/work && rm -rf "./$1" && cat > "./$1"', {
        stdin,
        args: [inputPath],
      });
      const own = hasSucceeded(written) ? await compiled() : written;
      if (own !== null && own.ending !== "exited") {
        compilation = own;
        break;
      }
      executions.push(own === null || hasSucceeded(own) ? await run("") : own);
    }
    await requireAlive(container, compilation === null ? executions : [compilation, ...executions]);
    return { compilation, executions };
  }

  async function runBuilt(
    { autograder, files, metadata, seconds, mebibytes }: AutograderOrder,
    signal: AbortSignal,
  ) {
    await using container = await (await engine()).start(
      {
        image: imageOf(autograder),
        purpose: "autograder",
        mebibytes,
        seconds: clockSecondsFor(seconds) + 8 * slackSeconds,
      },
      signal,
    );
    // The entry script and the log can have the answers, so a program that runs as another user must not read them.
    const unpack = `cd /autograder && head -c "$1" > submission_metadata.json && tar -xC submission &&
      chmod 700 run_autograder && { chmod -f go= source/run_autograder; install -m 600 /dev/null ${logPath}; }`;
    requireSuccess(
      await container.run(unpack, {
        stdin: Buffer.concat([Buffer.from(metadata), files]),
        args: [String(Buffer.byteLength(metadata))],
      }),
    );
    const ended = await timed(container, `cd /autograder && exec ./run_autograder >> ${logPath} 2>&1`, {
      seconds,
    });
    const log = await container.run(`test -f ${logPath} && tail -c ${outputBytesMax} ${logPath}`, {
      seconds: slackSeconds,
    });
    const execution = { ...ended, stdout: log.stdout };
    if (execution.ending === "memory") await requireAlive(container, [execution]);
    if (execution.ending !== "exited") return { execution, results: null };
    const read = await container.run(
      "test -f /autograder/results/results.json && cat /autograder/results/results.json",
      { bytesMax: resultsBytesMax, seconds: slackSeconds },
    );
    if (read.ending === "time") throw new Unavailable("The container engine didn't answer in time.");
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
