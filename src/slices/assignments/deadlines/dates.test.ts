/** When an assignment is open, for everyone and for one student. Readable cases: `testdata/dates.txt`. */

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { type Command, runTranscript } from "#base/data-driven.ts";
import { decideDates } from "#slices/courses/api.ts";
import { type AssignmentDates, dateProblems, windowAt } from "./dates.ts";

/** A student's dates with an extension. */
function effectiveDates(
  dates: AssignmentDates,
  own: Pick<AssignmentDates, "dueAt" | "untilAt"> & { readonly extraAttempts: number },
): AssignmentDates {
  const { opensAt, dueAt, closesAt } = decideDates(
    { opensAt: dates.availableFrom, dueAt: dates.dueAt, closesAt: dates.untilAt },
    [],
    { dueAt: own.dueAt, closesAt: own.untilAt },
  );
  return {
    availableFrom: opensAt,
    dueAt,
    untilAt: closesAt,
    attemptsMax: dates.attemptsMax && dates.attemptsMax + own.extraAttempts,
  };
}

test("when an assignment is open, due and closed", () => {
  let dates: AssignmentDates = { availableFrom: null, dueAt: null, untilAt: null, attemptsMax: null };
  runTranscript(join(import.meta.dirname, "../testdata/dates.txt"), (command) => {
    switch (command.verb) {
      case "assignment":
        dates = {
          availableFrom: at(command, "from"),
          dueAt: at(command, "due"),
          untilAt: at(command, "until"),
          attemptsMax: at(command, "attempts"),
        };
        return problemsIn(dates) || "consistent";
      case "at":
        return windowAt(dates, Number(command.arg("time")));
      case "extension": {
        const mine = effectiveDates(dates, {
          dueAt: at(command, "due"),
          untilAt: at(command, "until"),
          extraAttempts: at(command, "attempts") ?? 0,
        });
        return `due ${mine.dueAt}, until ${mine.untilAt}, attempts ${mine.attemptsMax}`;
      }
      default:
        throw new Error(`there is no step ${command.verb}`);
    }
  });
});

/** The best outcome for a student comes first. */
const windows = ["open", "late", "upcoming", "closed"] as const;

test("an extension never leaves anyone worse off than everybody's dates, whatever they are moved to", () => {
  const instants = [null, 1, 2, 3, 4];
  let compared = 0;
  for (const availableFrom of instants)
    for (const dueAt of instants)
      for (const untilAt of instants)
        for (const attemptsMax of [null, 1, 2]) {
          const dates = { availableFrom, dueAt, untilAt, attemptsMax };
          if (dateProblems(dates).length > 0) continue;
          for (const ownDueAt of instants)
            for (const ownUntilAt of instants)
              for (const extraAttempts of [0, 1]) {
                const extension = { dueAt: ownDueAt, untilAt: ownUntilAt, extraAttempts };
                const mine = effectiveDates(dates, extension);
                const example = `${JSON.stringify({ dates, extension })} gives ${JSON.stringify(mine)}`;
                assert.deepEqual(dateProblems(mine), [], example);
                assert((mine.attemptsMax ?? 99) >= (attemptsMax ?? 99), example);
                for (let now = 0; now <= 5; now++)
                  assert(rankAt(mine, now) <= rankAt(dates, now), `at ${now}, ${example}`);
                compared++;
              }
        }
  assert(compared > 5_000, `${compared} pairs of dates and extensions`);
});

function rankAt(dates: AssignmentDates, now: number): number {
  return windows.indexOf(windowAt(dates, now));
}

function problemsIn(dates: AssignmentDates): string {
  return dateProblems(dates)
    .map(({ field, message }) => `${field}: ${message}`)
    .join("\n");
}

function at(command: Command, name: string): number | null {
  const value = command.optional(name);
  return value === null ? null : Number(value);
}
