/** The rules and limits of questions, polls and the whiteboard. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openQuestionsMax, pollsMax, questionsMax, questionsPerPersonMax, shapesMax } from "../schema.ts";
import { classInMemory } from "./testing.ts";

const poll = { question: "Clear?", options: ["Yes", "No"] };
const question = { text: "Why?" };
const strokes = (name: string, length = 1, erased: string[] = []) => ({
  shapes: Array.from({ length }, (_, at) => ({
    id: `${name}.${at}`,
    color: "#000000",
    size: 1,
    path: "M0,0",
  })),
  erased,
});

test("people can withdraw their own vote for a question, but no one else's", () => {
  const { room, ada, bo, shared, seenBy } = classInMemory();
  room.send(ada, "ask", question);
  const [questionId] = seenBy(ada).asked;
  for (const voter of [ada, bo]) room.send(voter, "upvote", { questionId, isOn: true });
  for (const _ of ["click", "double click"]) room.send(bo, "upvote", { questionId, isOn: false });
  assert.deepEqual([shared().questions[0]?.votes, seenBy(bo).upvoted], [1, []]);
});

test("only a host marks a question as answered, which ends the voting", () => {
  const { room, host, ada, bo, seenBy } = classInMemory();
  room.send(ada, "ask", question);
  const [questionId] = seenBy(ada).asked;
  assert.throws(() => room.send(ada, "closeQuestion", { questionId, as: "answered" }), { code: "forbidden" });
  room.send(host, "closeQuestion", { questionId, as: "answered" });
  assert.throws(() => room.send(bo, "upvote", { questionId, isOn: true }), /no longer open/);
});

test("answering a question makes room for another, up to the limit for the whole class", () => {
  const { room, host, ada, join, shared } = classInMemory();
  const answerOne = () =>
    room.send(host, "closeQuestion", { questionId: shared().questions[0]?.questionId, as: "answered" });
  for (let count = 0; count < openQuestionsMax; count++) room.send(join(`Student ${count}`), "ask", question);
  assert.throws(() => room.send(ada, "ask", question), /Many questions are waiting/);
  for (let count = openQuestionsMax; count < questionsMax; count++) {
    answerOne();
    room.send(join(`Student ${count}`), "ask", question);
  }
  answerOne();
  assert.throws(() => room.send(ada, "ask", question), /no room for more/);
});

test("withdrawn questions use up their author's share, and nothing of the class's", () => {
  const { state, room, host, ada, bo, seenBy } = classInMemory();
  for (let count = 0; count < questionsPerPersonMax; count++) {
    room.send(ada, "ask", question);
    room.send(count < 5 ? ada : host, "closeQuestion", { questionId: seenBy(ada).asked[0], as: "dismissed" });
  }
  assert.throws(() => room.send(ada, "ask", question), /You've asked many/);
  room.send(bo, "ask", question);
  assert.equal(state.questionCount, 1);
});

test("a new poll closes the one before, and late messages about that one don't affect it", () => {
  const { state, room, host, ada, shared, seenBy } = classInMemory();
  room.send(host, "openPoll", poll);
  const first = state.poll?.row;
  room.send(ada, "vote", { pollId: first?.id, option: 0 });
  room.send(host, "openPoll", poll);
  assert.equal(first?.is_open, false);
  assert.throws(() => room.send(ada, "vote", { pollId: first?.id, option: 1 }), { code: "poll_closed" });
  room.send(host, "closePoll", { pollId: first?.id });
  assert.deepEqual(
    [shared().poll?.votes, seenBy(ada).choice, seenBy(host).host?.votes],
    [null, null, [0, 0]],
  );
});

test("students can't open or close a poll, or vote for an option that it doesn't have", () => {
  const { room, host, ada, shared } = classInMemory();
  room.send(host, "openPoll", poll);
  const pollId = shared().poll?.pollId;
  assert.throws(() => room.send(ada, "openPoll", poll), { code: "forbidden" });
  assert.throws(() => room.send(ada, "closePoll", { pollId }), { code: "forbidden" });
  assert.throws(() => room.send(ada, "vote", { pollId, option: 2 }), /no such option/);
});

test("one poll too many is refused, and leaves the last one open", () => {
  const { room, host, shared } = classInMemory();
  for (let count = 0; count < pollsMax; count++) room.send(host, "openPoll", poll);
  assert.throws(() => room.send(host, "openPoll", poll), { code: "too_many_polls" });
  assert.equal(shared().poll?.votes, null);
});

test("a shape that a host has moved still belongs to the student who drew it", () => {
  const { state, room, host, ada, bo } = classInMemory();
  for (const artist of [ada, host]) room.send(artist, "draw", strokes("moon"));
  assert.throws(() => room.send(bo, "draw", strokes("moon")), { code: "forbidden" });
  room.send(ada, "draw", { shapes: [], erased: ["moon.0"] });
  assert.equal(state.shapes.size, 0);
});

test("a student can fill a tenth of the whiteboard, and a full one can still be edited", () => {
  const { state, room, host, ada } = classInMemory();
  for (let count = 0; count < shapesMax / 10; count += 30) room.send(ada, "draw", strokes(`s${count}`, 30));
  assert.throws(() => room.send(ada, "draw", strokes("more")), /your share/);
  for (let count = shapesMax / 10; count < shapesMax; count += 30)
    room.send(host, "draw", strokes(`s${count}`, 30));
  assert.throws(() => room.send(host, "draw", strokes("more")), /whiteboard is full/);
  room.send(ada, "draw", strokes("s0"));
  room.send(ada, "draw", strokes("more", 1, ["s0.0"]));
  assert.equal(state.shapes.size, shapesMax);
});

test("when too many students draw at the same time, they wait a moment and the host doesn't", () => {
  const { state, room, host, ada, join } = classInMemory();
  for (let count = 0; count < 100; count++) room.send(join(`Student ${count}`), "draw", strokes(`s${count}`));
  assert.throws(() => room.send(ada, "draw", strokes("moon")), { code: "rate_limited" });
  room.send(host, "draw", strokes("sun"));
  room.wait(1_000);
  room.send(ada, "draw", strokes("moon"));
  assert.equal(state.shapes.size, 102);
});
