import assert from "node:assert/strict";
import { test } from "node:test";
import { activityWith, day, essay, extensionWith } from "#slices/activities/standing/fixtures.ts";
import { hadChance, type OldSituation } from "./old-chance.ts";

/** The work is due on day 7, and on day 9 for the old team. */
const extendedOn = (givenOn: number, has_history = 1) => [
  { ...extensionWith({ owner_id: "old team", due_at: day(9) }, day(givenOn)), has_history, until: null },
];

const had = (given: Partial<OldSituation>, leftUntil: number) =>
  hadChance(
    {
      ...{ kind: essay, activity: activityWith(), assigned: { ofAt: () => [], changeTimes: () => [] } },
      ...{
        allDates: [],
        extensions: [],
        studentId: "ada",
        ownerId: null,
        inGroupSince: 0,
        since: 0,
        absences: [],
      },
      formerGroups: [{ group_id: "old team", since: day(0), until: day(8) }],
      isAfter: (at, limit) => limit !== null && at > limit,
      ...given,
    },
    leftUntil,
  );

test("a student who left a group only owes its work where the version of that time said so", () => {
  const joinedLate = {
    ...{ ownerId: "new team", inGroupSince: day(11), since: day(8), extensions: extendedOn(1) },
    formerGroups: [{ group_id: "old team", since: day(8), until: day(11) }],
  };
  const table: [string, Partial<OldSituation>, in04: boolean, in05: boolean][] = [
    ["she left after the deadline", {}, true, true],
    ["she left during an extension", { extensions: extendedOn(1) }, false, false],
    ["her team got one from 0.4 after she had left", { extensions: extendedOn(8.5, 0) }, false, true],
    [
      "and she has another team",
      { extensions: extendedOn(8.5, 0), ownerId: "new team", inGroupSince: day(8) },
      true,
      true,
    ],
    ["it got one from 0.5", { extensions: extendedOn(8.5) }, true, true],
    ["she was moved to a deadline before she joined the course", joinedLate, false, true],
  ];
  for (const [about, given, ...expected] of table)
    assert.deepEqual([had(given, day(20)), had(given, 0)], expected, about);
});
