/**
 * One live game with ten times `count` players, on three nodes and on two with PostgreSQL. The room's owner is killed
 * during a question and again at a reveal. The full proof also freezes it, and stops it in the normal way. Afterwards,
 * every total must equal a recount of the acknowledged answers, and points that were shown must never have changed.
 */
import assert from "node:assert/strict";
import { loadavg } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import type { ChildNode } from "#app/cluster/local/child-node.ts";
import { present } from "#base/assert.ts";
import { quantile } from "../../bench/cluster/figures.ts";
import { recount } from "../../bench/game/crowds.ts";
import { type Match, startMatch } from "../../bench/game/match.ts";
import { now } from "../../bench/game/player.ts";
import { type GameSchool, metric, withGameSchool } from "../../bench/game/school.ts";
import type { ProofOptions } from "./run.ts";

/** Times only count from this size on. Samples run next to other work. */
const timedPlayersMin = 1_000;
const takeoverMsMax = 3_000;
const roundCommitsMax = 10;
const frozenMs = 4_000;

interface Fault {
  readonly title: string;
  readonly phase: "question" | "reveal";
  readonly signal: NodeJS.Signals;
}

/** Freezing comes first, while every node still has players. Without any, another node has no reason to take over. */
const faults: readonly Fault[] = [
  { title: `frozen for ${frozenMs / 1_000} s during a question`, phase: "question", signal: "SIGSTOP" },
  { title: "killed during a question", phase: "question", signal: "SIGKILL" },
  { title: "killed at a reveal", phase: "reveal", signal: "SIGKILL" },
  { title: "stopped during a question", phase: "question", signal: "SIGTERM" },
];

export async function prove({ count, print }: ProofOptions): Promise<void> {
  const players = count * 10;
  const isTimed = players >= timedPlayersMin;
  const chosen = isTimed ? faults : faults.filter(({ signal }) => signal === "SIGKILL");
  const misses: string[] = [];
  for (const layout of ["raft", "postgres"] as const)
    await withGameSchool({ layout, questions: chosen.length + 3 }, async (school) => {
      const [game] = school.games;
      print(`${players} players on ${layout === "raft" ? "three nodes" : "two nodes with PostgreSQL"}`);
      const match = await startMatch({ protocol: "lyceum", urls: school.urls, ...game, pids: [] }, players);
      try {
        await match.round(1);
        const commits = await commitsOfRound(school, match, 2);
        print(`  ${commits} commits in a round in which all answer within a second`);
        if (commits > roundCommitsMax) misses.push(`${layout}: ${commits} commits`);
        for (const [index, fault] of chosen.entries()) {
          const pauses = await roundWithFault(school, match, index + 3, fault);
          const [first, longest] = [0, 1].map((share) => Math.round(quantile(pauses, share)));
          print(
            `  owner ${fault.title}: went on after ${first} ms, longest pause ${longest} ms, load ${loadavg()[0]}`,
          );
          if (Number(first) > takeoverMsMax) misses.push(`${layout}, ${fault.title}: ${first} ms`);
        }
        const cards = await match.players.scorecards();
        const counts = recount(cards, await school.report(game));
        print(
          `  ${counts.acknowledged} answers acknowledged, ${counts.lost} lost, ${counts.doubled} doubled`,
        );
        assert.deepEqual(counts, { acknowledged: players * (chosen.length + 2), lost: 0, doubled: 0 });
        assert.equal(cards.filter(({ pointChanges }) => pointChanges > 0).length, 0, "points changed");
      } finally {
        await match.close();
      }
    });
  if (isTimed) assert.deepEqual(misses, [], "too slow, or too many commits");
}

async function commitsOfRound({ nodes }: GameSchool, match: Match, number: number): Promise<number> {
  const total = async () =>
    (await Promise.all(nodes.map((node) => metric(node, "room_commits_total")))).reduce(
      (sum, each) => sum + each,
    );
  const before = await total();
  await match.round(number);
  return (await total()) - before;
}

/** Plays one question. Returns how long after the fault each player heard from the next owner. */
async function roundWithFault(school: GameSchool, { host, players }: Match, number: number, fault: Fault) {
  // On a busy machine, the room can also move before the fault.
  const startedAt = now();
  const owner = await findOwner(school);
  await host.next();
  await host.arrivals(number, fault.phase);
  // By then, about half have answered.
  if (fault.phase === "question") await sleep(500);
  const failedAt = now();
  process.kill(owner.pid, fault.signal);
  if (fault.signal === "SIGSTOP") {
    await sleep(frozenMs);
    process.kill(owner.pid, "SIGCONT");
  }
  const resumedAt = await players.resumedSince(startedAt);
  await Promise.all([host, players].map((crowd) => crowd.arrivals(number, "reveal")));
  await host.next();
  await Promise.all([host, players].map((crowd) => crowd.arrivals(number, "leaderboard")));
  if (fault.signal !== "SIGSTOP") await school.restart(owner);
  return resumedAt.map((time) => time - failedAt);
}

/** On a busy machine, there may be an election just now. */
async function findOwner({ nodes }: GameSchool): Promise<ChildNode> {
  for (let attempts = 1; ; attempts++) {
    const owned = await Promise.all(nodes.map((node) => metric(node, "rooms_owned")));
    const owners = nodes.filter((_, index) => owned[index] === 1);
    if (owners.length === 1) return present(owners[0], "an owner");
    assert(attempts < 300, `${owners.length} nodes own the room`);
    await sleep(100);
  }
}
