import assert from "node:assert/strict";
import { test } from "node:test";
import { termsOf } from "#slices/activities/standing/dates.ts";
import {
  cellWith,
  day,
  extensionWith,
  type Given,
  situationWith,
} from "#slices/activities/standing/fixtures.ts";
import { standingOf } from "#slices/activities/standing/standing.ts";
import { lockForOldMove } from "./group-moves.ts";

const now = day(30);

/** Whether the work is missing by today's rules, and with the lock that the update gives it. */
function missing(given: Given, leftUntil = day(20)): [today: boolean, updated: boolean] {
  const situation = situationWith(given);
  const saved = (given.extensions ?? []).filter(({ has_history }) => !has_history);
  const lock = lockForOldMove(situation, {
    ...{ studentId: "ada", leftUntil, now },
    oldGroupDates: ({ kind, activity }) => termsOf(kind, activity, [], saved).dates,
  });
  const locked = { ...situation, cell: cellWith({ lock }) };
  return [standingOf(situation, "own", now).isMissing, standingOf(locked, "own", now).isMissing];
}

test("a move between groups in 0.4 only gives a zero where 0.4 gave one", () => {
  const team = { owner_id: "old team", due_at: day(9) };
  const formerGroups = [{ group_id: "old team", since: day(0), until: day(8) }];
  const left = {
    formerGroups,
    ownerId: null,
    extensions: [extensionWith({ ...team, has_history: false }, day(8.5))],
  };
  assert.deepEqual(
    missing(left),
    [true, false],
    "her team got an extension after she had left, and she has no other",
  );
  assert.deepEqual(missing(left, day(7)), [true, true], "she left after the update");
  assert.deepEqual(
    missing({ ...left, ownerId: "new team", inGroupSince: day(8) }),
    [true, true],
    "she has another team",
  );
  assert.deepEqual(
    missing({ ...left, extensions: [extensionWith(team, day(8.5))] }),
    [true, true],
    "it was given in 0.5",
  );

  const joinedLate = {
    ...{ ownerId: "new team", inGroupSince: day(11), since: day(8) },
    formerGroups: [{ group_id: "old team", since: day(8), until: day(11) }],
    extensions: [extensionWith(team, day(1))],
  };
  assert.deepEqual(
    missing(joinedLate),
    [true, false],
    "she was moved to a deadline before she joined the course",
  );
});
