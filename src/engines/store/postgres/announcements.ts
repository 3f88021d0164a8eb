/**
 * Tells the other nodes over the bus which rows this node has changed, and hears the same from them. The bus can lose
 * messages, so each node numbers its own and repeats the last number in a heartbeat. After a gap, or if a node falls
 * silent without saying goodbye, listeners are told that anything may have changed.
 */
import type { Clock } from "#base/clock.ts";
import { type Bus, type BusStatus, everyNode } from "#engines/bus/port.ts";
import type { Changes } from "../changes.ts";
import { ChangeSet } from "./changed-rows.ts";

export const heartbeatMs = 2_000;
export const silenceMsMax = 10_000;
/** "Anything may have changed" makes every open page read again, so it's said at most this often. */
export const refreshMsMin = 10_000;
/** A busy node sends this often, and tells its listeners of other nodes' changes this often. */
export const sendEveryMs = 50;
export const hearEveryMs = 200;
const address = everyNode("changes");

/** The bus between nodes. `problem` is set while its messages don't get through. */
export type ChangeBus = Pick<Bus, "node" | "send" | "listen"> & { status(): Pick<BusStatus, "problem"> };

interface Announcement {
  /** How many announcements with changes the node has sent, including this one. */
  readonly number: number;
  /** Missing in a heartbeat. */
  readonly changes?: Changes;
  readonly isLast?: boolean;
}

export interface Announcements {
  /** Tells this node's listeners now, and the other nodes soon. */
  announce(changes: Changes): void;
  /** Something has changed, and no one knows what. */
  missed(): void;
  /** Whether changes since the last call were made without a working bus. The others must then be told another way. */
  takeUnannounced(): boolean;
  /** How often listeners had to be told that anything may have changed. */
  refreshes(): number;
  warnings(): string[];
  close(): void;
}

export interface AnnouncementsOptions {
  readonly bus: ChangeBus | null;
  readonly clock: Clock;
  readonly listener: (changes: Changes) => void;
}

export function createAnnouncements({ bus, clock, listener }: AnnouncementsOptions): Announcements {
  const own = `${bus?.node}/changes`;
  const senders = new Map<string, { readonly number: number; readonly heardAt: number }>();
  let number = 0;

  let hasUnannounced = false;
  let refreshes = 0;
  let refreshedAt = Number.NEGATIVE_INFINITY;
  let cancelRefresh: (() => void) | null = null;
  let cancelHeartbeat = (): void => {};

  const send = (announcement: Announcement) => bus?.send(own, address, announcement);
  const isBusBroken = () => bus !== null && bus.status().problem !== null;

  const outgoing = batched(clock, sendEveryMs, (changes) => send({ number: ++number, changes }));
  // Listeners look at the event log and the jobs. That must not cost each node something for each commit of the school.
  const incoming = batched(clock, hearEveryMs, listener);

  function refresh(): void {
    cancelRefresh = null;
    refreshedAt = clock.monotonic();
    refreshes += 1;
    listener(null);
  }

  function missed(): void {
    if (cancelRefresh !== null) return;
    const restMs = refreshedAt + refreshMsMin - clock.monotonic();
    if (restMs > 0) cancelRefresh = clock.after(restMs, refresh);
    else refresh();
  }

  function receive(message: unknown, from: string): void {
    if (from === own) return;
    const { number: heard, changes, isLast } = message as Announcement;
    const expected = (senders.get(from)?.number ?? 0) + (changes === undefined ? 0 : 1);
    if (isLast) senders.delete(from);
    else senders.set(from, { number: heard, heardAt: clock.monotonic() });
    if (heard !== expected || changes === null) missed();
    if (changes != null) incoming.add(changes);
  }

  function heartbeat(): void {
    send({ number });
    const silent = [...senders].filter(([, { heardAt }]) => clock.monotonic() - heardAt > silenceMsMax);
    for (const [sender] of silent) senders.delete(sender);
    if (silent.length > 0 || isBusBroken()) missed();
    cancelHeartbeat = clock.after(heartbeatMs, heartbeat);
  }

  const stopListening = bus?.listen(address, receive);
  if (bus !== null) heartbeat();
  return {
    announce(changes) {
      if (changes?.length === 0) return;
      listener(changes);
      hasUnannounced ||= bus === null || isBusBroken();
      if (bus !== null) outgoing.add(changes);
    },
    missed,
    takeUnannounced() {
      const had = hasUnannounced;
      hasUnannounced = false;
      return had;
    },
    refreshes: () => refreshes,
    warnings: () =>
      isBusBroken()
        ? [
            `Messages between nodes don't get through: ${bus?.status().problem}. ` +
              `Until they do, pages show changes from other nodes up to ${refreshMsMin / 1_000} seconds late.`,
          ]
        : [],
    close() {
      stopListening?.();
      cancelHeartbeat();
      cancelRefresh?.();
      incoming.close();
      outgoing.close();
      send({ number, isLast: true });
    },
  };
}

/** Passes changes on in the next turn of the event loop, but at most once in `everyMs`. Those in between are joined. */
function batched(clock: Clock, everyMs: number, pass: (changes: Changes) => void) {
  let waiting: ChangeSet | null = null;
  let cancelRest: (() => void) | null = null;
  function flush(): void {
    const due = waiting;
    waiting = null;
    cancelRest = due && clock.after(everyMs, flush);
    if (due !== null) pass(due.changes);
  }
  return {
    add(changes: Changes): void {
      if (waiting === null && cancelRest === null) setImmediate(() => cancelRest === null && flush());
      waiting ??= new ChangeSet();
      waiting.add(changes);
    },
    /** Passes on what is waiting. */
    close(): void {
      cancelRest?.();
      flush();
      cancelRest?.();
    },
  };
}
