/** Live updates on this node. All of their state is in memory: a client that reconnects brings what we need. */
import { type Changes, touches } from "#engines/store/changes.ts";
import { eventTable } from "#engines/store/event-log.ts";
import { actorKey } from "../declare/actor.ts";
import { Refusal } from "../declare/errors.ts";
import type { Origin } from "../declare/operation.ts";
import type { ReadCache } from "../reads/read-cache.ts";
import type { CallQueue } from "../run/call-queue.ts";
import type { Registry } from "../run/registry.ts";
import { Checks } from "./checks.ts";
import {
  type Caller,
  followsTooMuch,
  LiveConnection,
  personChecksMax,
  type SessionShare,
  type Wire,
} from "./connection.ts";
import type { Hub } from "./subscriptions.ts";
import { Topics } from "./topics.ts";

/** The limits of one session on one node. */
export const sessionConnectionsMax = 50;
const readsPerMinuteMax = 3_000;

export interface Live {
  /** Checks who wants to connect, once this node has reached `atLeast`. Throws like a call. */
  admit(token: string | null, origin: Origin, atLeast: number | null): Promise<Caller>;
  connect(caller: Caller, wire: Wire): LiveConnection;
  /** For the metrics page. */
  figures(): Readonly<Record<string, number>>;
  close(): Promise<void>;
}

interface Session extends SessionShare {
  readonly connections: Set<LiveConnection>;
}

export function createLive(
  dependencies: Hub["dependencies"] & { readonly readCache: ReadCache },
  registry: Registry,
  callQueue: CallQueue,
): Live {
  const { store, clock, authenticator, readCache: cache } = dependencies;
  const checks = new Checks(clock, () => callQueue.isOverloaded());
  const topics = new Topics(
    store,
    checks,
    registry.slices.flatMap((slice) => slice.topics ?? []),
  );
  const hub: Hub = { dependencies, registry, checks, topics, cache };
  const sessions = new Map<string, Session>();
  const connections = () => [...sessions.values()].flatMap((session) => [...session.connections]);
  const unsubscribe = store.onChange(changed);

  function changed(changes: Changes): void {
    cache.changed(changes);
    if (sessions.size === 0) return;
    checks.changed(changes);
    if (touches(changes, eventTable)) topics.wake();
  }

  function openSession(id: string): Session {
    let minute = { endsAt: 0, reads: 0 };
    const session: Session = {
      connections: new Set(),
      spend(reads) {
        const now = clock.monotonic();
        if (now >= minute.endsAt) minute = { endsAt: now + 60_000, reads: 0 };
        minute.reads += reads;
        if (minute.reads > readsPerMinuteMax)
          throw new Refusal("rate_limited", "Too many requests. Try again in a minute.", {
            retryAfterMs: Math.ceil(minute.endsAt - now),
          });
      },
      leave(connection) {
        session.connections.delete(connection);
        if (session.connections.size > 0) return;
        // Kept for the rest of its minute, so that reconnecting doesn't reset the limit.
        clock.after(Math.max(0, minute.endsAt - clock.monotonic()), () => {
          if (sessions.get(id)?.connections.size === 0) sessions.delete(id);
        });
      },
    };
    sessions.set(id, session);
    return session;
  }

  return {
    async admit(token, origin, atLeast) {
      if (token === null) throw new Refusal("unauthenticated", "Sign in first.");
      const now = clock.now();
      const claims = await authenticator.verify(token, now);
      await callQueue.enter({ caller: `session:${claims.sessionId}`, priority: "normal", access: "read" });
      const { value: actor } = await store.read((database) => authenticator.actorOf(database, claims, now), {
        atLeast: atLeast ?? 0,
      });
      return { owner: actorKey(actor), token, claims, origin };
    },
    connect(caller, wire) {
      const { sessionId } = caller.claims;
      const session = sessions.get(sessionId) ?? openSession(sessionId);
      const connection = new LiveConnection(hub, caller, wire, session);
      session.connections.add(connection);
      if (session.connections.size > sessionConnectionsMax)
        connection.failed(
          new Refusal("rate_limited", `A session can have up to ${sessionConnectionsMax} live connections.`),
        );
      else if (checks.countOf(caller.owner) > personChecksMax) connection.failed(followsTooMuch());
      return connection;
    },
    figures: () => ({
      live_connections: connections().length,
      live_checks_total: checks.runs,
      ...cache.figures(),
    }),
    async close() {
      unsubscribe();
      for (const connection of connections()) connection.closed();
      await Promise.all([checks.idle(), topics.idle()]);
    },
  };
}
