/** The command line inside the test's process, because each start of the real program takes seconds. */
import { PassThrough } from "node:stream";
import { setTimeout } from "node:timers/promises";
import { type CliDependencies, runCli } from "#api/cli/program.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { modelCommands } from "../commands/models.ts";
import { sessionOperations } from "../session-operations.ts";
import { slices } from "../slices.ts";

export interface Outcome {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

type Terminal = Pick<CliDependencies["terminal"], "stdin" | "stdout" | "stderr" | "environment">;

const registry = createRegistry(slices);

/** Runs `lyceum` with these words as a script would, with `input` as its standard input. */
export async function runInScript(
  words: readonly string[],
  environment: Terminal["environment"],
  input: string,
): Promise<Outcome> {
  const [stdin, stdout, stderr] = [new PassThrough().end(input), new PassThrough(), new PassThrough()];
  const [out, err] = [stdout.toArray(), stderr.toArray()];
  const status = await runAt({ stdin, stdout, stderr, environment }, words);
  stdout.end();
  stderr.end();
  return { status, out: (await out).join(""), err: (await err).join("") };
}

/** Runs `lyceum` with these words at a terminal. Returns the exit status. */
export function runAt(terminal: Terminal, words: readonly string[]): Promise<number> {
  const dependencies: CliDependencies = {
    registry,
    version: "test",
    nodeCommands: [],
    composedCommands: modelCommands,
    agent: "lyceum-cli/test",
    fetch,
    sessions: sessionOperations,
    nodes: { operation: null, addressesIn: () => [] },
    terminal: { ...terminal, wait: () => setTimeout(20), timeLimit: AbortSignal.timeout, now: Date.now },
  };
  return runCli(dependencies, words);
}
