/** Knows which submissions and answers are waiting in this process, and holds results back for them (`access/result-hold.ts`). */
import { z } from "zod";
import type { Clock } from "#base/clock.ts";
import { asCaller, background } from "#engines/caller.ts";
import type { Store } from "#engines/store/port.ts";
import { holdResults } from "../access/result-hold.ts";
import { travelMsMax } from "../cluster/forwarded-call.ts";
import type { RouterDependencies } from "../cluster/router.ts";
import type { Log } from "../declare/log.ts";
import type { FairShare } from "./fair-share.ts";
import { patientStore } from "./patience.ts";

/** A hold is written once work has waited this long. Work can wait 50 seconds without one, so a check and its write have 30. */
const holdAfterMs = 20_000;
const checkEveryMs = 10_000;
/** The kind of request with which a follower asks the leader for a hold. */
const holdKind = "results.hold";

/** One command, until it's disposed. */
export interface Waiting extends Disposable {
  readonly receivedAt: number;
  /** Set once it's known who sent it. A wait that they cause themselves holds nothing. */
  caller: string;
}

export interface WaitingWork {
  /** Call it when a submission or answer can begin to wait in this process. */
  add(receivedAt: number): Waiting;
}

interface Dependencies {
  readonly store: Store;
  readonly clock: Clock;
  readonly log: Log;
  readonly fairShare: Pick<FairShare, "countsFrom">;
  /** Null unless there are other nodes with their own copy of the store. Only the leader can write there. */
  readonly group: Pick<RouterDependencies, "peers" | "leadership" | "isMember"> | null;
}

/** Has a timer only while work is waiting. */
export function watchWaitingWork({ store, clock, log, fairShare, group }: Dependencies): WaitingWork {
  const all = new Set<Waiting>();
  let cancelCheck: (() => void) | null = null;

  async function holdHere(oldest: number): Promise<null> {
    await patientStore(store, clock).write(({ database }) => holdResults(database, oldest, clock.now()));
    return null;
  }
  // A follower sends how long its work has waited, so that a wrong clock doesn't matter. We add the time that its request may
  // have traveled, as for a forwarded command.
  group?.peers.answer(holdKind, async (waitedMs, from) =>
    group.isMember(from) ? holdHere(clock.now() - z.number().parse(waitedMs) - travelMsMax) : null,
  );

  function hold(oldest: number): Promise<unknown> {
    const leaderId = group?.leadership.leaderId ?? null;
    return group === null || leaderId === null || group.leadership.isLeader
      ? holdHere(oldest)
      : group.peers.ask(leaderId, holdKind, clock.now() - oldest, { timeoutMs: checkEveryMs });
  }

  function check(): void {
    cancelCheck = clock.after(checkEveryMs, check);
    const oldest = all
      .values()
      .reduce(
        (at, { caller, receivedAt }) => Math.min(at, fairShare.countsFrom(caller, receivedAt)),
        Infinity,
      );
    if (clock.now() - oldest < holdAfterMs) return;
    asCaller(background, () => hold(oldest)).catch((err: unknown) =>
      log("warn", "couldn't hold back results for work that is still waiting", { err }),
    );
  }

  return {
    add(receivedAt) {
      const waiting: Waiting = {
        receivedAt,
        caller: background,
        [Symbol.dispose]() {
          all.delete(waiting);
          if (all.size === 0) cancelCheck?.();
        },
      };
      if (all.size === 0) cancelCheck = clock.after(checkEveryMs, check);
      all.add(waiting);
      return waiting;
    },
  };
}
