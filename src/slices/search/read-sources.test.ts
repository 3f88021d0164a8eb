/** One thing that can't be read must not stop the index. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Database } from "#engines/store/port.ts";
import type { IndexedKind } from "#kernel/declare/indexed-source.ts";
import { readSources } from "./read-sources.ts";

const database = {} as Database;

function kindFailingWith(error: Error): Pick<IndexedKind, "kind" | "changes"> {
  return {
    kind: "note",
    async changes(_database, sourceIds) {
      if (sourceIds.includes("bad")) throw error;
      return sourceIds.map((sourceId) => ({
        ...{ kind: "note", sourceId, change: "replace", part: "about" },
        ...{ audiences: [], entries: [] },
      }));
    },
  };
}

test("what can't be read is left out of the index and reported", async () => {
  const reported: unknown[] = [];
  const changes = await readSources(kindFailingWith(new RangeError("too long")), ["a", "bad", "b"], {
    database,
    log: (_level, _message, facts) => reported.push(facts?.sourceId),
  });
  assert.deepEqual(
    changes.map((each) => [each.change, "sourceId" in each && each.sourceId]),
    [
      ["replace", "a"],
      ["remove", "bad"],
      ["replace", "b"],
    ],
  );
  assert.deepEqual(reported, ["bad"]);
});

test("if the store fails, nothing is left out", async () => {
  const reading = readSources(kindFailingWith(new Error("the disk is gone")), ["a", "bad"], {
    database,
    log: () => {},
  });
  await assert.rejects(reading, /the disk is gone/);
});
