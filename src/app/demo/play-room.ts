/** Runs messages through a room's own step and saves the result, without sockets, and at times that can be in the past. */
import { present } from "#base/assert.ts";
import { systemClock as clock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import type { Member, Room } from "#kernel/declare/room.ts";
import { stepsOf } from "#kernel/declare/step.ts";
import type { Kernel } from "#kernel/kernel.ts";

/** Sends a message, `connected` or `disconnected` at `at` (milliseconds UTC). Returns the id of the row that it saved, if any. */
export type Play = (at: number, member: Member, type: string, data?: object) => string;

/** `script` runs inside one transaction. It skips the room's policy, so it gives each member their profile itself. */
export async function playRoom(
  { store, registry, newId }: Kernel,
  { name, id }: { readonly name: string; readonly id: string },
  script: (play: Play) => void,
): Promise<void> {
  const rooms = registry.slices.flatMap((slice) => slice.rooms ?? []);
  const room = present(
    rooms.find((each) => each.name === name),
    `there is a room ${name}`,
  );
  await stepsOf<never>({ store, clock, random }).write(async (step) => {
    const state = present(await room.load(step.tx, id, step.now), "the room is open");
    const changes: unknown[] = [];
    script((now, member, type, data = {}) => {
      let savedId = "";
      const input = {
        type,
        member,
        data: room.messages[type]?.data.parse(data),
        receivedAt: now,
        roundTripMs: 0,
      };
      room.step(state, input as Parameters<Room["step"]>[1], {
        now,
        newId: () => newId(now),
        save(change) {
          changes.push(change);
          savedId ||= (change as { row?: { id?: string } }).row?.id ?? "";
        },
        broadcast() {},
        kick() {},
        flush() {},
      });
      return savedId;
    });
    await room.save(step, id, changes);
    await room.reload(step.tx, id);
  });
}
