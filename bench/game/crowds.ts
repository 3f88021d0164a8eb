/** Players in several processes, and the recount of what they did. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { openChannel } from "#app/processes/channel.ts";
import type { LiveView } from "#slices/games/live/views.ts";
import type { Crowd, CrowdOptions } from "./crowd.ts";
import type { Scorecard, Seat } from "./player.ts";

/** A process can have 20,000 open files on many machines. */
const seatsPerProcessMax = 16_000;

/** Names that the name filter has nothing against. */
const playerName = (index: number) =>
  `P ${[...index.toString(6)].map((digit) => "mnrvwz"[Number(digit)]).join("")}`;

/** Starts processes for this many players. They end with this one, or with `close`. */
export async function startCrowds(count: number) {
  const children = Array.from({ length: Math.ceil(count / seatsPerProcessMax) }, () =>
    fork(new URL("./crowd-process.ts", import.meta.url), { serialization: "advanced" }),
  );
  await Promise.all(children.map((child) => once(child, "message")));
  const crowds = children.map((child) => openChannel<{ crowd: Crowd }>(child, () => ({})).remote("crowd"));
  const all = async <Item>(ask: (crowd: Crowd, index: number) => Promise<Item>) =>
    (await Promise.all(crowds.map(ask))).flat();
  return {
    pids: children.map(({ pid = 0 }) => pid),
    join: ({ seats, ...options }: CrowdOptions) =>
      all((crowd, index) => {
        const share = Math.ceil(seats.length / crowds.length);
        return crowd.join({ ...options, seats: seats.slice(index * share, (index + 1) * share) });
      }),
    next: async () => Math.min(...(await all((crowd) => crowd.next()))),
    arrivals: (number: number, phase: LiveView["phase"]) => all((crowd) => crowd.arrivals(number, phase)),
    lastAnswerAt: async (number: number) => Math.max(...(await all((crowd) => crowd.lastAnswerAt(number)))),
    resumedSince: (time: number) => all((crowd) => crowd.resumedSince(time)),
    scorecards: () => all((crowd) => crowd.scorecards()),
    close() {
      for (const child of children) child.kill("SIGKILL");
    },
  };
}

/** Named players of one game, spread evenly over the servers. */
export function seatsFor(count: number, game: Pick<Seat, "protocol" | "urls" | "code">): Seat[] {
  return Array.from({ length: count }, (_, index) => {
    const first = index % game.urls.length;
    return {
      ...game,
      name: playerName(index),
      urls: [...game.urls.slice(first), ...game.urls.slice(0, first)],
    };
  });
}

/** The part of `games.getGameReport` that is checked. */
export interface Report {
  readonly players: readonly {
    readonly name: string;
    readonly points: number;
    readonly outcomes: readonly string[];
  }[];
}

/** For a game that scores accuracy only. */
const pointsPerAnswer = 1_000;

/**
 * Compares what the school has stored, and what players were shown, with the answers that were acknowledged to them.
 * Counts answers that are missing from a total, and those that a total has too many.
 */
export function recount(cards: readonly Scorecard[], { players }: Report) {
  const stored = new Map(players.map((player) => [player.name, player]));
  const counts = { acknowledged: 0, lost: 0, doubled: Math.max(0, players.length - cards.length) };
  for (const { name, answers, points: shown } of cards) {
    const { outcomes = [], points = 0 } = stored.get(name) ?? {};
    const given = Object.entries(answers);
    const missing = given.filter(
      ([number, isCorrect]) => outcomes[Number(number) - 1] !== (isCorrect ? "correct" : "wrong"),
    );
    const extra = outcomes.filter((outcome, index) => outcome !== "unanswered" && !(index + 1 in answers));
    const correct = given.filter(([, isCorrect]) => isCorrect).length;
    const totals = [points, shown].map((total) => total / pointsPerAnswer);
    counts.acknowledged += given.length;
    counts.lost += Math.max(missing.length, Math.ceil(correct - Math.min(...totals)));
    counts.doubled += Math.max(extra.length, Math.ceil(Math.max(...totals) - correct));
  }
  return counts;
}
