/** Joining, teams, answers and removing players in a live game. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { pollQuestion } from "../rules/questions.ts";
import { gameInMemory } from "../testing/game-in-memory.ts";

test("new players join the smallest team, also after others have switched or been removed", () => {
  const { room, host, join, seenBy } = gameInMemory({ teamCount: 2 });
  const [ada, bo] = [join("Ada"), join("Bo")];
  const teamOfNew = (name: string) => seenBy(join(name)).player?.team;
  assert.deepEqual([seenBy(ada).player?.team, seenBy(bo).player?.team], [0, 1]);
  room.send(bo, "chooseTeam", { team: 0 });
  assert.deepEqual(["Cy", "Di"].map(teamOfNew), [1, 1]);
  room.send(host, "kick", { name: "Di" });
  assert.equal(teamOfNew("Ed"), 1);
});

test("players can only switch in the lobby, and to a team that exists", () => {
  const { room, join, next } = gameInMemory({ teamCount: 2 });
  const ada = join("Ada");
  assert.throws(() => room.send(ada, "chooseTeam", { team: 2 }), { code: "no_such_team" });
  next();
  assert.throws(() => room.send(ada, "chooseTeam", { team: 1 }), { code: "game_started" });
});

test("someone who joins during a question can answer it, on the same clock as everyone", () => {
  const { room, join, next, answer, seenBy } = gameInMemory();
  const ada = join("Ada");
  next();
  room.wait(20_000);
  const late = join("Late");
  answer(ada);
  answer(late);
  assert.equal(seenBy(late).player?.points, 750);
});

test("a blank answer, or one to another question, doesn't use up a player's answer", () => {
  const { room, join, next, answer, seenBy } = gameInMemory();
  const ada = join("Ada");
  next(4);
  assert.throws(() => room.send(ada, "answer", { number: 1, text: "7" }), { code: "too_late" });
  assert.throws(() => room.send(ada, "answer", { number: 3, text: "7" }), { code: "too_early" });
  assert.throws(() => answer(ada, " "), { code: "invalid_answer" });
  answer(ada);
  assert.equal(seenBy(ada).player?.points, 1_000);
});

test("a removed player's name and answer leave the projector immediately", () => {
  const { room, host, join, next, answer, stage } = gameInMemory();
  const [ada, pest] = [join("Ada"), join("Pest")];
  next();
  answer(ada);
  answer(pest, "666");
  room.send(host, "kick", { name: "Pest" });
  assert.deepEqual(stage().reveal?.distribution?.counts, [{ value: "7", count: 1, isCorrect: true }]);
  next();
  assert.deepEqual(
    stage().top.map(({ name }) => name),
    ["Ada"],
  );
  assert.throws(() => join("PEST"), { code: "name_taken" });
});

test("a host who stops playing along goes on hosting, and the question no longer waits for them", () => {
  const { room, host, join, next, answer, stage, seenBy } = gameInMemory();
  const ada = join("Ada");
  room.send(host, "join", { name: "Prof" });
  next();
  answer(ada);
  room.send(host, "kick", { name: "Prof" });
  assert.deepEqual([stage().phase, room.kicked, seenBy(host).player], ["reveal", [], null]);
  assert.doesNotThrow(() => room.connect(host));
});

test("the leaderboard shows the first 10, and everyone else sees their own place", () => {
  const { room, join, next, answer, stage, seenBy } = gameInMemory();
  const last = join("Last");
  const others = Array.from({ length: 10 }, (_, at) => join(`Player ${at}`));
  next();
  for (const player of others) answer(player);
  room.wait(40_000);
  answer(last);
  next();
  assert.equal(stage().top.length, 10);
  assert.doesNotMatch(JSON.stringify(stage()), /Last/);
  assert.partialDeepStrictEqual(seenBy(last).player, { place: 11, playerCount: 11, behind: 500 });
});

test("once a graded game has begun, only an instructor can remove a student or cut a question short", () => {
  const { game, room, host, join, next } = gameInMemory();
  game.row = { ...game.row, graded: true };
  join("Ada");
  next();
  assert.throws(() => room.send(host, "kick", { name: "Ada" }), { code: "forbidden" });
  assert.throws(() => room.send(host, "end", {}), { code: "forbidden" });
  assert.throws(() => next(), { code: "forbidden" });
  room.send({ ...host, profile: host.profile && { ...host.profile, isInstructor: true } }, "kick", {
    name: "Ada",
  });
  assert.deepEqual(game.players, []);
});

test("an assistant can move on from a poll in a graded game, because it has no points", () => {
  const poll = pollQuestion({ type: "poll", text: "Tea?", options: ["Yes", "No"] });
  const { game, join, next, stage } = gameInMemory({}, [poll]);
  game.row = { ...game.row, graded: true };
  join("Ada");
  next();
  next();
  assert.equal(stage().phase, "reveal");
});
