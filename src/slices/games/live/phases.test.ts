/** When a live game moves on, and what counts when it ends. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#base/time-units.ts";
import { pollQuestion } from "../rules/questions.ts";
import { gameInMemory, seven } from "../testing/game-in-memory.ts";

const poll = pollQuestion({ type: "poll", text: "Tea?", options: ["Yes", "No"] });

test("the countdown shows the question, but not yet its options", () => {
  const { room, join, next, stage } = gameInMemory({ countdownSeconds: 4 }, [poll]);
  join("Ada");
  next();
  room.wait(3_999);
  assert.deepEqual([stage().question?.text, stage().question?.options], ["Tea?", []]);
  room.wait(1);
  assert.equal(stage().question?.options.length, 2);
});

test("a question closes half a second after its time, and the reveal waits for the host", () => {
  const { room, join, next, stage } = gameInMemory();
  join("Ada");
  next();
  room.wait(40_499);
  assert.equal(stage().phase, "question");
  room.wait(1);
  assert.equal(stage().phase, "reveal");
  room.wait(hourMs);
  assert.equal(stage().phase, "reveal");
});

test("without a time limit, a slow answer earns full points", () => {
  const { room, join, next, answer, seenBy } = gameInMemory({ seconds: null });
  const ada = join("Ada");
  next();
  room.wait(hourMs);
  answer(ada);
  assert.equal(seenBy(ada).player?.points, 1_000);
});

test("extra time doesn't show on the shared clock, and ends when its student has answered", () => {
  const { room, join, next, answer, stage } = gameInMemory();
  const [ada] = [join("Ada", 2), join("Bo")];
  next();
  assert.equal(stage().endsAt, 40_000);
  answer(ada);
  room.wait(40_500);
  assert.equal(stage().phase, "reveal");
});

test("a player who walks away holds up only one question, and is waited for once they're back", () => {
  const { room, join, next, answer, stage } = gameInMemory();
  const [ada, bo] = [join("Ada"), join("Bo")];
  room.disconnect(bo);
  next();
  answer(ada);
  assert.equal(stage().phase, "question");
  next(3);
  answer(ada);
  assert.equal(stage().phase, "reveal");
  next(2);
  room.connect(bo);
  answer(ada);
  assert.equal(stage().phase, "question");
});

test("skipping a poll keeps a streak, and skipping a question ends it", () => {
  const { join, next, answer, stage, seenBy } = gameInMemory({}, [seven, poll, seven, seven]);
  const ada = join("Ada");
  next();
  answer(ada);
  next(4);
  assert.deepEqual([stage().phase, stage().number], ["question", 3], "a poll has no leaderboard");
  answer(ada);
  assert.partialDeepStrictEqual(seenBy(ada).player, { points: 2_100, streak: 2 });
  next(3);
  assert.partialDeepStrictEqual(seenBy(ada).player, { points: 2_100, streak: 0 });
});

test("when the host ends the game, answers to the open question count", () => {
  const { game, room, host, join, next, answer, stage } = gameInMemory();
  const [ada] = [join("Ada"), join("Bo")];
  next();
  answer(ada);
  for (const _ of ["click", "double click"]) room.send(host, "end");
  assert.deepEqual([stage().phase, stage().top[0]?.points, game.row.scored_count], ["podium", 1_000, 1]);
  assert.throws(() => join("Late"), { code: "game_over" });
});

test("neither a poll nor a question that was still in its countdown counts toward the grade", () => {
  const { game, room, host, join, next, stage } = gameInMemory({ countdownSeconds: 4 }, [poll, seven, seven]);
  join("Ada");
  next(8);
  assert.deepEqual([stage().phase, stage().number], ["countdown", 3]);
  room.send(host, "end");
  assert.deepEqual([stage().questionCount, game.row.scored_count], [2, 1]);
});
