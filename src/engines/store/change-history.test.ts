/** When two states of the database count as the same. A wrong yes would show outdated rows. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ChangeHistory } from "./change-history.ts";

function historyOf(commits: readonly number[][], keysMax?: number) {
  const history = new ChangeHistory(keysMax);
  history.record(0, null);
  for (const [at, keys] of commits.entries()) history.record(at + 1, keys);
  const isSame = (keys: number[][], one: number, other: number) =>
    history.isUnchanged([{ table: "notes", keys }], history.stamp(one), history.stamp(other));
  return { history, isSame };
}

test("a change counts in both directions, and only if it has a key from each list", () => {
  const { isSame } = historyOf([[7, 8], [9]]);
  assert.deepEqual([isSame([[7]], 0, 2), isSame([[7]], 2, 0), isSame([[7]], 1, 2)], [false, false, true]);
  assert.deepEqual([isSame([[7], [5, 8]], 0, 2), isSame([[7], [5]], 0, 2)], [false, true]);
});

test("it vouches for nothing that it hasn't heard yet, or has forgotten", () => {
  const { isSame } = historyOf([[7], [8], [9]], 2);
  assert.deepEqual(
    [isSame([[5]], 3, 4), isSame([[7]], 0, 3), isSame([[8]], 1, 3), isSame([[5]], 1, 3)],
    [false, false, false, true],
  );
});

test("stamps from before an unknown change, or before the database went back, are worthless", () => {
  for (const [version, keys] of [
    [2, null],
    [1, []],
  ] as const) {
    const { history } = historyOf([[7], [8]]);
    const before = history.stamp(version);
    history.record(version, keys);
    assert.equal(history.isUnchanged([], before, history.stamp(version)), false);
  }
});
