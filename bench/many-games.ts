/**
 * 100,000 players in 10,000 games of ten, each with its host, on one node with the clients on the same machine. Then
 * every game asks a question at the same moment, and everyone answers within ten seconds. `--players N` sets another
 * size. Needs Linux, about 6 GB of memory and 20,000 open files for each process.
 */
import assert from "node:assert/strict";
import { cpuMsOf, memoryOf, quantile } from "./cluster/figures.ts";
import { recount, seatsFor, startCrowds } from "./game/crowds.ts";
import { now, type Seat } from "./game/player.ts";
import { metric, processIds, withGameSchool } from "./game/school.ts";
import type { BenchOptions } from "./run.ts";

const playersPerGame = 10;
/** Below what a process accepts, because they don't all get the same share. */
const socketsPerProcess = 15_000;
/** One address only has so many ports, and so many requests a minute. */
const gamesPerAddress = 200;
/** How many games are compared with their report. All are compared with their players' points. */
const reportsChecked = 50;

export async function bench({ sample, players: wanted, print }: BenchOptions): Promise<void> {
  const games = Math.ceil((wanted ?? (sample ? 200 : 100_000)) / playersPerGame);
  const sockets = games * (playersPerGame + 1);
  const processes = Math.ceil(sockets / socketsPerProcess);
  await withGameSchool({ layout: "single", processes, games, questions: 2 }, async (school) => {
    const [node] = school.nodes;
    assert(node);
    const pids = await processIds(node);
    const seats = school.games.flatMap(({ code, session }, index): Seat[] => {
      const localAddress = `127.0.1.${1 + Math.floor(index / gamesPerAddress)}`;
      const game = { protocol: "lyceum", urls: school.urls, code, localAddress } as const;
      return [{ ...game, session }, ...seatsFor(playersPerGame, game)];
    });
    const crowds = await startCrowds(sockets);
    const megabytes = (of: readonly number[]) => (memoryOf(of) / 2 ** 20).toFixed(0);
    const seconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`;
    try {
      print(`${processes} server processes, with ${megabytes(pids)} MB before anyone connects`);
      const before = { at: now(), cpuMs: cpuMsOf(pids) };
      await crowds.join({ seats, answerMsMax: sample ? 1_000 : 10_000, joiningMax: 200 });
      print(
        `${games * playersPerGame} players and ${games} hosts joined in ${seconds(now() - before.at)}, ` +
          `with ${((cpuMsOf(pids) - before.cpuMs) / sockets).toFixed(2)} ms of server CPU each`,
      );
      print(`memory: servers ${megabytes(pids)} MB, clients ${megabytes(crowds.pids)} MB`);
      const askedAt = await crowds.next();
      const asked = await crowds.arrivals(1, "question");
      print(`all games asked together: the question took ${seconds(quantile(asked, 0.99) - askedAt)} (p99)`);
      const revealed = await crowds.arrivals(1, "reveal");
      print(
        `the last reveal came ${seconds(quantile(revealed, 1) - (await crowds.lastAnswerAt(1)))} after the last answer`,
      );

      const cards = await crowds.scorecards();
      const connected =
        (await metric(node, "room_connections")) + (await metric(node, "helper_room_connections"));
      print(
        `${connected} sockets in ${await metric(node, "rooms_owned")} rooms, ` +
          `${cards.reduce((sum, { reconnects }) => sum + reconnects, 0)} repeated attempts to connect; ` +
          `servers ${megabytes(pids)} MB, clients ${megabytes(crowds.pids)} MB`,
      );
      const wrong = cards.filter(
        ({ answers, points }) => answers[1] === undefined || answers[1] !== points > 0,
      ).length;
      let differences = 0;
      const checked = [...school.games.entries()].filter(
        ([index]) => index % Math.ceil(games / reportsChecked) === 0,
      );
      for (const [index, game] of checked) {
        const own = cards.slice(index * playersPerGame, (index + 1) * playersPerGame);
        const { lost, doubled } = recount(own, await school.report(game));
        differences += lost + doubled;
      }
      print(
        `${wrong} of ${cards.length} players saw wrong points; ${differences} answers lost or doubled in ${checked.length} reports`,
      );
    } finally {
      crowds.close();
    }
  });
}
