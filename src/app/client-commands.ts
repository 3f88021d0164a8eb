/** The commands that call a running school. They need the operations of all slices, which take a second to load. */

import { setTimeout as sleep } from "node:timers/promises";
import { type CliDependencies, runCli } from "#api/cli/program.ts";
import { mcpCommand } from "#api/mcp/over-stdio.ts";
import type { JsonValue } from "#base/json.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { clusterCommands } from "./cluster/commands.ts";
import { askCommand } from "./commands/ask.ts";
import { modelCommands } from "./commands/models.ts";
import { submitCommand } from "./commands/submit.ts";
import { sessionOperations } from "./session-operations.ts";
import { slices } from "./slices.ts";
import { buildVersion, version } from "./version.ts";

/** Runs the command and returns its exit status. The help also lists `nodeCommands`. */
export function runClientCommand(
  words: readonly string[],
  nodeCommands: CliDependencies["nodeCommands"],
): Promise<number> {
  const registry = createRegistry(slices);
  const dependencies: CliDependencies = {
    registry,
    nodes: { operation: registry.byName("cluster.getLeader") ?? null, addressesIn: nodeAddresses },
    // Only when it's asked for, so that other commands start quickly.
    version: words[0] === "--version" || words[0] === "-V" ? buildVersion() : version,
    nodeCommands,
    composedCommands: [
      askCommand,
      submitCommand,
      mcpCommand(registry, version, process),
      ...clusterCommands,
      ...modelCommands,
    ],
    agent: `lyceum-cli/${version}`,
    fetch,
    sessions: sessionOperations,
    terminal: {
      stdin: process.stdin,
      stdout: process.stdout,
      stderr: process.stderr,
      environment: process.env,
      wait: (durationMs: number) => sleep(durationMs),
      timeLimit: (durationMs: number) => AbortSignal.timeout(durationMs),
      now: () => Date.now(),
    },
  };
  return runCli(dependencies, words);
}

/** The addresses of the nodes, from the result of `cluster.getLeader`. */
function nodeAddresses(output: JsonValue): readonly string[] {
  const { nodes = [] } = output as { readonly nodes?: readonly { readonly httpUrl: string | null }[] };
  return nodes.flatMap(({ httpUrl }) => (httpUrl === null ? [] : [httpUrl]));
}
