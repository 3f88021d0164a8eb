/** Rooms in one process: always a gateway for its clients, and in a node's main process an owner too. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { assert } from "#base/assert.ts";
import type { Leadership } from "../cluster/leadership.ts";
import type { Log } from "../declare/log.ts";
import type { Room } from "../declare/room.ts";
import type { Slice } from "../declare/slice.ts";
import { Admission, type AdmissionDependencies } from "./admission.ts";
import { type Client, type ConnectionDependencies, RoomConnection } from "./connection.ts";
import { Gateway } from "./gateway.ts";
import { Outbox, type RoomWire } from "./outbox.ts";
import { Owner } from "./owner.ts";

/** More turns of the event loop than a message needs to the owner and back. */
const quietTurns = 6;

export interface Rooms {
  /** Starts a connection. The transport passes on what the client sends. */
  connect(client: Client, wire: RoomWire): RoomConnection;
  /** For the metrics page. */
  figures(): Readonly<Record<string, number>>;
  /** Resolves when this process has nothing more to do for now. For tests. */
  settle(): Promise<void>;
  close(): Promise<void>;
}

export interface RoomsDependencies extends AdmissionDependencies {
  readonly log: Log;
  readonly leadership: Leadership | null;
  /** False in a helper process, which can't commit. */
  readonly canOwn: boolean;
}

export function createRooms(dependencies: RoomsDependencies): Rooms {
  const rooms = declaredRooms(dependencies.slices);
  const owner = dependencies.canOwn ? new Owner({ ...dependencies, rooms }) : null;
  const shared: ConnectionDependencies = {
    admission: new Admission(dependencies, rooms),
    gateway: new Gateway(dependencies),
    outbox: new Outbox(),
    clock: dependencies.clock,
    log: dependencies.log,
    connections: new Set(),
  };
  return {
    connect: (client, wire) => new RoomConnection(shared, client, wire),
    figures: () => ({
      room_connections: shared.connections.size,
      rooms_owned: owner?.roomCount ?? 0,
      room_commits_total: owner?.commits ?? 0,
    }),
    async settle() {
      for (let quiet = 0; quiet < quietTurns; quiet++) {
        await nextTurn();
        await shared.outbox.writing;
        if (await owner?.finishWork()) quiet = 0;
      }
    },
    async close() {
      for (const connection of shared.connections) connection.closed();
      shared.gateway.close();
      await Promise.all([owner?.close(), shared.admission.close()]);
    },
  };
}

function declaredRooms(slices: readonly Slice[]): ReadonlyMap<string, Room> {
  const byName = new Map<string, Room>();
  for (const slice of slices)
    for (const room of slice.rooms ?? []) {
      assert(
        room.name.startsWith(`${slice.name}.`) && !byName.has(room.name),
        `${room.name} needs its own name`,
      );
      for (const taken of ["connected", "disconnected", "timer"])
        assert(!(taken in room.messages), `${room.name} can't have a message named ${taken}`);
      byName.set(room.name, room);
    }
  return byName;
}
