/** The life of a regrade request, for every kind of work: when it can be opened, and how it's answered. */
import { exactTime, hasCome, hasPassed, type Time } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import type { Database } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { nextVersion } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { fromHundredths } from "../points.ts";
import type { RegradeRequestColumns } from "./columns.ts";
import type { RegradeThread } from "./schema.ts";

export type MayRequestRegrade =
  | { readonly may: true; readonly until: number }
  | { readonly may: false; readonly why: "not_released" | "not_offered" | "over" | "open" | "answered" };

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
  readonly earlier: Pick<RegradeRequestColumns, "released_at" | "state" | "reopened"> | null;
  readonly now: Time;
}): MayRequestRegrade {
  if (releasedAt === null) return { may: false, why: "not_released" };
  const until = releasedAt + (regradeRequestDays ?? 0) * dayMs;
  if (earlier?.state === "open") return { may: false, why: "open" };
  const isSameRelease = earlier !== null && earlier.released_at === releasedAt;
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

/** The columns of a request that a student opens now. */
export function openedRequest(
  about: Pick<RegradeRequestColumns, "released_at" | "points_hundredths" | "reason">,
  { studentId, now }: { readonly studentId: string; readonly now: number },
): RegradeRequestColumns {
  return {
    ...about,
    state: "open",
    outcome: null,
    answer: "",
    opened_at: now,
    answered_by: null,
    answered_at: null,
    reopened: false,
    version: 1,
    updated_by: studentId,
    updated_at: now,
  };
}

/** What an answer changes. Refuses a second one. */
export function answeredRequest(
  row: RegradeRequestColumns,
  { outcome, answer }: { readonly outcome: "changed" | "unchanged"; readonly answer: string },
  { by, now }: { readonly by: string; readonly now: number },
) {
  if (row.state === "answered")
    throw new Refusal("regrade_request_answered", "This regrade request was already answered.");
  const answered = { state: "answered", outcome, answer, answered_by: by, answered_at: now } as const;
  return { ...answered, ...nextVersion(row, by, now) };
}

/** Refuses to allow another request while this one is open. */
export function requireAnswered({ state }: RegradeRequestColumns): void {
  if (state === "open")
    throw new Refusal(
      "regrade_request_open",
      "This regrade request hasn't been answered yet. Answer it instead.",
    );
}

/** For a grade that accepts a request, but has the same points. */
export function samePoints(): Refusal {
  return new Refusal(
    "grade_unchanged",
    "The points are the same as before. Change them, or decline the request.",
  );
}

/** Loads who answered these requests, and returns each one for the API. */
export async function threadReader(
  database: Database,
  rows: readonly RegradeRequestColumns[],
): Promise<(row: RegradeRequestColumns & { readonly id: string }) => RegradeThread> {
  const people = await peopleByIds(
    database,
    rows.flatMap((row) => row.answered_by ?? []),
  );
  return (row) => ({
    regradeRequestId: row.id,
    state: row.state,
    points: fromHundredths(row.points_hundredths),
    reason: row.reason,
    openedAt: row.opened_at,
    outcome: row.outcome,
    answer: row.answer,
    answeredBy:
      row.answered_by === null
        ? null
        : { personId: row.answered_by, name: people.get(row.answered_by)?.name ?? "" },
    answeredAt: row.answered_at,
    isReopened: row.reopened,
    version: row.version,
  });
}
