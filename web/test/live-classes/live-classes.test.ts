/** A live class in a school without a media server. `test/proofs/servers/class-video.ts` has one with LiveKit. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openDemo } from "../demo.ts";
import {
  beginJourney,
  desktop,
  endAndKeep,
  phone,
  playGame,
  presentAndDraw,
  startAndJoin,
  talk,
} from "./class-journey.ts";

test("a class with slides, a whiteboard, chat, a question, a poll and a game becomes a material", async (t) => {
  const demo = await openDemo();
  t.after(demo.close);
  const journey = beginJourney(await demo.tabOf("ines", desktop), await demo.tabOf("mira", phone));
  await startAndJoin(journey, demo.courseId);
  await presentAndDraw(journey);
  await talk(journey);
  await playGame(journey);
  await endAndKeep(journey);
  assert.deepEqual(journey.problems, []);
});
