/** How long people were in a class, raised hands, and who gets in. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { minuteMs } from "#base/time-units.ts";
import { attendeesMax } from "../schema.ts";
import { classInMemory } from "./testing.ts";

test("an absence of up to 3 minutes counts as attended and keeps a hand raised, and a longer one doesn't", () => {
  for (const [awayMs, minutes, isHandRaised] of [
    [3 * minuteMs, 18, true],
    [3 * minuteMs + 1, 15, false],
  ] as const) {
    const { room, ada, seenBy, presentMs } = classInMemory();
    room.send(ada, "raiseHand", { isRaised: true });
    room.wait(10 * minuteMs);
    room.disconnect(ada);
    room.wait(awayMs);
    room.connect(ada);
    room.wait(5 * minuteMs);
    room.disconnect(ada);
    assert.deepEqual([presentMs(ada), seenBy(ada).isHandRaised], [minutes * minuteMs, isHandRaised]);
  }
});

test("attendance runs from joining to leaving", () => {
  const { room, join, presentMs } = classInMemory();
  room.wait(2 * minuteMs);
  const late = join("Late");
  room.wait(100_000);
  room.disconnect(late);
  room.wait(10 * minuteMs);
  assert.equal(presentMs(late), 100_000);
});

test("in a class of 1,000, no one's attendance is more than a minute short", () => {
  const { room, join, presentMs } = classInMemory();
  const students = Array.from({ length: 1_000 }, (_, at) => join(`Student ${at}`));
  room.wait(5 * minuteMs);
  assertEvery(students, (student) => (presentMs(student) ?? 0) >= 4 * minuteMs);
});

test("raised hands appear in order, and keep their place until they're lowered", () => {
  const { room, host, ada, bo, shared } = classInMemory();
  const order = () => shared().people.map(({ name }) => name);
  for (const student of [bo, ada, bo]) {
    room.send(student, "raiseHand", { isRaised: true });
    room.wait(1_000);
  }
  assert.deepEqual(order(), ["Host", "Bo", "Ada"]);
  room.send(host, "lowerHand", { personId: bo.id });
  room.send(bo, "raiseHand", { isRaised: true });
  assert.deepEqual(order(), ["Host", "Ada", "Bo"]);
});

test("an invitation to speak lowers the student's hand, and ends if they're removed", () => {
  const { room, host, ada, seenBy, shared } = classInMemory();
  room.send(ada, "raiseHand", { isRaised: true });
  room.send(host, "invite", { personId: ada.id, isInvited: true });
  assert.partialDeepStrictEqual(shared(), { handCount: 0, people: [{ name: "Ada", isInvited: true }] });
  room.send(host, "remove", { personId: ada.id, isRemoved: true });
  assert.partialDeepStrictEqual(seenBy(host).host?.removed, [{ name: "Ada", isInvited: false }]);
});

test("students can't invite themselves or lower someone's hand, and hosts can't remove each other", () => {
  const { room, host, ada, bo, join } = classInMemory();
  assert.throws(() => room.send(ada, "invite", { personId: ada.id, isInvited: true }), { code: "forbidden" });
  assert.throws(() => room.send(ada, "lowerHand", { personId: bo.id }), { code: "forbidden" });
  const assistant = join("Assistant", { isHost: true });
  assert.throws(
    () => room.send(assistant, "remove", { personId: host.id, isRemoved: true }),
    /no such student/,
  );
});

test("a host who becomes a student loses the host's view and controls", () => {
  const { room, join, seenBy } = classInMemory();
  const demoted = join("Host", { isHost: false });
  assert.equal(seenBy(demoted).host, undefined);
  assert.throws(() => room.send(demoted, "setStage", { slide: 2 }), { code: "forbidden" });
});

test("a full class still admits hosts and returning students, and only hosts see the whole list", () => {
  const { room, host, ada, join, shared, seenBy } = classInMemory();
  for (let count = 3; count < attendeesMax; count++) join(`Student ${count}`);
  assert.throws(() => join("Late"), { code: "full" });
  room.disconnect(ada);
  room.connect(ada);
  join("Assistant", { isHost: true });
  assert.deepEqual([shared().people.length, seenBy(host).host?.people.length], [40, attendeesMax + 1]);
});
