/** Starts a node's helper processes, keeps them informed, and replaces those that die or hang. */

import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import type { Counted } from "#api/http/request-counts.ts";
import type { Clock } from "#base/clock.ts";
import { startProcess } from "#base/workers/process.ts";
import { record } from "#engines/telemetry/measurements.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { JobHost, JobReports } from "#kernel/jobs/run-job.ts";
import { buildVersion } from "../version.ts";
import { type Channel, openChannel } from "./channel.ts";
import { handOverConnections } from "./hand-over.ts";
import { type MainOptions, mainServices, stateOf } from "./main-services.ts";
import {
  type HelperServices,
  type NodeState,
  type PortMessage,
  syncEveryMs,
  type Usage,
} from "./protocol.ts";

const program = new URL("./helper.ts", import.meta.url);
/** A helper that takes longer to start or to respond is replaced. */
const silenceMsMax = 60_000;
const restartMsMin = 250;
const restartMsMax = 60_000;
/** How long helpers get to stop. It's less than the node's own time limit, so that the node can still close its store. */
const closeMsMax = 12_000;

/** With this many helpers, the main process answers no requests. One helper alone would be busier than the writer. */
const helpersForAllRequests = 2;
/** A helper that has missed more syncs than this gets no new connections or jobs. */
const silentRoundsMax = 4;

export interface Helpers {
  /** Sums over all helpers, for the metrics page. */
  figures(): Readonly<Record<string, number>>;
  readonly runJob: JobHost;
  /** Lets the helpers finish their requests, and ends them. */
  close(): Promise<void>;
}

export interface HelpersOptions extends MainOptions {
  readonly count: number;
  readonly clock: Clock;
  readonly log: Log;
}

interface Helper {
  readonly child: ChildProcess;
  readonly channel: Channel<HelperServices>;
  readonly ended: Promise<unknown>;
  /** What other processes have counted since its last sync. */
  readonly requests: Counted[];
  readonly running: Map<number, JobReports>;
  isReady: boolean;
  /** Counted in rounds, so that a pause of the whole machine doesn't look like a hang. */
  silentRounds: number;
  figures: Usage["figures"];
}

/** Starts `count` helpers. The node doesn't wait for them: each one takes connections once it's ready. */
export function startHelpers(options: HelpersOptions): Helpers {
  const { kernel, transports, clock, log } = options;
  const helpers = new Set<Helper>();
  const ready = () => [...helpers].filter(({ isReady }) => isReady);
  let isClosing = false;
  let turn = 0;
  const responding = () =>
    isClosing ? [] : ready().filter(({ silentRounds }) => silentRounds <= silentRoundsMax);

  if (options.count >= helpersForAllRequests)
    for (const transport of ["http", "grpc"] as const)
      handOverConnections(transports[transport].server, transport, () => {
        const choices = responding();
        return choices[turn++ % choices.length]?.child;
      });

  const runJob: JobHost = (planned, reports, signal) => {
    const [helper] = responding().toSorted((one, other) => one.running.size - other.running.size);
    if (helper === undefined) return null;
    const run = turn++;
    helper.running.set(run, reports);
    return helper.channel
      .remote("helper")
      .runJob(run, planned, signal)
      .catch(async (error: unknown) => {
        // If the node is stopping, wait until it aborts its jobs and puts them back in the queue, so that this doesn't count as a
        // failed attempt.
        if (isClosing && !signal.aborted) await once(signal, "abort");
        throw error;
      })
      .finally(() => helper.running.delete(run));
  };

  /** Keeps one helper running by replacing it whenever it ends. The pause before a restart grows while helpers keep ending early. */
  async function keepOne(): Promise<void> {
    for (let waitMs = restartMsMin; !isClosing; waitMs = Math.min(2 * waitMs, restartMsMax)) {
      const startedAt = clock.monotonic();
      // Without free memory, even starting one can fail.
      const end = await run().catch((err: unknown) => ({ err }));
      if (isClosing) return;
      if (clock.monotonic() - startedAt > restartMsMax) waitMs = restartMsMin;
      log("error", "a helper process has ended and will be replaced", { ...end, waitMs });
      await new Promise<void>((resolve) => void clock.after(waitMs, resolve));
    }
  }

  /** Starts a helper, and resolves with how it ended. */
  async function run(): Promise<object> {
    const { child, ended } = startProcess(program, {
      args: [buildVersion()],
      flags: process.execArgv.filter((flag) => flag.startsWith("--max-")),
      prints: true,
      serialization: "advanced",
    });
    const channel = openChannel<HelperServices>(child, (): object => services);
    const helper: Helper = {
      child,
      channel,
      ended,
      requests: [],
      running: new Map(),
      isReady: false,
      silentRounds: 0,
      figures: {},
    };
    const services = mainServices(options, {
      uploads: channel.remote("uploads"),
      answers: channel.oneWay("answers"),
      inbox: channel.oneWay("inbox"),
      ready: () => sharePorts(helper),
      ended,
      running: helper.running,
    });
    helpers.add(helper);
    const how = await ended;
    helpers.delete(helper);
    return { pid: child.pid, how };
  }

  /** All processes accept from the same sockets, so no new connection waits for one that is busy or dead. */
  async function sharePorts(helper: Helper): Promise<void> {
    if (isClosing) return;
    helper.isReady = true;
    // Messages arrive in order, so the helper gets the current state before the ports, and has the ports by the time it answers
    // the second sync.
    void sync(helper, stateOf(options));
    for (const transport of ["http", "grpc"] as const)
      if (transports[transport].server.listening)
        helper.child.send(
          { type: "port", transport } satisfies PortMessage,
          transports[transport].server,
          () => {},
        );
    await sync(helper, stateOf(options));
    log("info", "a helper process is ready", { pid: helper.child.pid });
  }

  async function sync(helper: Helper, state: NodeState): Promise<void> {
    // A helper that can't answer stays silent, and is replaced.
    const usage = await helper.channel
      .remote("helper")
      .sync(state, helper.requests.splice(0))
      .catch(() => null);
    if (usage === null) return;
    helper.silentRounds = 0;
    helper.figures = usage.figures;
    for (const measurement of usage.measurements) record(measurement);
    transports.http.requests.add(usage.requests);
    for (const other of ready()) if (other !== helper) other.requests.push(usage.requests);
    for (const [sessionId, at] of usage.sessions) kernel.services.lastUse.note(sessionId, at);
  }

  let stopRounds = () => {};
  function round(): void {
    stopRounds = clock.after(syncEveryMs, round);
    for (const helper of helpers)
      if (++helper.silentRounds * syncEveryMs > silenceMsMax) helper.child.kill("SIGKILL");
    const [state, counted] = [stateOf(options), transports.http.requests.take()];
    for (const helper of ready()) {
      helper.requests.push(counted);
      void sync(helper, state);
    }
  }

  let lastCommit = 0;
  const unsubscribe = [
    kernel.store.onCommit((position) => {
      lastCommit = position;
      for (const { channel } of ready()) channel.oneWay("commits").committed(position);
    }),
    kernel.store.onChange((changes) => {
      for (const { channel } of ready()) channel.oneWay("commits").changed(changes, lastCommit);
    }),
  ];
  for (let started = 0; started < options.count; started++) void keepOne();
  round();

  async function close({ child, channel, ended, isReady }: Helper): Promise<void> {
    const kill = () => void child.kill("SIGKILL");
    const stopWaiting = clock.after(closeMsMax, kill);
    if (isReady)
      await channel
        .remote("helper")
        .close()
        .catch((err: unknown) =>
          log("warn", "a helper process didn't stop cleanly", { pid: child.pid, err }),
        );
    stopWaiting();
    // Killing is the only way, because a helper ignores other signals. It's safe, because a helper has nothing to save.
    kill();
    await ended;
  }

  return {
    runJob,
    figures() {
      const sums: Record<string, number> = { helper_processes: 0 };
      for (const { figures } of helpers)
        for (const [name, value] of Object.entries(figures))
          sums[`helper_${name}`] = (sums[`helper_${name}`] ?? 0) + value;
      return sums;
    },
    async close() {
      isClosing = true;
      await Promise.all([...helpers].map(close));
      stopRounds();
      for (const stop of unsubscribe) stop();
    },
  };
}
