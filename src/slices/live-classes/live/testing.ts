/** A live class without a store, for tests of its state machine. */
import type { Member } from "#kernel/declare/room.ts";
import { RoomDriver } from "#kernel/rooms/testing/room-driver.ts";
import { classRoom } from "./room.ts";
import type { ClassState, Profile } from "./state.ts";
import { personalView, view } from "./views.ts";

/** A class with a host and the students Ada and Bo, who may draw. */
export function classInMemory() {
  const state: ClassState = {
    stage: {
      class_id: "class",
      shows: "people",
      slide: 1,
      board_page: 1,
      board_revision: 0,
      game_id: null,
      game_code: null,
      students_speak: false,
      students_draw: true,
      media_round: 1,
    },
    attendees: new Map(),
    present: new Set(),
    openQuestions: new Map(),
    questionCount: 0,
    poll: null,
    pollCount: 0,
    shapes: new Map(),
    drawingFullAt: 0,
    tickAt: 0,
  };
  const room = new RoomDriver(classRoom, state);
  function join(name: string, { isHost = false } = {}): Member<Profile> {
    const member = { id: name, profile: { name, isHost } };
    room.connect(member);
    return member;
  }
  return {
    state,
    room,
    join,
    host: join("Host", { isHost: true }),
    ada: join("Ada"),
    bo: join("Bo"),
    shared: () => view(state),
    seenBy: (member: Member<Profile>) => personalView(state, member),
    presentMs: ({ id }: Member) => state.attendees.get(id)?.row.present_ms,
  };
}
