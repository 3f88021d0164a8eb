/**
 * Makes the media server match the tables. A job does it immediately after a host's decision. A schedule repeats it for all
 * rooms, which covers what happens elsewhere, such as leaving the course, and any time that the server was down.
 */

import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { type MediaParticipant, type MediaServer, MediaServerFailure } from "#engines/media-server/port.ts";
import { restUntilChange, scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Steps } from "#kernel/declare/step.ts";
import { stageOfClass } from "../class/classes.ts";
import { job, type LiveClassesTables } from "../tables.ts";
import { classOfMediaRoom, type MediaRights, mediaRights, mediaRoomName } from "./rights.ts";

const roomsAtOnce = 10;

interface Sync extends Steps<LiveClassesTables> {
  readonly server: MediaServer;
  readonly now: number;
}

export const syncMediaJob = job({
  name: "live-classes.syncMedia",
  title: "Update who is in the video of a live class",
  inputSchema: z.object({ classId: z.string() }),
  async run({ input, services: { mediaServer: server }, read, write, now }) {
    const stage = await read((db) => stageOfClass(db, input.classId));
    if (server === null || stage === undefined) return {};
    try {
      await syncRoom({ server, read, write, now }, mediaRoomName(stage));
    } catch (error) {
      // The schedule tries again, and reports the failure.
      if (!(error instanceof MediaServerFailure)) throw error;
    }
    return {};
  },
});

export const syncAllMedia = scheduleFor<LiveClassesTables>()({
  name: "live-classes.syncAllMedia",
  everyMs: 5_000,
  async run({ services: { mediaServer: server, restoredCopy }, read, write, now }) {
    if (server === null) return restUntilChange;
    // A restored copy must not end the classes of the real school.
    if (restoredCopy.closedSince() !== null) return false;
    const rooms = await server.rooms();
    const failures = [];
    for (const some of batchesOf(rooms, roomsAtOnce)) {
      const results = await Promise.allSettled(
        some.map((room) => syncRoom({ server, read, write, now }, room)),
      );
      failures.push(...results.filter((result) => result.status === "rejected"));
    }
    if (failures[0] !== undefined) throw failures[0].reason;
    return false;
  },
});

async function syncRoom(sync: Sync, room: string): Promise<void> {
  const { server, read, now } = sync;
  const classId = classOfMediaRoom(room);
  // Several schools can share a media server.
  if (classId === null || (await read((db) => stageOfClass(db, classId))) === undefined) return;
  const participants = await server.participants(room);
  const personIds = participants.map(({ id }) => id);
  const rights = await read((db) => mediaRights(db, { classId, personIds, now }));
  if (rights?.room !== room) return server.closeRoom(room);
  for (const participant of participants) {
    const sources = rights.sources.get(participant.id);
    if (sources === undefined && hasComeBack(participant, rights)) return moveClass(sync, classId, room);
    if (sources === undefined) await expel(sync, classId, room, participant);
    else if (!isDeepStrictEqual(sources, participant.sources))
      await server.allow(room, participant.id, sources);
  }
}

/**
 * Whether a participant has reconnected after Lyceum ended their media session. Also true without an attendance row: that person
 * never got a token, or has been erased since.
 */
function hasComeBack({ id, sessionId }: MediaParticipant, { attendance }: MediaRights): boolean {
  const ended = attendance.get(id)?.ended_media_session;
  return ended !== null && ended !== sessionId;
}

async function expel({ server, write }: Sync, classId: string, room: string, participant: MediaParticipant) {
  await server.disconnect(room, participant.id);
  await write(({ tx }) =>
    tx
      .updateTable("live_class_attendance")
      .set({ ended_media_session: participant.sessionId })
      .where("class_id", "=", classId)
      .where("person_id", "=", participant.id)
      .execute(),
  );
}

/**
 * LiveKit can't revoke a token, and renews it for anyone who is connected. So if someone comes back with an old one, the class
 * moves to a new room. Everyone else's page asks for a new token, which interrupts them for a moment.
 */
async function moveClass({ server, write }: Sync, classId: string, room: string): Promise<void> {
  await write(async ({ tx }) => {
    const stage = await stageOfClass(tx, classId);
    if (stage === undefined || mediaRoomName(stage) !== room) return;
    const columns = { media_round: stage.media_round + 1 };
    await tx.updateTable("live_class_stages").set(columns).where("class_id", "=", classId).execute();
  });
  await server.closeRoom(room);
}
