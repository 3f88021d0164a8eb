/** Late deductions, and when a new day of lateness begins. Readable cases: `testdata/lateness.txt`. */
import { join } from "node:path";
import { test } from "node:test";
import { type Command, runTranscript } from "#base/data-driven.ts";
import { afterDeduction, deductionForDays, type LatePolicy } from "#shared/grade-totals/work-grade.ts";
import { startedDaysLate } from "./lateness.ts";

test("what lateness costs", () => {
  runTranscript(join(import.meta.dirname, "testdata/lateness.txt"), (command) => {
    const timeZone = command.optional("zone") ?? "Europe/Berlin";
    const due = command.optional("due");
    const lateness = {
      timeZone,
      dueAt: due === null ? null : instantOf(due, timeZone),
      receivedAt: instantOf(command.arg("at"), timeZone),
    };
    if (command.verb === "days") return String(startedDaysLate(lateness));
    const raw = Math.round(100 * Number(command.arg("points")));
    const policy = policyOf(command);
    const deduction = deductionForDays(policy, startedDaysLate(lateness));
    const counted = afterDeduction(raw, deduction);
    return `-${deduction.latePercent} %: ${counted / 100} points`;
  });
});

function policyOf(command: Command): LatePolicy {
  return {
    kind: command.verb as LatePolicy["kind"],
    percent: Number(command.optional("percent") ?? 0),
    floorPercent: Number(command.optional("floor") ?? 0),
  };
}

/** `2026-10-24T23:59` in the course's time zone, or an instant with an offset. */
function instantOf(text: string, timeZone: string): number {
  return /[Z+]/.test(text)
    ? Temporal.Instant.from(text).epochMilliseconds
    : Temporal.PlainDateTime.from(text).toZonedDateTime(timeZone).epochMilliseconds;
}
