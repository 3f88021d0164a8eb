/**
 * Background work that only the leader does. It starts when this node becomes the leader and stops when it no longer
 * is. It's created again each time, so nothing remembered from earlier can do harm.
 */
import type { Log } from "../declare/log.ts";
import type { Leadership } from "./leadership.ts";

/** What runs while this node is the leader. */
export interface Background {
  start(): void;
  /** Runs until there is nothing more to do now. */
  settle(): Promise<void>;
  close(): Promise<void>;
}

export interface LeaderWorkOptions {
  /** Null if there is no cluster: then this node always does the work. */
  readonly leadership: Leadership | null;
  /** Creates the work without starting it. Can write what must exist first. */
  readonly begin: () => Promise<Background>;
  readonly log: Log;
}

/** How often starting is retried while this node is the leader. */
const retryMs = 1_000;

export function createLeaderWork({ leadership, begin, log }: LeaderWorkOptions): Background {
  let current: Background | null = null;
  let isStarted = false;
  let isClosed = false;
  /**
   * This node stopped being the leader since the work started, and may be it again. Another node may have done part of
   * the work.
   */
  let isStale = false;
  /** Starting and stopping take turns, so that two rounds never overlap. */
  let turn: Promise<void> = Promise.resolve();
  let unsubscribe = (): void => {};

  const leads = (): boolean => !isClosed && (leadership === null || leadership.isLeader);

  async function follow(): Promise<void> {
    for (;;) {
      if (current !== null && (isStale || !leads())) {
        const ending = current;
        current = null;
        await ending.close();
      }
      if (current !== null || !leads()) return;
      isStale = false;
      try {
        current = await begin();
        if (isStarted) current.start();
      } catch (error) {
        // The node may no longer be the leader, or the disk may be full. Keeps trying while this node is the leader.
        if (leadership === null) throw error;
        log("warn", "the work of the leader could not begin yet", { retryInMs: retryMs, err: error });
        await leadership.changed(retryMs);
      }
    }
  }

  function changed(): void {
    if (!leads()) isStale = true;
    void next();
  }

  function next(): Promise<void> {
    turn = turn.then(follow).catch((error: unknown) => {
      log("error", "the work of the leader failed", { err: error });
    });
    return turn;
  }

  return {
    start() {
      isStarted = true;
      unsubscribe = leadership?.onChange(changed) ?? unsubscribe;
      if (current === null) void next();
      else current.start();
    },
    async settle() {
      await next();
      await current?.settle();
    },
    async close() {
      isClosed = true;
      unsubscribe();
      await next();
    },
  };
}
