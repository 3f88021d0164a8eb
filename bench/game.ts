/**
 * A live game, next to the same game on Socket.IO with its Redis adapter. Each side has two server processes, and the
 * rounds alternate. All players answer within a second. Our answers are on disk before they are acknowledged; the peer's
 * aren't. `--players N` sets the size, and `--json` prints one line for programs. The peer needs `redis-server`.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { playersMax } from "#slices/games/schema.ts";
import { median } from "./cluster/figures.ts";
import { recount } from "./game/crowds.ts";
import { type Match, startMatch } from "./game/match.ts";
import { metric, processIds, question, withGameSchool } from "./game/school.ts";
import { hasRedis, redisMissing, startRedis } from "./redis.ts";
import type { BenchOptions } from "./run.ts";

type Figures = Awaited<ReturnType<Match["round"]>>;

const processes = 2;
const pauseMs = 500;
const labels: Record<keyof Figures, string> = {
  questionP99Ms: "from the host's click to the question, p99, ms",
  revealP99Ms: "from the last answer to the reveal with own points, p99, ms",
  leaderboardP99Ms: "from the last answer to the leaderboard, p99, ms",
  roundCpuMs: "server CPU per round, ms",
  joinsPerSecond: "joins per second",
  joinCpuMs: "server CPU per join, ms",
  memoryMb: "memory of all servers, MB",
  playerKb: "memory added per player, kB",
};

export async function bench({ rounds, sample, players: wanted, isJson, print }: BenchOptions): Promise<void> {
  const players = wanted ?? (sample ? 100 : 5_000);
  if (players > playersMax)
    throw new RangeError(`A game can have up to ${playersMax} players. Try many-games.`);
  if (!hasRedis()) console.error(`The peer is left out. ${redisMissing}`);
  // One more round to warm up, and one more question, because the last one has no leaderboard.
  await withGameSchool({ layout: "single", processes, questions: rounds + 2 }, async (school) => {
    const { games, urls, nodes } = school;
    const [game] = games;
    const pids = (await Promise.all(nodes.map(processIds))).flat();
    const commits = async () =>
      Math.max(...(await Promise.all(nodes.map((node) => metric(node, "room_commits_total")))));
    const stops: (() => unknown)[] = [];
    try {
      const ours = await startMatch(
        { protocol: "lyceum", urls, code: game.code, session: game.session, pids },
        players,
      );
      stops.push(ours.close);
      const peer = hasRedis() ? await startPeer(players, stops) : null;
      const sides = [ours, peer].map((match) => ({ match, rounds: [] as Figures[] }));
      const commitsBefore = await commits();
      for (let number = 1; number <= rounds + 1; number++)
        for (const side of number % 2 === 0 ? sides : sides.toReversed()) {
          await sleep(pauseMs);
          const figures = await side.match?.round(number);
          if (figures !== undefined && number > 1) side.rounds.push(figures);
        }
      const commitsPerRound = ((await commits()) - commitsBefore) / (rounds + 1);
      const { acknowledged, lost, doubled } = recount(
        await ours.players.scorecards(),
        await school.report(game),
      );
      const medians = (name: keyof Figures) =>
        sides.map((side) => median(side.rounds.map((each) => each[name])));
      if (isJson) {
        // Without the peer, its times are null.
        const [own, theirs] = sides.map((_, side) => ({
          questionP99Ms: Math.round(Number(medians("questionP99Ms")[side]) * 10) / 10,
          leaderboardP99Ms: Math.round(Number(medians("leaderboardP99Ms")[side]) * 10) / 10,
        }));
        return print(JSON.stringify({ players, lost, doubled, ...own, peer: theirs }));
      }
      print(
        `${players} players, medians of ${rounds} rounds, ${commitsPerRound.toFixed(1)} commits per round`,
      );
      print(`${acknowledged} answers acknowledged, ${lost} lost, ${doubled} doubled`);
      for (const [name, label] of Object.entries(labels)) {
        const [a = 0, b = 0] = medians(name as keyof Figures);
        const digits = a < 10 ? 2 : 0;
        const comparison =
          peer === null ? "" : `, Socket.IO ${b.toFixed(digits)}, ratio ${(a / b).toFixed(2)}`;
        print(`${label}: Lyceum ${a.toFixed(digits)}${comparison}`);
      }
    } finally {
      for (const stop of stops.reverse()) await stop();
    }
  });
}

async function startPeer(players: number, stops: (() => unknown)[]): Promise<Match> {
  const redis = await startRedis({});
  const settings = JSON.stringify({ port: redis.port, question });
  const servers = Array.from({ length: processes }, () =>
    fork(new URL("./game/socket-io.ts", import.meta.url), [settings]),
  );
  stops.push(redis.stop, () => servers.map((server) => server.kill()));
  const urls = await Promise.all(servers.map(async (server) => String((await once(server, "message"))[0])));
  const pids = [redis.pid, ...servers.map(({ pid = 0 }) => pid)];
  const match = await startMatch({ protocol: "socketIo", urls, code: "", session: "host", pids }, players);
  stops.push(match.close);
  return match;
}
