/** What a node does for a move: it records changes on request, and never runs a school that is only partly there. */

import { setTimeout as sleep } from "node:timers/promises";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { JsonValue } from "#base/json.ts";
import type { Blobs } from "#engines/blobs/port.ts";
import { Unavailable } from "#engines/errors.ts";
import { touches } from "#engines/store/changes.ts";
import { type Departure, type Move, MoveRefused } from "#engines/store/move/departure.ts";
import { moveTable, readMove } from "#engines/store/move/move-table.ts";
import type { Store } from "#engines/store/port.ts";
import type { Log } from "#kernel/declare/log.ts";
import { createWorkLoop, restMsMax } from "#kernel/run/work-loop.ts";
import { askRunningNode } from "../control-socket.ts";

const arrivalPollMs = 250;
const departurePollMs = 2_000;

type NodeDeparture = Departure & { fetch(sha256: string): Promise<unknown> };

/** Answers `departureOfNode` over the control socket. */
export function answerMove(store: Store, blobs: Blobs): (input: JsonValue) => Promise<JsonValue> {
  const departure = present(store.departure, "SQLite records its own changes");
  return async (input) => {
    const { method, argument } = input as { method: keyof NodeDeparture; argument: never };
    if (method === "record" && store.cluster?.view().leaderId !== store.cluster?.view().selfId)
      throw new MoveRefused(
        "Run this command on the cluster's leader. To find it, run: lyceum cluster status",
      );
    const answer = await (method === "fetch" ? blobs.stat(argument) : departure[method](argument));
    return (answer ?? null) as JsonValue;
  };
}

/** Controls the move of the running node with this data folder, by calling it over its control socket. */
export function departureOfNode(data: string, isInCluster: boolean): Departure & Partial<NodeDeparture> {
  async function ask<Answer>(method: keyof NodeDeparture, argument: string | Move | null): Promise<Answer> {
    const said = await askRunningNode(data, "move", { method, argument } as JsonValue);
    if (said === null)
      throw new MoveRefused("The school was stopped during the move. Run the command again.");
    return said.answer as Answer;
  }
  return {
    record: (moveId) => ask("record", moveId),
    takeChanges: (moveId) => ask("takeChanges", moveId),
    close: (move) => ask("close", move),
    reopen: (moveId) => ask("reopen", moveId),
    ...(isInCluster ? { fetch: (sha256: string) => ask("fetch", sha256) } : {}),
  };
}

/** The message for an admin whose database a move has closed for changes: what happened, and what to do now. */
export function whyClosed({ state, place }: Move): string {
  return state === "moved"
    ? `This school has moved to ${place}. Start Lyceum with the settings for that place.`
    : `This school's move to ${place} was interrupted. To finish it, run lyceum move again. To stay here, add --cancel.`;
}

/** Refuses a school that has moved away. Waits for one that is arriving, so that new nodes can be started early. */
export async function untilSchoolIsHere(store: Store, isInCluster: boolean, log: Log): Promise<void> {
  // A node of a cluster may have no data yet, and its leader is needed to finish or cancel a move.
  const look = () =>
    readMove(store).catch((error: unknown) =>
      isInCluster && error instanceof Unavailable ? null : Promise.reject(error),
    );
  let move = await look();
  if (move?.state === "moved" || (move?.state === "leaving" && !isInCluster))
    throw new MoveRefused(whyClosed(move));
  if (move?.state !== "arriving") return;
  const unfinished = `The school hasn't completely arrived from ${move.place}.`;
  // On SQLite, don't wait for the move: this node would keep the data folder locked, so the move couldn't finish.
  if (store.engine === "sqlite")
    throw new MoveRefused(`${unfinished} Run the same command again to finish it.`);
  log("warn", `${unfinished} This node starts as soon as it has.`);
  for (; move?.state === "arriving"; move = await look()) await sleep(arrivalPollMs);
}

/**
 * Calls `onMoved` once the school runs somewhere else, or if this node started just before a move into its database.
 * Returns a function that stops watching.
 */
export function watchForDeparture(
  store: Store,
  clock: Clock,
  onMoved: (why: string) => void,
): () => Promise<void> {
  const loop = createWorkLoop({
    clock,
    async step() {
      // The store reports its own problems.
      const move = await readMove(store).catch(() => undefined);
      if (move?.state === "moved") onMoved(`the school has moved to ${move.place}`);
      else if (move?.state === "arriving")
        onMoved(`a school is arriving from ${move.place}, so start this node again`);
      // On PostgreSQL, the command that moves a school writes to the database itself, and no node hears of it.
      return store.engine === "sqlite" && move !== undefined ? restMsMax : departurePollMs;
    },
    failed: () => {},
  });
  // Check after a delay, because `onMoved` stops this node. `lyceum move` must first get its answer, and the other
  // nodes must get the commit.
  const unsubscribe = store.onChange(
    (changes) => touches(changes, moveTable) && loop.lookWithin(departurePollMs),
  );
  loop.start();
  return () => {
    unsubscribe();
    return loop.close();
  };
}
