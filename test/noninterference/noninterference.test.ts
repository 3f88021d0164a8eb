/** Two schools that differ in a secret look the same to everyone who must not know it. See the README. */
import assert from "node:assert/strict";
import { availableParallelism } from "node:os";
import { after, describe, test } from "node:test";
import { present } from "#base/assert.ts";
import { createThread } from "#base/workers/thread.ts";
import type { PairFunctions } from "./pair-thread.ts";
import { pairs } from "./pairs.ts";

/** Each thread loads all of Lyceum and holds two schools, so more than four would need too much memory. */
const concurrency = Math.min(availableParallelism(), 4);
const idleThreads = Array.from({ length: concurrency }, () =>
  createThread<PairFunctions>(new URL("./pair-thread.ts", import.meta.url)),
);
after(() => Promise.all(idleThreads.map((thread) => thread.end())));

/** The answers that differ between the schools of a pair, by their channel. */
async function leaksByChannel(who: string | null): Promise<Map<string, string[]>> {
  const thread = present(idleThreads.pop(), "there is a thread for each test that runs");
  try {
    return Map.groupBy(await thread.call("leaksOf", who), (line) => line.split(" ", 1).join());
  } finally {
    idleThreads.push(thread);
  }
}

describe("two schools that differ in secrets", { concurrency }, () => {
  // This needs all secrets.
  if (process.env.SPY === undefined && process.env.SECRET === undefined)
    test("people who may know can tell them apart, on every channel", async () => {
      const leaks = await leaksByChannel(null);
      const exports = ["identity.getPersonExport", "course-import.exportCourse", "calendar.readFeed"];
      const sent = ["notifications.listNotifications", "mail", "push", "webhook"];
      for (const channel of ["search.search", "tutor.askLlm", "room", "topic", ...exports, ...sent])
        assert(leaks.has(channel), `the test is blind to ${channel}`);
    });

  for (const who of Object.keys(pairs))
    if (new RegExp(process.env.SPY ?? "").test(who))
      test(`${who} can't tell the schools apart`, async () => {
        const leaks = await leaksByChannel(who);
        const examples = [...leaks.values()].map(([first]) => first);
        assert.deepEqual([...leaks.keys()].sort(), [], `These answers differ:\n${examples.join("\n")}`);
      });
});
