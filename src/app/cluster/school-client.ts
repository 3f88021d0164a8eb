/** An HTTP client for the school's operations, for parts of the program that work on a running cluster. */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type ClientDependencies, callOperation } from "#api/cli/client.ts";
import { createServers } from "#api/cli/servers.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { slices } from "../slices.ts";
import { version } from "../version.ts";

export type SchoolClient = (operation: string, input: JsonObject) => Promise<JsonValue>;

const dependencies: ClientDependencies = {
  fetch,
  agent: `lyceum/${version}`,
  wait: (durationMs) => sleep(durationMs),
  timeLimit: (durationMs) => AbortSignal.timeout(durationMs),
  now: () => Date.now(),
};

/** Uses the nodes at `urls`, starting with the first, with `token`. */
export function schoolClient(urls: readonly [string, ...string[]], token: string | null): SchoolClient {
  const registry = createRegistry(slices);
  const [first, ...others] = urls;
  const session = { servers: createServers(first, others), token, position: null };
  return async (name, input) => {
    const operation = registry.byName(name);
    if (operation === undefined) throw new Error(`there is no operation ${name}`);
    const { output } = await callOperation(dependencies, session, operation, {
      input,
      idempotencyKey: randomUUID(),
    });
    return output;
  };
}
