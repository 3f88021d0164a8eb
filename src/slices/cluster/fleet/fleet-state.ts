/** What the heartbeats say about a fleet. Decided here for the app, the command line, `lyceum doctor` and the metrics. */

import { minuteMs } from "#base/time-units.ts";
import { translatable } from "#shared/languages.ts";
import { judgeClocks } from "../clocks.ts";
import { diskFreeBytesMin } from "../concerns.ts";
import type { KnownNode } from "./heartbeats.ts";
import type { FleetState } from "./schema.ts";

type Engine = FleetState["engines"][number];
type Problem = FleetState["problems"][number];

const withoutEngine: Readonly<Record<Engine["kind"], string>> = {
  database: "Nothing can be changed.",
  replica: "The primary answers its reads.",
  storage: "Files can't be uploaded or downloaded. Everything else works.",
  bus: "Pages update late, games can stall, and each node has its own rate limits.",
  tutor: "The tutor quotes the materials, but doesn't explain them.",
};

const withoutRole = {
  web: "No one can open your school.",
  worker: "Notifications, emails, imports and other jobs are waiting.",
};

export function fleetStateOf(nodes: readonly KnownNode[]): FleetState {
  const running = nodes.filter(({ isSilent }) => !isSilent);
  const engines = enginesOf(running);
  const problems = [
    ...engineProblems(engines),
    ...roleProblems(running),
    ...nodes.flatMap(nodeProblems),
    ...busProblems(running),
    ...clockProblems(running),
    ...versionProblems(running),
    ...storeProblems(running),
  ];
  return {
    nodes: nodes.map(({ name, isSilent, isStopping, roles, version, startedAt, sockets, memoryBytes }) => {
      const state = isSilent ? "silent" : isStopping ? "stopping" : "running";
      return { name, state, roles, version, startedAt, sockets, memoryBytes };
    }),
    engines,
    problems: problems.toSorted(
      (one, other) => Number(other.level === "error") - Number(one.level === "error"),
    ),
  };
}

/** Each engine once, with the worst that any node says about it. */
function enginesOf(nodes: readonly KnownNode[]): Engine[] {
  const engines = new Map<string, Engine>();
  for (const { name, engines: used } of nodes)
    for (const engine of used) {
      const key = `${engine.kind} ${engine.address}`;
      const known = engines.get(key);
      const latencies = [known?.latencyMs ?? null, engine.latencyMs].filter((each) => each !== null);
      engines.set(key, {
        ...engine,
        latencyMs: latencies.length === 0 ? null : Math.max(...latencies),
        problem: known?.problem ?? engine.problem,
        failingNodes: [...(known?.failingNodes ?? []), ...(engine.problem === null ? [] : [name])],
      });
    }
  return [...engines.values()];
}

/** An engine in a sentence. The address of the storage already says what it is. */
export function engineText({ kind, product, address }: Pick<Engine, "kind" | "product" | "address">): string {
  return kind === "storage" ? address : `${product} at ${address}`;
}

function engineProblems(engines: readonly Engine[]): Problem[] {
  return engines
    .filter(({ problem }) => problem !== null)
    .map((engine) => ({
      level: engine.kind === "replica" ? "warn" : "error",
      title: translatable(`${namesText(engine.failingNodes)} can't use ${engineText(engine)}`),
      advice: `${withoutEngine[engine.kind]} The nodes keep trying. Their last error: ${engine.problem?.replace(/\.$/, "")}.`,
    }));
}

function roleProblems(nodes: readonly KnownNode[]): Problem[] {
  return Object.entries(withoutRole)
    .filter(([role]) => !nodes.some(({ roles }) => roles.includes(role)))
    .map(([role, effect]) => ({
      level: "error",
      title: translatable(`No ${role} node is running`),
      advice: `${effect} Start one with: lyceum serve --roles ${role}`,
    }));
}

function nodeProblems({ name, isSilent, diskFreeBytes }: KnownNode): Problem[] {
  if (isSilent) {
    const advice =
      "It has crashed, or it can't write to the database. Check its log. If it stays down, it leaves this list after an hour.";
    return [{ level: "warn", title: translatable(`${name} isn't responding`), advice }];
  }
  if (diskFreeBytes >= diskFreeBytesMin) return [];
  const advice = "Free up space, or its search index will fall behind.";
  return [{ level: "warn", title: translatable(`${name} is running out of disk space`), advice }];
}

/** Each node can reach a bus, but it isn't the same one. */
function busProblems(nodes: readonly KnownNode[]): Problem[] {
  const connected = nodes.filter(({ hears }) => hears !== null);
  for (const { name, hears } of connected) {
    const unheard = connected.filter(({ busNode }) => !hears?.includes(busNode));
    if (unheard.length === 0) continue;
    const title = `${name} gets no messages from ${namesText(unheard.map((node) => node.name))}`;
    return [
      { level: "error", title, advice: `${withoutEngine.bus} Give every node the same LYCEUM_BUS_URL.` },
    ];
  }
  return [];
}

/** Every node dates what it saves by its own clock. The database's clock counts as one more vote. */
function clockProblems(nodes: readonly KnownNode[]): Problem[] {
  const { offMs, apartMs } = judgeClocks([
    { nodeId: "the database", aheadMs: 0, marginMs: 0 },
    ...nodes.map(({ name, clock }) => ({ nodeId: name, ...clock })),
  ]);
  const problem = (title: string, differenceMs: number): Problem => ({
    level: differenceMs > minuteMs ? "error" : "warn",
    title,
    advice: "Submissions may wrongly count as late or on time. Sync all clocks with NTP.",
  });
  const seconds = (ms: number) => `${Math.round(Math.abs(ms) / 1_000).toLocaleString("en")} seconds`;
  if (offMs === null) return [problem(`The clocks are ${seconds(apartMs)} apart`, apartMs)];
  return [...offMs]
    .filter(([, ms]) => ms !== 0)
    .map(([name, ms]) =>
      problem(`The clock of ${name} is ${seconds(ms)} ${ms > 0 ? "fast" : "slow"}`, Math.abs(ms)),
    );
}

function versionProblems(nodes: readonly KnownNode[]): Problem[] {
  const versions = [...Map.groupBy(nodes, ({ version }) => version)];
  if (versions.length < 2) return [];
  const where = versions.map(([version, some]) => `${version} on ${namesText(some.map(({ name }) => name))}`);
  const advice = `You have ${where.join("; ")}. Update the other nodes. Until then, some requests can fail.`;
  return [{ level: "warn", title: translatable("An update is under way"), advice }];
}

function storeProblems(nodes: readonly KnownNode[]): Problem[] {
  const warnings = new Set(nodes.flatMap((node) => node.warnings));
  return Array.from(warnings, (advice) => ({
    level: "warn",
    title: translatable("The database needs attention"),
    advice,
  }));
}

const namesMax = 3;

/** "a, b, c, and 4 more nodes". */
function namesText(names: readonly string[]): string {
  const shown =
    names.length > namesMax + 1
      ? [...names.slice(0, namesMax), `${names.length - namesMax} more nodes`]
      : names;
  return new Intl.ListFormat("en").format(shown);
}
