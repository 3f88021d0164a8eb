/**
 * Gives graders who work at the same time different work. A claim only decides what a grader is offered next: anyone can
 * still open the work, and its version keeps graders from overwriting each other.
 */

import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { GradingTables } from "./tables.ts";

/** How much work a grader gets at once, and how long they hold it up if they walk away. */
const portions = {
  /** An essay takes a while to read. */
  one: { count: 1, lastsMs: 30 * minuteMs },
  /** Scanned answers are graded quickly, so the next two are preloaded while one is on the screen. */
  several: { count: 3, lastsMs: 5 * minuteMs },
} as const;

/** A submission or an answer that the grader may see. */
interface Candidate {
  readonly id: string;
  /** Null for a paper that isn't matched yet. */
  readonly studentId: string | null;
  readonly needsGrade: boolean;
}

interface ClaimRequest {
  readonly courseId: string;
  readonly graderId: string;
  /** In the order in which the grader already sees them, so that a claim reveals nothing while names are hidden. */
  readonly candidates: readonly Candidate[];
  /** The candidate to begin with. Those before it come last. */
  readonly fromId: string | undefined;
  readonly portion: keyof typeof portions;
}

/** The output of an operation that claims one submission or answer. */
export const GraderClaim = z
  .object({
    claimedId: z
      .string()
      .nullable()
      .meta({ description: "What to grade next. Null if nothing is left for you." }),
    withOthers: z.int().meta({ description: "How many of the ungraded ones other graders have open." }),
  })
  .meta({ id: "GraderClaim" });

/** Claims the next ungraded work that no one else has open, and gives up the grader's other claims in the course. */
export async function claimWork(
  { tx, now }: { readonly tx: Database; readonly now: number },
  { courseId, graderId, candidates, fromId, portion }: ClaimRequest,
): Promise<{ readonly ids: string[]; readonly withOthers: number }> {
  const db = tablesOf<GradingTables>(tx);
  await db
    .deleteFrom("grader_claims")
    .where("course_id", "=", courseId)
    .where((claim) => claim.or([claim("grader_id", "=", graderId), claim("ends_at", "<=", now)]))
    .execute();
  const others = await db
    .selectFrom("grader_claims")
    .select("claimed_id")
    .where("course_id", "=", courseId)
    .execute();
  const taken = new Set(others.map((claim) => claim.claimed_id));

  const start = Math.max(
    0,
    candidates.findIndex(({ id }) => id === fromId),
  );
  const waiting = [...candidates.slice(start), ...candidates.slice(0, start)].filter(
    ({ needsGrade, studentId }) => needsGrade && studentId !== graderId,
  );
  const free = waiting.filter(({ id }) => !taken.has(id));
  const { count, lastsMs } = portions[portion];
  const ids = free.slice(0, count).map(({ id }) => id);
  const claim = { course_id: courseId, grader_id: graderId, ends_at: now + lastsMs };
  if (ids.length > 0)
    await db
      .insertInto("grader_claims")
      .values(ids.map((claimed_id) => ({ ...claim, claimed_id })))
      .execute();
  return { ids, withOthers: waiting.length - free.length };
}
