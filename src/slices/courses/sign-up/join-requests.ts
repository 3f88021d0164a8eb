/** Who is waiting, and when they are forgotten. */
import type { Kysely } from "kysely";
import { hourMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { CoursesTables } from "../tables.ts";

const forgottenAtOnceMax = 256;

/** The requests of a course that haven't expired. */
export function waitingIn(db: Kysely<CoursesTables>, courseId: string, now: number) {
  return db.selectFrom("join_requests").where("course_id", "=", courseId).where("expires_at", ">", now);
}

/** Gives back the uses that deleted requests took from their links. Otherwise, strangers could use a link up. */
export async function returnLinkUses(
  tx: Kysely<CoursesTables>,
  deleted: readonly { readonly link_id: string | null }[],
): Promise<void> {
  for (const [linkId, requests] of Map.groupBy(deleted, (row) => row.link_id))
    if (linkId !== null)
      await tx
        .updateTable("course_links")
        .set((each) => ({ uses: each("uses", "-", requests.length) }))
        .where("id", "=", linkId)
        .execute();
}

/** Deletes expired requests, with their names and passwords. */
export const forgetJoinRequests = scheduleFor<CoursesTables>()({
  name: "courses.forgetJoinRequests",
  everyMs: hourMs,
  run: ({ write }) =>
    write(async ({ tx, now }) => {
      const expired = tx.selectFrom("join_requests").select("id").where("expires_at", "<=", now);
      const deleted = await tx
        .deleteFrom("join_requests")
        .where("id", "in", expired.limit(forgottenAtOnceMax))
        .returning("link_id")
        .execute();
      await returnLinkUses(tx, deleted);
      return deleted.length === forgottenAtOnceMax;
    }),
});
