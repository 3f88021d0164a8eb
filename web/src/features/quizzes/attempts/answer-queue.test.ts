import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as turn } from "node:timers/promises";
import { type Answer, AnswerQueue } from "./answer-queue.ts";

const typed = (text: string) => ({ response: { text, optionIds: [], parts: [], fileIds: [] } });
const stored = (sequence: number, text: string) => [
  { ...typed(text), position: 0, sequence, certainty: null, isFlagged: false, result: null },
];

/** A page whose requests the test answers. */
function openPage(device = new Map<number, Answer | undefined>(), onServer = stored(0, "")) {
  const requests: (PromiseWithResolvers<void> & { text: string | undefined; signal: AbortSignal })[] = [];
  const queue = new AnswerQueue({
    send({ response }, signal) {
      const request = { ...Promise.withResolvers<void>(), text: response?.text, signal };
      requests.push(request);
      return request.promise;
    },
    isPassing: (error) => error === "offline",
    kept: (position) => device.get(position),
    keep: (position, answer) => device.set(position, answer),
  });
  queue.adopt(onServer);
  const shown = async () => {
    await turn();
    return queue
      .entries()
      .map(({ answer, state }) => `${answer.response?.text} ${state}`)
      .join();
  };
  return { queue, requests, device, shown };
}

test("the tick waits for the newest change, through a lost connection and an old read", async () => {
  const { queue, requests, device, shown } = openPage();
  for (const text of ["a", "abc"]) queue.change(0, typed(text), { at: 10 });
  requests[0]?.resolve();
  assert.equal(await shown(), "abc saving");
  requests[1]?.reject("offline");
  assert.equal(await shown(), "abc waiting");
  void queue.flush();
  requests[2]?.resolve();
  assert.equal(await shown(), "abc saved");
  queue.adopt(stored(10, "a"));
  assert.equal(await shown(), "abc saved");
  assert.deepEqual(
    requests.map(({ text }) => text),
    ["a", "abc", "abc"],
  );
  assert.equal(device.get(0), undefined);
});

test("a correction leaves while the first answer still waits, and only its own outcome is shown", async () => {
  const { queue, requests, shown } = openPage();
  for (const text of ["Venus", "Earth", "Mars"]) queue.change(0, typed(text), { at: 10 });
  assert.deepEqual(
    requests.map(({ text, signal }) => `${text} ${signal.aborted ? "aborted" : "on its way"}`),
    ["Venus on its way", "Earth aborted", "Mars on its way"],
  );
  requests[2]?.resolve();
  assert.equal(await shown(), "Mars saved");
  requests[0]?.reject("outdated");
  assert.equal(await shown(), "Mars saved");
});

test("an unsent answer survives a reload, unless another device has a later one", async () => {
  const { queue, device } = openPage();
  queue.change(0, typed("laptop"), { at: 20 });
  assert.equal(openPage(device, stored(19, "phone")).requests[0]?.text, "laptop");
  const later = openPage(device, stored(21, "phone"));
  assert.deepEqual([await later.shown(), later.requests], ["phone saved", []]);
});

test("during an outage, answers take turns to try, and the first success sends the rest", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const blank = [0, 1, 2].flatMap((position) => stored(0, "").map((each) => ({ ...each, position })));
  const { queue, requests } = openPage(undefined, blank);
  const sent = () => requests.map(({ text }) => text).join("");
  for (const [position, text] of [..."abc"].entries()) queue.change(position, typed(text), { at: 10 });
  for (const expected of ["abca", "abcab"]) {
    for (const request of requests) request.reject("offline");
    await turn();
    t.mock.timers.tick(3_000);
    assert.equal(sent(), expected);
  }
  requests.at(-1)?.resolve();
  await turn();
  assert.equal(sent(), "abcabac");
});
