import assert from "node:assert/strict";
import { test } from "node:test";
import { FairQueue } from "./fair-queue.ts";

/** Each item is named after its caller: `a1` is from `a`. */
function queueOf(sizeMax: number, items: string, newestFirst = false) {
  const queue = new FairQueue<string>(sizeMax, { newestFirst });
  const dropped = items.split(" ").flatMap((item) => queue.push(item.charAt(0), item) ?? []);
  const served = [];
  for (let item = queue.shift(); item !== null; item = queue.shift()) served.push(item);
  return { dropped: dropped.join(" "), served: served.join(" ") };
}

test("callers are served in rotation, however much each has sent", () => {
  assert.deepEqual(queueOf(10, "a1 a2 a3 b1 c1 c2"), { dropped: "", served: "a1 b1 c1 a2 c2 a3" });
});

test("one caller gets half of the room", () => {
  assert.deepEqual(queueOf(4, "a1 a2 a3 b1"), { dropped: "a3", served: "a1 b1 a2" });
});

test("callers who fill the queue together don't keep a newcomer out", () => {
  assert.deepEqual(queueOf(4, "a1 a2 b1 b2 c1 a3"), { dropped: "a2 a3", served: "a1 b1 c1 b2" });
});

test("with the newest first, a full line loses its oldest, and callers still take turns", () => {
  assert.deepEqual(queueOf(6, "a1 a2 a3 b1 a4", true), { dropped: "a1", served: "a4 b1 a3 a2" });
});
