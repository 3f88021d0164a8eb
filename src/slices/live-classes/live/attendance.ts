/** Who is in a class and for how long, raised hands, and what hosts do about one person. */
import { minuteMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { removedMessage } from "../policy.ts";
import { attendeesMax } from "../schema.ts";
import type { AttendanceRow } from "../tables.ts";
import type { MessageData } from "./messages.ts";
import type { Attendee, ClassContext, ClassState, Profile } from "./state.ts";

/** A shorter absence counts as attended, so a bad connection or a takeover costs no one their minutes. */
const graceMs = 3 * minuteMs;
const tickMs = 15_000;
/** Keeps each commit small in a large class. */
const countedPerTickMax = 400;

export function newAttendee(row: AttendanceRow, name: string): Attendee {
  return { row, name, upvoted: new Set(), questionCount: 0, bucketFullAt: 0 };
}

export function connect(state: ClassState, personId: string, profile: Profile, room: ClassContext): void {
  const known = state.attendees.get(personId);
  if (known?.row.removed === true && !profile.isHost) throw new Refusal("removed", removedMessage);
  if (known === undefined && state.attendees.size >= attendeesMax && !profile.isHost)
    throw new Refusal("full", "This class is full.");
  const attendee = known ?? newAttendee(firstAttendance(state, personId, room.now), profile.name);
  const { row } = attendee;
  attendee.name = profile.name;
  row.is_host = profile.isHost;
  row.removed = false;
  if (room.now - row.seen_at > graceMs) {
    row.seen_at = room.now;
    row.hand_at = null;
  }
  state.attendees.set(personId, attendee);
  state.present.add(attendee);
  countTime(attendee, room);
}

function firstAttendance({ stage }: ClassState, personId: string, now: number): AttendanceRow {
  return {
    class_id: stage.class_id,
    person_id: personId,
    is_host: false,
    joined_at: now,
    seen_at: now,
    present_ms: 0,
    hand_at: null,
    invited: false,
    removed: false,
    ended_media_session: null,
  };
}

export function disconnect(state: ClassState, attendee: Attendee, room: ClassContext): void {
  state.present.delete(attendee);
  countTime(attendee, room);
}

/** Saves everyone's time about once a minute, because a node can fail before they leave. */
export function tick(state: ClassState, room: ClassContext): void {
  state.tickAt = room.now + tickMs;
  const due = [...state.present]
    .filter(({ row }) => room.now - row.seen_at >= minuteMs)
    .sort((one, other) => one.row.seen_at - other.row.seen_at);
  for (const attendee of due.slice(0, countedPerTickMax)) countTime(attendee, room);
}

function countTime({ row }: Attendee, room: ClassContext): void {
  // The clock of a new owner can be a little behind.
  row.present_ms += Math.max(0, room.now - row.seen_at);
  row.seen_at = room.now;
  room.save({ kind: "attendance", row });
}

/** Raising a hand twice keeps its place in the queue. */
export function setHand({ row }: Attendee, isRaised: boolean, room: ClassContext): void {
  row.hand_at = isRaised ? (row.hand_at ?? room.now) : null;
  room.save({ kind: "attendance", row });
}

export function invite(state: ClassState, data: MessageData<"invite">, room: ClassContext): void {
  const student = studentIn(state, data.personId);
  student.row.invited = data.isInvited;
  setHand(student, false, room);
  room.save({ kind: "media" });
}

/** Ends the student's connection, chat, audio and video, or lets them join again. */
export function remove(state: ClassState, data: MessageData<"remove">, room: ClassContext): void {
  const { personId, isRemoved } = data;
  const student = studentIn(state, personId);
  student.row.removed = isRemoved;
  student.row.invited = false;
  setHand(student, false, room);
  room.save({ kind: "ban", personId, isBanned: isRemoved });
  room.save({ kind: "media" });
  if (isRemoved) room.kick(personId, "removed", removedMessage);
  room.flush();
}

export function studentIn({ attendees }: ClassState, personId: string): Attendee {
  const attendee = attendees.get(personId);
  if (attendee === undefined || attendee.row.is_host)
    throw new Refusal("not_found", "There is no such student in this class.");
  return attendee;
}
