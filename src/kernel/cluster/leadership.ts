/**
 * Who leads the cluster, as far as this node knows. The store keeps this up to date, so commands can check it for free,
 * and anyone who waits for a leader continues immediately.
 */
import type { Clock } from "#base/clock.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";

export interface Leadership {
  readonly selfId: string;
  readonly isLeader: boolean;
  /** Null while there is no known leader. */
  readonly leaderId: string | null;
  /** Since when (`Clock.monotonic`) there is no known leader, or null. */
  readonly leaderlessSince: number | null;
  /** Calls `listener` after every change. Returns a function that stops this. */
  onChange(listener: () => void): () => void;
  /** Resolves at the next change, after `waitMs`, or when `signal` is aborted. */
  changed(waitMs: number, signal?: AbortSignal): Promise<void>;
  /** Stops listening to the store and releases everyone who waits. */
  close(): void;
}

export function followLeadership(cluster: Cluster, clock: Clock): Leadership {
  const listeners = new Set<() => void>();
  const { selfId } = cluster.view();
  let isLeader = false;
  let leaderId: string | null = null;
  let leaderlessSince: number | null = clock.monotonic();

  function take(now: { readonly isLeader: boolean; readonly leaderId: string | null }): void {
    if (now.isLeader === isLeader && now.leaderId === leaderId) return;
    if (now.leaderId !== null) leaderlessSince = null;
    else leaderlessSince ??= clock.monotonic();
    ({ isLeader, leaderId } = now);
    for (const listener of [...listeners]) listener();
  }

  const unsubscribe = cluster.onLeadership(take);
  // What was known before the listener was added.
  const view = cluster.view();
  take({ isLeader: view.role === "leader", leaderId: view.leaderId });

  return {
    selfId,
    get isLeader() {
      return isLeader;
    },
    get leaderId() {
      return leaderId;
    },
    get leaderlessSince() {
      return leaderlessSince;
    },
    onChange(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    changed(waitMs, signal) {
      return new Promise((resolve) => {
        const done = (): void => {
          listeners.delete(done);
          cancel();
          signal?.removeEventListener("abort", done);
          resolve();
        };
        const cancel = clock.after(waitMs, done);
        listeners.add(done);
        signal?.addEventListener("abort", done, { once: true });
        if (signal?.aborted === true) done();
      });
    },
    close() {
      unsubscribe();
      for (const listener of [...listeners]) listener();
      listeners.clear();
    },
  };
}
