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
  const away = (from: number, until: number) => ({ chance: { absences: [{ from, until }] } });
  const endedAt = (ended_at: number) => ({ ...exam, activity: { ...exam.activity, ended_at } });
  /** Each reason, and the nearest case in which they could have done it. */
  const table: [string, couldNot: Given, could: Given][] = [
    [
      "it was due before they joined",
      { chance: { enrolledSince: due + 1 } },
      { chance: { enrolledSince: due } },
    ],
    ["they left before it was due", away(due, day(20)), away(due + 1, day(20))],
    ["they came back after it was due", away(day(2), due + 1), away(day(2), due)],
    ["the course was archived", { stoppedAt: due }, { stoppedAt: due + 1 }],
    ["it's for others", { isAssigned: false }, { isAssigned: true }],
    ["they got it, or a group, afterward", { chance: { since: due + 1 } }, { chance: { since: due } }],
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

test("catching up on work that was due before a student could do it isn't late", () => {
  const late = {
    activity: { late_policy: "fixed", late_percent: 50 },
    facts: { ...released, submitted_at: day(8.5) },
  } as const;
  const table: [string, NonNullable<Given["chance"]>, isLate: boolean, hundredths: number][] = [
    ["she was there", {}, true, 400],
    ["she joined afterward", { enrolledSince: day(8) }, false, 800],
    ["she was away", { absences: [{ from: day(6), until: day(8) }] }, false, 800],
    ["it was added with a past due date", { enrolledSince: day(8), createdAt: day(8.2) }, true, 400],
  ];
  for (const [about, chance, isLate, hundredths] of table)
    assert.partialDeepStrictEqual(standing({ ...late, chance }), { isLate, hundredths }, about);
});

test("a student with nothing to review has only missed the reviews if they missed the assignment", () => {
  const activity = { opens_at: null, due_at: null, closes_at: null, due_after_ms: 3 * dayMs };
  const table: [string, assignment: Given, givenUntil: number | null, states: string][] = [
    ["missed the assignment", {}, null, "upcoming missing missing"],
    ["submitted it", { facts: submitted(due) }, null, "upcoming closed closed"],
    ["was excused from it", { cell: cellWith({ excused: true }) }, null, "upcoming closed closed"],
    ["joined after it", { chance: { enrolledSince: due + 1 } }, null, "upcoming closed closed"],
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
