/** When a student may request a regrade, for every kind of work. */
import { exactTime, hasCome, hasPassed, type Time } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { RegradeRequestRow } from "../tables.ts";

export type MayRequestRegrade =
  | { readonly may: true; readonly until: number }
  | { readonly may: false; readonly why: "not_released" | "not_offered" | "over" | "open" | "answered" };

/** When the student got the grade that counts: the work's own or one from the gradebook, whichever they saw later. Null for neither. */
export const shownSince = (releasedAt: number | null, overriddenAt: number | null) =>
  overriddenAt === null ? releasedAt : Math.max(releasedAt ?? 0, overriddenAt);

/** Whether the student may request a regrade now: once per release, within the days after it, unless someone reopened it. */
export function mayRequestRegrade({
  releasedAt,
  regradeRequestDays,
  earlier,
  now,
}: {
  readonly releasedAt: number | null;
  readonly regradeRequestDays: number | null;
  /** The latest regrade request for this grade. */
  readonly earlier: Pick<RegradeRequestRow, "released_at" | "state" | "reopened"> | null;
  readonly now: Time;
}): MayRequestRegrade {
  if (releasedAt === null) return { may: false, why: "not_released" };
  const until = releasedAt + (regradeRequestDays ?? 0) * dayMs;
  if (earlier?.state === "open") return { may: false, why: "open" };
  const isSameRelease = earlier !== null && earlier.released_at >= releasedAt;
  if (isSameRelease && earlier.reopened)
    return { may: true, until: hasCome(until, now) ? exactTime(now) : until };
  if (regradeRequestDays === null) return { may: false, why: "not_offered" };
  if (isSameRelease) return { may: false, why: "answered" };
  return hasPassed(until, now) ? { may: false, why: "over" } : { may: true, until };
}

const sentences = {
  not_released: "There is no released grade to request a regrade for.",
  not_offered: "You can't request a regrade for this. Ask your instructor.",
  over: "The time for regrade requests is over.",
  open: "You've already requested a regrade. Wait for the answer.",
  answered: "Your regrade request was answered. An instructor can reopen it.",
} as const;

/** The refusal that explains why not. */
export function regradeRequestRefused(why: keyof typeof sentences): Refusal {
  return new Refusal(`regrade_request_${why}`, sentences[why], { kind: "failed_precondition" });
}

/** Reasons to refuse a new request. */
export const openRequestRefusals = {
  regrade_request_not_released: "failed_precondition",
  regrade_request_not_offered: "failed_precondition",
  regrade_request_over: "failed_precondition",
  regrade_request_open: "failed_precondition",
  regrade_request_answered: "failed_precondition",
} as const;
