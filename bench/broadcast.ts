/**
 * One question to 10,000 sockets of one process, next to Centrifugo. Ours is a real game: the change is committed first,
 * and each player's own view is worked out. Centrifugo only passes the same text on. Needs `centrifugo` on the path.
 */
import { spawn, spawnSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts } from "#base/free-ports.ts";
import { cpuMsOf, median, memoryOf, quantile } from "./cluster/figures.ts";
import { startCrowds } from "./game/crowds.ts";
import { startMatch } from "./game/match.ts";
import { now } from "./game/player.ts";
import { processIds, question, withGameSchool } from "./game/school.ts";
import type { BenchOptions } from "./run.ts";

type Figures = Readonly<Record<string, number>>;

const pauseMs = 750;

export async function bench({ rounds, sample, players, print }: BenchOptions): Promise<void> {
  if (spawnSync("centrifugo", ["version"]).status !== 0)
    return print("skipped: get Centrifugo with go install github.com/centrifugal/centrifugo/v6@v6.9.1");
  const count = players ?? (sample ? 100 : 10_000);
  await withGameSchool(
    { layout: "single", questions: rounds + 2 },
    async ({ games: [game], urls, nodes }) => {
      const pids = (await Promise.all(nodes.map(processIds))).flat();
      const centrifugo = await startCentrifugo();
      const listeners = await startCrowds(count);
      try {
        const idleBytes = [memoryOf(pids), memoryOf([centrifugo.pid])];
        const ours = await startMatch({ protocol: "lyceum", urls, ...game, pids }, count, null);
        const seat = { protocol: "centrifugo", urls: [centrifugo.url], code: "" } as const;
        await listeners.join({ seats: Array(count).fill(seat), answerMsMax: null, joiningMax: count });
        const sides = [
          { pids, crowds: ours.players, ask: () => ours.host.next(), rounds: [] as Figures[] },
          { pids: [centrifugo.pid], crowds: listeners, ask: centrifugo.publish, rounds: [] as Figures[] },
        ];
        for (let number = 1; number <= rounds + 1; number++) {
          for (const side of number % 2 === 0 ? sides : sides.toReversed()) {
            await sleep(pauseMs);
            const cpuMs = cpuMsOf(side.pids);
            const sentAt = await side.ask(number);
            const arrivals = await side.crowds.arrivals(number, "question");
            side.rounds.push({
              "delivery p50, ms": quantile(arrivals, 0.5) - sentAt,
              "delivery p99, ms": quantile(arrivals, 0.99) - sentAt,
              "server CPU per broadcast, ms": cpuMsOf(side.pids) - cpuMs,
              "memory, MB": memoryOf(side.pids) / 2 ** 20,
              "memory added per socket, kB":
                (memoryOf(side.pids) - Number(idleBytes[sides.indexOf(side)])) / count / 1_024,
            });
          }
          for (const phase of ["reveal", "leaderboard"] as const) {
            await ours.host.next();
            await Promise.all([ours.host, ours.players].map((crowd) => crowd.arrivals(number, phase)));
          }
        }
        await ours.close();
        print(`${count} sockets each, all of which got every question; medians of ${rounds} rounds`);
        for (const name of Object.keys(sides[0]?.rounds[0] ?? {})) {
          // The first round only warms up.
          const [a = 0, b = 0] = sides.map((side) =>
            median(side.rounds.slice(1).map((each) => Number(each[name]))),
          );
          print(`${name}: Lyceum ${a.toFixed(0)}, Centrifugo ${b.toFixed(0)}, ratio ${(a / b).toFixed(2)}`);
        }
      } finally {
        listeners.close();
        centrifugo.stop();
      }
    },
  );
}

/** On the loopback, without sign-in, and without its usage statistics. */
async function startCentrifugo() {
  const [port = 0] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const env = {
    PATH: process.env.PATH,
    CENTRIFUGO_HTTP_SERVER_ADDRESS: "127.0.0.1",
    CENTRIFUGO_HTTP_SERVER_PORT: String(port),
    CENTRIFUGO_CLIENT_INSECURE: "true",
    CENTRIFUGO_HTTP_API_INSECURE: "true",
    CENTRIFUGO_HEALTH_ENABLED: "true",
    CENTRIFUGO_USAGE_STATS_DISABLED: "true",
  };
  const server = spawn("centrifugo", { env, stdio: "ignore" });
  while (!(await fetch(`${url}/health`).catch(() => null))?.ok) {
    if (server.exitCode !== null) throw new Error("Centrifugo didn't start");
    await sleep(100);
  }
  return {
    url,
    pid: server.pid ?? 0,
    stop: () => server.kill("SIGKILL"),
    async publish(number: number): Promise<number> {
      const options = question.options.map((text, at) => ({ id: `o${at}`, text }));
      // The rest of our view takes about this much.
      const data = {
        phase: "question",
        number,
        question: { text: question.text, options },
        more: "x".repeat(230),
      };
      const sentAt = now();
      await fetch(`${url}/api/publish`, { method: "POST", body: JSON.stringify({ channel: "game", data }) });
      return sentAt;
    },
  };
}
