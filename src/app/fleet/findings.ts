/** What `lyceum doctor` says about a school on PostgreSQL. */

import { present } from "#base/assert.ts";
import { systemClock as clock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import type { Store } from "#engines/store/port.ts";
import { engineText, type FleetState, fleetStateOf, knownNodes } from "#slices/cluster/api.ts";
import type { Finding } from "../finding.ts";
import { openSharedBus } from "../open-bus.ts";
import type { Config } from "../settings/config.ts";
import { busCheck, hostOf } from "./engine-checks.ts";
import { problemText } from "./fleet-text.ts";

/** What the running nodes report. */
export async function fleetFindings(
  config: Config,
  openStore: () => Promise<Pick<Store, "read" | "close">>,
): Promise<Finding[]> {
  const database = `PostgreSQL at ${hostOf(config.databaseUrl ?? "")}`;
  const ok = (message: string): Finding => ({ level: "ok", message });
  let state: FleetState;
  try {
    const store = await openStore();
    state = fleetStateOf((await store.read(knownNodes).finally(() => store.close())).value);
  } catch (error) {
    return [
      { level: "error", message: `Can't read the school from ${database}: ${(error as Error).message}` },
    ];
  }
  const running = state.nodes.filter((node) => node.state !== "silent");
  if (running.length === 0) return [ok(`${database} answers. No node is running.`)];
  return [
    ...running.map(({ name, state, roles, version }) =>
      ok(`Node ${name} is ${state}: ${roles.join(", ")}, version ${version}.`),
    ),
    ...state.engines
      .filter(({ problem }) => problem === null)
      .map((engine) => ok(`The nodes can use their ${engine.kind}: ${engineText(engine)}.`)),
    ...state.problems.map((problem) => ({ level: problem.level, message: problemText(problem) })),
  ];
}

/** Whether this machine reaches the bus with its settings. */
export async function busFinding(config: Config): Promise<Finding> {
  try {
    // Connects with a random key, so that the school's nodes don't receive the messages of this test.
    const opened = await openSharedBus({ config, masterKey: random.bytes(32), clock, random, log: () => {} });
    const bus = present(opened, "a school on PostgreSQL has a bus");
    const { product, address, problem } = busCheck(config, bus);
    await bus.close();
    return problem === null
      ? { level: "ok", message: `This machine can use ${product} at ${address}.` }
      : {
          level: "error",
          message: `This machine can't use ${product} at ${address}: ${problem}. Check LYCEUM_BUS_URL.`,
        };
  } catch (error) {
    return { level: "error", message: (error as Error).message };
  }
}
