/** Many callers on a model that serves one. */
import assert from "node:assert/strict";
import test from "node:test";
import { setImmediate } from "node:timers/promises";
import { ManualClock } from "#base/clock.ts";
import { Breaker, failuresMax } from "./breaker.ts";
import { guarded } from "./guard.ts";
import { type Complete, ModelFailure } from "./port.ts";
import { createQueue, queueLimits, waitMsMax } from "./queue.ts";

const firstChunkMs = 60_000;

/** A model that answers when `answerNext` is called. */
function openModel(parallelMax = 1) {
  const clock = new ManualClock();
  const started: string[] = [];
  const running: (() => void)[] = [];
  const adapter: Complete = async function* ({ system }, signal) {
    started.push(system);
    await new Promise<void>((resolve, reject) => {
      running.push(resolve);
      signal.addEventListener("abort", () => reject(signal.reason));
    });
    yield { type: "text", text: "Yes." };
    yield { type: "end", isTruncated: false, usage: null };
  };
  const complete = guarded(createQueue({ clock })(adapter), {
    clock,
    breaker: new Breaker(clock),
    firstChunkMs,
  });
  const open = (id: string, signal = new AbortController().signal) => {
    const caller = { id, isBatch: id.startsWith("job"), parallelMax };
    return complete({ system: id, messages: [], tokensMax: 10, caller }, signal);
  };
  /** Resolves with the places that it was told, and how it ended. */
  async function ask(id: string, signal?: AbortSignal) {
    const seen: (number | string)[] = [];
    try {
      for await (const chunk of open(id, signal)) if (chunk.type === "queued") seen.push(chunk.place);
    } catch (error) {
      seen.push(error instanceof ModelFailure ? error.kind : "left");
    }
    return seen;
  }
  async function answerNext(count = 1, takesMs = 0) {
    for (let done = 0; done < count; done++) {
      await setImmediate();
      clock.advance(takesMs);
      running.shift()?.();
    }
    await setImmediate();
  }
  return { clock, started, open, ask, answerNext };
}

test("thirty students are answered in order, see their place, and don't time out while they wait", async () => {
  const { started, ask, answerNext } = openModel();
  const names = Array.from({ length: 30 }, (_each, index) => `student ${index}`);
  const answers = Promise.all(names.map((name) => ask(name)));
  await answerNext(30, 15_000);
  const places = await answers;
  assert.deepEqual(started, names);
  assert.deepEqual([places[0], places[3]], [[], [3, 2, 1, 0]]);
  assert.deepEqual([places[29]?.length, places[29]?.at(-1)], [30, 0]);
});

test("people take turns, and jobs come last", async () => {
  const { started, ask, answerNext } = openModel();
  for (const id of ["ada", "ada", "ada", "job 1", "job 1", "job 2", "ben", "cleo"]) void ask(id);
  await answerNext(8);
  assert.deepEqual(started, ["ada", "ben", "cleo", "ada", "ada", "job 1", "job 2", "job 1"]);
});

test("one person doesn't get the last free place", async () => {
  const { started, ask } = openModel(2);
  for (const id of ["ada", "ada", "ben"]) void ask(id);
  await setImmediate();
  assert.deepEqual(started, ["ada", "ben"]);
});

test("jobs leave half of a larger server free", async () => {
  const { started, ask } = openModel(4);
  for (const id of ["job", "job", "job", "ada", "ben", "cleo"]) void ask(id);
  await setImmediate();
  assert.deepEqual(started, ["job", "job", "ada", "ben"]);
});

test("someone who leaves or stops reading doesn't hold up the others", async () => {
  const { started, open, ask, answerNext } = openModel();
  const leaving = new AbortController();
  void ask("ada");
  const left = ask("ben", leaving.signal);
  await open("stalled").next();
  const last = ask("cleo");
  await setImmediate();
  leaving.abort();
  await answerNext(3);
  assert.deepEqual(
    [await left, await last],
    [
      [1, "left"],
      [3, 2, 1, 0],
    ],
  );
  assert.deepEqual(started, ["ada", "stalled", "cleo"]);
});

test("the queue is limited for each person, in all, and in time", async () => {
  const { ask, answerNext } = openModel();
  for (let count = 0; count <= queueLimits.person; count++) void ask("ada");
  assert.deepEqual(await ask("ada"), ["busy"]);
  const others = Array.from({ length: queueLimits.people - queueLimits.person }, (_each, id) => ask(`${id}`));
  assert.deepEqual(await ask("ben"), ["busy"]);
  await answerNext(16, waitMsMax / 16);
  assert.equal((await others.at(-1))?.at(-1), "busy");
});

test("if the server hangs, the calls in its queue fail too", async () => {
  const { clock, ask } = openModel();
  const answers = Promise.all(["ada", "ben", "cleo", "dev", "eli", "fay"].map((id) => ask(id)));
  for (let timeouts = 0; timeouts <= failuresMax; timeouts++) {
    await setImmediate();
    clock.advance(firstChunkMs);
  }
  for (const seen of await answers) assert.equal(seen.at(-1), "slow");
});
