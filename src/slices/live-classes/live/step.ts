/** Checks that the sender of a message may send it, and passes it on to the part that it's about. */
import { present } from "#base/assert.ts";
import { takeToken } from "#base/token-bucket.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Member, MessageInput, RoomInput } from "#kernel/declare/room.ts";
import { connect, disconnect, invite, remove, setHand, studentIn, tick } from "./attendance.ts";
import { draw } from "./board.ts";
import { type classMessages, hostMessages, type MessageData } from "./messages.ts";
import { closePoll, openPoll, vote } from "./polls.ts";
import { ask, closeQuestion, upvote } from "./questions.ts";
import type { Attendee, ClassContext, ClassState, Profile } from "./state.ts";

/** For one student, in all their tabs. Enough for handwriting. */
const studentRate = { burst: 40, everyMs: 250 };

export function step(
  state: ClassState,
  input: RoomInput<typeof classMessages, Profile>,
  room: ClassContext,
): void {
  const attendee = ({ id }: Member) => present(state.attendees.get(id), "members are attendees");
  if (input.type === "timer") tick(state, room);
  else if (input.type === "connected")
    connect(state, input.member.id, present(input.member.profile, "classes have no guests"), room);
  else if (input.type === "disconnected") disconnect(state, attendee(input.member), room);
  else if (
    input.type === "remove" &&
    input.member.profile?.limitedTo?.includes(input.data.personId) === false
  )
    throw new Refusal("forbidden", "This student isn't in your sections. Ask an instructor.");
  else receive(state, attendee(input.member), input, room);
}

function admitStudent(student: Attendee, type: string, now: number): void {
  if (Object.hasOwn(hostMessages, type)) throw new Refusal("forbidden", "Only hosts can do this.");
  const fullAt = takeToken(student.bucketFullAt, studentRate, now);
  if (fullAt === null) throw new Refusal("rate_limited", "You're sending too fast. Wait a moment.");
  student.bucketFullAt = fullAt;
}

function receive(
  state: ClassState,
  sender: Attendee,
  { type, data }: MessageInput<typeof classMessages, Profile>,
  room: ClassContext,
): void {
  if (!sender.row.is_host) admitStudent(sender, type, room.now);
  if (type === "raiseHand") setHand(sender, data.isRaised, room);
  else if (type === "ask") ask(state, sender, data.text, room);
  else if (type === "upvote") upvote(state, sender, data, room);
  else if (type === "closeQuestion") closeQuestion(state, sender, data, room);
  else if (type === "vote") vote(state, sender, data, room);
  else if (type === "draw") draw(state, sender, data, room);
  else if (type === "setStage") setStage(state, data, room);
  else if (type === "openPoll") openPoll(state, data, room);
  else if (type === "closePoll") closePoll(state, data.pollId, room);
  else if (type === "lowerHand") setHand(studentIn(state, data.personId), false, room);
  else if (type === "invite") invite(state, data, room);
  else remove(state, data, room);
}

function setStage({ stage }: ClassState, data: MessageData<"setStage">, room: ClassContext): void {
  stage.shows = data.shows ?? stage.shows;
  stage.slide = data.slide ?? stage.slide;
  stage.board_page = data.boardPage ?? stage.board_page;
  stage.game_id = data.game?.gameId ?? stage.game_id;
  stage.game_code = data.game?.code ?? stage.game_code;
  if (data.studentsDraw !== undefined) stage.students_draw = data.studentsDraw;
  if (data.studentsSpeak !== undefined) {
    stage.students_speak = data.studentsSpeak;
    room.save({ kind: "media" });
  }
  room.save({ kind: "stage", row: stage });
  room.flush();
}
