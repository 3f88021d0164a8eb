import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { systemClock } from "#base/clock.ts";
import { createMemoryBus } from "#engines/bus/memory.ts";
import { createOpenStreams } from "./open-streams.ts";

test("a stream with a key outlives its client, and only its caller stops it, from any process", async () => {
  const bus = createMemoryBus();
  const [here, there] = [createOpenStreams(systemClock, bus), createOpenStreams(systemClock, bus)];
  const client = new AbortController();
  const add = (caller: string, stopKey: string) =>
    here.add({ caller, stopKey, deadlineMs: 60_000, signal: client.signal, cleanUp: async () => {} });
  const streams = [add("ada", "one"), add("ada", "two"), add("ben", "one")] as const;
  const ended = () => streams.map(({ signal }) => signal.aborted);
  client.abort();
  assert.deepEqual(ended(), [false, false, false]);
  there.stop("ada", "one");
  await once(streams[0].signal, "abort");
  assert.deepEqual(ended(), [true, false, false]);
  for (const stream of streams) stream.abort();
});
