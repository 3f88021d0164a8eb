/** One game on one set of servers: the host in this process, the players in others. Measures each round. */
import { cpuMsOf, memoryOf, quantile } from "../cluster/figures.ts";
import { Crowd } from "./crowd.ts";
import { seatsFor, startCrowds } from "./crowds.ts";
import { now, type Seat } from "./player.ts";

export interface Servers extends Pick<Seat, "protocol" | "urls" | "code"> {
  readonly session: string;
  /** Whose processor time and memory count. */
  readonly pids: readonly number[];
}

export type Match = Awaited<ReturnType<typeof startMatch>>;

/** Lets the host and all players join. With `answerMsMax` null, no one answers. */
export async function startMatch(servers: Servers, count: number, answerMsMax: number | null = 1_000) {
  const { pids, session, ...game } = servers;
  const host = new Crowd();
  const players = await startCrowds(count);
  const close = () => {
    players.close();
    return host.close();
  };
  let before = { at: 0, cpuMs: 0, bytes: 0 };
  try {
    await host.join({ seats: [{ ...game, session }], answerMsMax: null, joiningMax: 1 });
    await host.arrivals(0, "lobby");
    before = { at: now(), cpuMs: cpuMsOf(pids), bytes: memoryOf(pids) };
    await players.join({ seats: seatsFor(count, game), answerMsMax, joiningMax: count });
  } catch (error) {
    await close();
    throw error;
  }
  const joining = {
    joinsPerSecond: (count * 1_000) / (now() - before.at),
    joinCpuMs: (cpuMsOf(pids) - before.cpuMs) / count,
  };
  return {
    host,
    players,
    close,
    /** The host asks question `number`, everyone answers, and the host shows the leaderboard at the reveal. */
    async round(number: number) {
      const cpuMs = cpuMsOf(pids);
      const askedAt = await host.next();
      await host.arrivals(number, "reveal");
      await host.next();
      await host.arrivals(number, "leaderboard");
      const leaderboard = await players.arrivals(number, "leaderboard");
      const answeredAt = await players.lastAnswerAt(number);
      const bytes = memoryOf(pids);
      return {
        questionP99Ms: quantile(await players.arrivals(number, "question"), 0.99) - askedAt,
        revealP99Ms: quantile(await players.arrivals(number, "reveal"), 0.99) - answeredAt,
        leaderboardP99Ms: quantile(leaderboard, 0.99) - answeredAt,
        roundCpuMs: cpuMsOf(pids) - cpuMs,
        ...joining,
        memoryMb: bytes / 2 ** 20,
        playerKb: (bytes - before.bytes) / count / 1_024,
      };
    },
  };
}
