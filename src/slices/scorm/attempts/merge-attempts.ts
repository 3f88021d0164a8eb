/** Merges two accounts of one person in packages. As with two tries, the better result is kept. */
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ScormTables } from "../tables.ts";
import { bestOf, storedProgress } from "./progress.ts";

const attemptsAtOnce = 100;

/** Combines the next parts that both accounts have opened. Returns whether there may be more. */
export async function mergeAttempts(
  { tx }: Step<ScormTables>,
  { from, into }: AccountMerge,
): Promise<boolean> {
  const pairs = await tx
    .selectFrom("scorm_attempts as other")
    .innerJoin("scorm_attempts as kept", (join) =>
      join
        .onRef("kept.course_id", "=", "other.course_id")
        .onRef("kept.package_id", "=", "other.package_id")
        .onRef("kept.part", "=", "other.part"),
    )
    .select(["kept.course_id", "kept.id", "kept.status", "kept.score", "kept.finished_at"])
    .select(["other.id as otherId", "other.status as otherStatus", "other.score as otherScore"])
    .select("other.finished_at as otherFinishedAt")
    .where("other.student_id", "=", from)
    .where("kept.student_id", "=", into)
    .limit(attemptsAtOnce)
    .execute();
  for (const { otherId, otherStatus, otherScore, otherFinishedAt, ...kept } of pairs) {
    const best = bestOf(storedProgress(kept), { status: otherStatus, score: otherScore });
    await tx
      .updateTable("scorm_attempts")
      .set({ ...best, finished_at: kept.finished_at ?? otherFinishedAt })
      .where("course_id", "=", kept.course_id)
      .where("id", "=", kept.id)
      .execute();
    await tx
      .deleteFrom("scorm_attempts")
      .where("course_id", "=", kept.course_id)
      .where("id", "=", otherId)
      .execute();
  }
  return pairs.length > 0;
}
