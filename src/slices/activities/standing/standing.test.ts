/** A student's state as time passes, when work is missing, and what each reader learns. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import type { WorkState } from "../schema.ts";
import {
  cellWith,
  closes,
  day,
  due,
  extensionWith,
  type Given,
  opens,
  quiz,
  situationWith,
} from "./fixtures.ts";
import { type Reader, standingOf } from "./standing.ts";

const standing = (given: Given, now = day(30), reader: Reader = "own") =>
  standingOf(situationWith(given), reader, now);
const submitted = (submitted_at: number) => ({ is_started: true, is_submitted: true, submitted_at });
const graded = { ...submitted(day(2)), hundredths: 800, graded_at: day(3), graded_by: "grace" };
const released = { ...graded, released_at: day(4) };
const membership = (group_id: string, since: number, until: number) => ({ group_id, since, until });
const draft = { is_in_progress: true };
const exam = { kind: quiz, activity: { due_at: null, closes_at: due } };

test("a student's state changes at the right millisecond", () => {
  const moments = [opens - 1, opens, due - 1, due, due + 1, closes, closes + 1];
  const extensions = [extensionWith({ due_at: closes })];
  const table: [string, Given, string][] = [
    ["nothing done", {}, "upcoming to_do to_do to_do missing missing missing"],
    ["only a draft", { facts: draft }, "upcoming draft draft draft missing missing missing"],
    ["an extension", { extensions }, "upcoming to_do to_do to_do to_do to_do missing"],
    ["not expected to do it", { isAssigned: false }, "upcoming to_do to_do to_do to_do to_do closed"],
    ["a quiz is due as it closes", exam, "upcoming to_do to_do missing missing missing missing"],
  ];
  for (const [about, given, states] of table)
    assert.equal(moments.map((now) => standing(given, now).state).join(" "), states, about);
});

test("work that is done isn't missing, and is only late after the student's own due date", () => {
  const forHer = [extensionWith({ due_at: day(8) })];
  const forOldTeam = [extensionWith({ owner_id: "old team", due_at: day(8) })];
  const withOldTeam = { ownerId: "new team", facts: { ...submitted(day(8)), group_id: "old team" } };
  const table: [string, Given, WorkState][] = [
    ["submitted at the due date", { facts: submitted(due) }, "submitted"],
    ["a millisecond later", { facts: submitted(due + 1) }, "late"],
    ["at the end of an extension", { facts: submitted(day(8)), extensions: forHer }, "submitted"],
    ["a millisecond after it", { facts: submitted(day(8) + 1), extensions: forHer }, "late"],
    ["by a former group with an extension", { ...withOldTeam, extensions: forOldTeam }, "submitted"],
    ["a quiz that was submitted as it closed", { ...exam, facts: submitted(due) }, "submitted"],
    ["a quiz with an open attempt", { ...exam, facts: { ...released, ...draft } }, "draft"],
    ["unfinished, with some points", { facts: { ...draft, partial_hundredths: 300 } }, "graded"],
    ["excused", { cell: cellWith({ excused: true }) }, "excused"],
    ["a zero in the gradebook", { cell: cellWith({ hundredths: 0 }) }, "graded"],
  ];
  for (const [about, given, state] of table)
    assert.partialDeepStrictEqual(standing(given), { state, isDone: true, isMissing: false }, about);
});

test("work is never missing if the student couldn't have done it", () => {
  const away = (from: number, until: number) => ({ absences: [{ from, until }] });
  const inGroupUntil = (until: number) => ({
    ownerId: null,
    formerGroups: [membership("team", day(0), until)],
  });
  const endedAt = (ended_at: number) => ({ ...exam, activity: { ...exam.activity, ended_at } });
  /** Each reason, and the nearest case in which they could have done it. */
  const table: [string, couldNot: Given, could: Given][] = [
    ["it was due before they joined", { since: due + 1 }, { since: due }],
    ["they left before it was due", away(due, day(20)), away(due + 1, day(20))],
    ["they came back after it was due", away(day(2), due + 1), away(day(2), due)],
    ["the course was archived", { stoppedAt: due }, { stoppedAt: due + 1 }],
    ["it's for others", { isAssigned: false }, { isAssigned: true }],
    ["they had no group", inGroupUntil(due), inGroupUntil(due + 1)],
    ["it was ended before it opened", endedAt(opens), endedAt(opens + 1)],
  ];
  for (const [about, couldNot, could] of table) {
    assert.partialDeepStrictEqual(
      standing(couldNot),
      { state: "closed", isMissing: false, missingAfter: null },
      about,
    );
    assert.partialDeepStrictEqual(standing(could), { state: "missing", isMissing: true }, about);
  }
});

test("an extension only changes whether work is missing for students who could use it", () => {
  const until = (owner_id: string, givenAt: number) => ({
    extensions: [extensionWith({ owner_id, due_at: day(9) }, givenAt)],
  });
  /** Each change has its day, and the day on which the work is then due. Null removes the extension. */
  const changed = (owner_id: string, ...changes: [number, number | null][]) => ({
    extensions: changes.flatMap(([on, dueOn], index) => {
      const next = changes[index + 1];
      if (dueOn === null) return [];
      return {
        ...extensionWith({ owner_id, due_at: day(dueOn) }, day(on)),
        ...(next && { until: day(next[0]) }),
      };
    }),
  });
  const old = { owner_id: "old team", due_at: day(9), has_history: false };
  const joined = { ownerId: "new team", inGroupSince: day(8) };
  const moved = { ...joined, formerGroups: [membership("old team", day(0), day(8))] };
  const movedOn = { ownerId: "new team", inGroupSince: day(11) };
  const backFrom = (from: number) => ({
    ...movedOn,
    formerGroups: [...moved.formerGroups, membership("old team", day(from), day(11))],
  });
  const missedExtension = {
    ...movedOn,
    formerGroups: [membership("old team", day(8), day(11))],
    ...until("old team", day(1)),
  };
  const inTrash = (from: number, to: number) => ({
    activity: { trash_periods: [{ from: day(from), until: day(to) }] },
  });
  const away = { absences: [{ from: day(6), until: day(8) }] };
  const table: [string, Given, isMissing: boolean][] = [
    ["her team got it before she left", { ...moved, ...until("old team", day(8)) }, false],
    ["her team got it after she left", { ...moved, ...until("old team", day(8) + 1) }, true],
    [
      "she came back to use it, and was moved again",
      {
        ownerId: "new team",
        inGroupSince: day(8.6),
        formerGroups: [...moved.formerGroups, membership("old team", day(8.4), day(8.6))],
        ...until("old team", day(8.2)),
      },
      false,
    ],
    ["she has no other team since", { ...moved, ownerId: null, ...until("old team", day(8) + 1) }, true],
    [
      "her team's, without its history, was removed before she left",
      { ...moved, ownerId: null, extensions: [{ ...extensionWith(old), until: day(1) }] },
      true,
    ],
    ["she was back for a while after it", { ...backFrom(9.5), ...until("old team", day(8.5)) }, true],
    [
      "she left in time, and was back after it was removed",
      { ...backFrom(9), ...changed("old team", [1, 20], [8.5, null]) },
      false,
    ],
    ["she was moved after it ended in the trash", { ...missedExtension, ...inTrash(8, 10) }, false],
    [
      "she was moved after it, to a deadline that ended in the trash",
      { ...missedExtension, ...inTrash(6, 8) },
      true,
    ],
    ["she was moved after it, to a deadline when she was away", { ...missedExtension, ...away }, true],
    ["she was moved after it, to a deadline before she joined", { ...missedExtension, since: day(8) }, true],
    [
      "she got it too late, after a deadline in the trash",
      { ...inTrash(6, 8), ...until("ada", day(10)) },
      false,
    ],
    [
      "one that she missed was mistyped and corrected",
      { ...joined, ...changed("new team", [1, 9], [10, 7.5], [11, 9]) },
      true,
    ],
    ["one that she missed was made longer", { ...moved, ...changed("old team", [1, 7.5], [8.5, 9]) }, true],
    ["it was removed after she left", { ...moved, ...changed("old team", [1, 9], [8.5, null]) }, false],
    ["and given again", { ...moved, ...changed("old team", [1, 9], [8.5, null], [8.6, 9]) }, false],
    ["it was shortened after she left", { ...moved, ...changed("old team", [1, 9], [8.5, 7.5]) }, false],
    ["it was removed before she left", { ...moved, ...changed("old team", [1, 9], [7.5, null]) }, true],
    [
      "she joined after one that was made longer too late",
      { ...joined, ...changed("new team", [1, 7.5], [10, 9]) },
      false,
    ],
    [
      "she joined during one that was made longer too late",
      { ...joined, ...changed("new team", [1, 8.5], [10, 9]) },
      true,
    ],
    [
      "one that was over was made longer in time",
      { ...joined, ...changed("new team", [8.2, 7.5], [8.4, 9]) },
      true,
    ],
    [
      "it was shortened to before she joined",
      { ...joined, ...changed("new team", [1, 9], [8.5, 7.5]) },
      false,
    ],
    ["she joined a team that got it in time", { ...joined, ...until("new team", day(9)) }, true],
    ["she joined a team that got it afterward", { ...joined, ...until("new team", day(9) + 1) }, false],
    [
      "she has left that team again",
      {
        ownerId: null,
        formerGroups: [membership("new team", day(8), day(11))],
        ...until("new team", day(10)),
      },
      false,
    ],
    ["she joined the course late, and got it in time", { since: day(8), ...until("ada", day(9)) }, true],
    ["she joined late, and got it afterward", { since: day(8), ...until("ada", day(9) + 1) }, false],
    ["she was away, and got it afterward", { ...away, ...until("ada", day(9) + 1) }, false],
    ["she missed it, and got it afterward", until("ada", day(9) + 1), true],
    [
      "she missed it with one team, and joined another after its extension",
      { ...moved, inGroupSince: day(10), ...until("new team", day(1)) },
      true,
    ],
  ];
  assert.deepEqual(
    table.flatMap(([about, given, isMissing]) => (standing(given).isMissing === isMissing ? [] : about)),
    [],
  );
});

test("a student with nothing to review has only missed the reviews if they missed the assignment", () => {
  const activity = { opens_at: null, due_at: null, closes_at: null, due_after_ms: 3 * dayMs };
  const table: [string, assignment: Given, givenUntil: number | null, states: string][] = [
    ["missed the assignment", {}, null, "upcoming missing missing"],
    ["submitted it", { facts: submitted(due) }, null, "upcoming closed closed"],
    ["was excused from it", { cell: cellWith({ excused: true }) }, null, "upcoming closed closed"],
    ["joined after it", { since: due + 1 }, null, "upcoming closed closed"],
    ["got reviews two days later", { facts: submitted(closes) }, day(12), "to_do to_do missing"],
  ];
  for (const [about, assignment, own_due_at, states] of table) {
    const stateAt = (now: number) =>
      standing({ activity, facts: { own_due_at }, parent: standing(assignment, now) }, now).state;
    assert.equal([day(10), day(10) + 1, day(12) + 1].map(stateAt).join(" "), states, about);
  }
});

test("each reader only gets the grade that they may see", () => {
  const readers = ["own", "staff", "staff_as_student"] as const;
  const cell = cellWith({ hundredths: 950 });
  const table: [string, Given, (number | null)[]][] = [
    ["not released", { facts: graded }, [null, 800, null]],
    ["released", { facts: released }, [800, 800, 800]],
    ["shown to the class in a millisecond", { facts: released, shownFrom: day(30) + 1 }, [null, 800, null]],
    ["shown to the class from now", { facts: released, shownFrom: day(30) }, [800, 800, 800]],
    ["in a hidden column", { facts: released, activity: { posted: false } }, [null, 800, null]],
    ["overridden in the gradebook", { facts: released, cell }, [950, 950, 950]],
    [
      "overridden in a hidden column",
      { facts: released, cell, activity: { posted: false } },
      [null, 950, null],
    ],
    ["while names are hidden", { facts: released, activity: { hides_names: true } }, [800, null, null]],
  ];
  for (const [about, given, grades] of table)
    assert.deepEqual(
      readers.map((reader) => standing(given, day(30), reader).hundredths),
      grades,
      about,
    );
});

test("a student can't tell that there is a grade before it's released", () => {
  const waiting = standing({ facts: submitted(day(2)) });
  assert.deepEqual(standing({ facts: graded }), waiting);
  assert.deepEqual(standing({ facts: released, shownFrom: Infinity }), waiting);
});

test("while names are hidden, all students look the same to staff, and counts ignore the gradebook", () => {
  const activity = { hides_names: true };
  for (const reader of ["staff", "staff_as_student"] as const)
    for (const facts of [draft, submitted(due + 1), graded, released]) {
      const seen = standing({ activity, facts }, day(8), reader);
      assert.deepEqual(seen, standing({ activity }, day(8), reader));
      assert.partialDeepStrictEqual(seen, { isConcealed: true, isMissing: false });
    }
  const counted = (given: Given) => standing({ activity, ...given }, day(8), "counter").state;
  assert.equal(counted({ facts: submitted(due + 1) }), "late");
  assert.equal(counted({ cell: cellWith({ excused: true }) }), "missing");
});

test("a locked grade counts once it's released, and until the work is graded again", () => {
  const lock = {
    reason: "deduction",
    ...{ hundredths: 400, latePercent: 50, lateDays: 0, isMissing: false },
    ...{ gradedAt: graded.graded_at, givenHundredths: graded.hundredths },
  } as const;
  const cell = cellWith({ lock });
  assert.partialDeepStrictEqual(standing({ cell, facts: graded }), {
    state: "submitted",
    hundredths: null,
    lock: null,
  });
  assert.partialDeepStrictEqual(standing({ cell, facts: graded }, day(30), "staff"), {
    hundredths: 400,
    isReleased: false,
  });
  assert.partialDeepStrictEqual(standing({ cell, facts: released }), { hundredths: 400, isOverride: false });
  assert.equal(standing({ cell, facts: { ...released, graded_at: day(5) } }).hundredths, 800);
  assert.equal(standing({ cell: cellWith({ lock, hundredths: 900 }), facts: released }).hundredths, 900);
});
