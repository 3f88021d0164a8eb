/** Three kinds of live classes: one from last week, one that is live when the demo starts, and weekly ones to come. */
import { present } from "#base/assert.ts";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { playRoom } from "./play-room.ts";
import { type PersonKey, people } from "./school.ts";
import type { DemoCalls } from "./seed-talk.ts";

const name = "live-classes.class";
const [black, red, blue] = ["#1c2421", "#c62828", "#1565c0"];
const line = (id: string, color: string, path: string) => ({ id, color, size: 5, path });
const label = (id: string, color: string, [x, y]: [number, number], text: string) => ({
  id,
  color,
  size: 48,
  text,
  matrix: [1, 0, 0, 1, x, y],
});

const sketch = [
  label("title", black, [80, 110], "A stick and its shadow at noon"),
  line("ground", black, "M120,740L900,740"),
  line("stick", black, "M360,740L360,320"),
  line("ray", red, "M290,160L540,740"),
  line("angle", red, "M360,450Q388,454 410,438"),
  line("shadow", blue, "M360,756L540,756"),
  label("height", black, [210, 550], "1 m"),
  label("length", blue, [360, 830], "shadow"),
  label("sum", red, [760, 380], "angle = 7.2°, or 1/50 of a circle"),
  label("result", black, [760, 480], "50 × 800 km = 40,000 km"),
];

export async function seedClasses(calls: DemoCalls, code: string, courseId: string): Promise<void> {
  if (code !== "SKY-101") return;
  const { call, upload, now } = calls;
  const thisHour = now - (now % hourMs);
  async function create(title: string, description: string, startsAt: number, { hours = 1, weeks = 1 } = {}) {
    const input = { courseId, title, description, startsAt, endsAt: startsAt + hours * hourMs, weeks };
    const { items } = await call<{ items: { classId: string }[] }>("ines", "live-classes.createClass", input);
    return present(items[0], "a class was created").classId;
  }

  const heldAt = thisHour - 3 * dayMs;
  await hold(
    calls,
    await create("From a shadow to a planet", "We work through one example together.", heldAt),
    heldAt,
  );
  await create("Office hour", "Bring your observations and your questions.", thisHour + 2 * dayMs, {
    weeks: 3,
  });

  const classId = await create("Observing workshop", "Drop in at any time.", thisHour, { hours: 4 });
  const uploadId = await upload("ines", "sky/02-light-as-a-messenger.pdf", "Workshop.pdf");
  await call("ines", "live-classes.uploadClassFile", { classId, uploadId });
  await call("ines", "live-classes.startClass", { classId });
  await playRoom(calls.kernel, { name, id: classId }, (play) => {
    const [ines, jonas] = [member(calls, "ines"), member(calls, "jonas")];
    for (const each of [ines, jonas]) play(now, each, "connected");
    play(now, ines, "draw", { shapes: sketch, erased: [] });
    play(now, ines, "setStage", { shows: "board", studentsDraw: true });
    play(now, ines, "openPoll", {
      question: "Is it cloudy where you are?",
      options: ["Yes", "No", "Partly"],
    });
    play(now, jonas, "ask", { text: "Can I use a lamp post instead of a stick?" });
  });
}

function member({ idOf }: DemoCalls, who: PersonKey) {
  return { id: idOf(who), profile: { name: people[who].name, isHost: who === "ines" } };
}

async function hold(calls: DemoCalls, classId: string, startsAt: number): Promise<void> {
  const { call } = calls;
  await call("ines", "live-classes.startClass", { classId });
  await playRoom(calls.kernel, { name, id: classId }, (play) => {
    const at = (minute: number) => startsAt + minute * minuteMs;
    const ines = member(calls, "ines");
    const students = (["mira", "jonas", "amina"] as const).map((who) => member(calls, who));
    for (const [index, each] of [ines, ...students].entries()) play(at(index ** 2), each, "connected");
    play(at(15), ines, "draw", { shapes: sketch, erased: [] });
    const question = "The shadow is twice as long. Is the angle twice as large?";
    const pollId = play(at(20), ines, "openPoll", {
      question,
      options: ["Yes", "No", "Almost, for small angles"],
    });
    const questionId = play(at(30), member(calls, "mira"), "ask", { text: "Why does it have to be noon?" });
    for (const [index, student] of students.entries()) {
      play(at(31), student, "vote", { pollId, option: index === 0 ? 0 : 2 });
      play(at(32), student, "upvote", { questionId, isOn: index > 0 });
    }
    play(at(35), ines, "closeQuestion", { questionId, as: "answered" });
    for (const each of [ines, ...students]) play(at(58), each, "disconnected");
  });
  const { chatRoomId: roomId } = await call<{ chatRoomId: string }>("ines", "live-classes.getClass", {
    classId,
  });
  await call("amina", "chat.postMessage", { roomId, text: "I get 7.1°. Is that close enough?" });
  await call("ines", "chat.postMessage", { roomId, text: "Yes. That changes the result by less than 2%." });
  await call("ines", "live-classes.endClass", { classId });
}
