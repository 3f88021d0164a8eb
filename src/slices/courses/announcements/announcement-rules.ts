/** Rules for all announcements, new and edited. */
import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CoursesTables } from "../tables.ts";
import { pinnedMax, scheduledMsMax } from "./announcement-schema.ts";

/** Refuses a time that has passed, or is so far ahead that it must be a typo. */
export function requireScheduled(publishAt: number, now: number): void {
  if (publishAt <= now)
    throw invalidField(
      "publishAt",
      "This time has passed. Choose a later one, or post the announcement now.",
    );
  if (publishAt > now + scheduledMsMax)
    throw invalidField("publishAt", "Choose a time within the next two years.");
}

/** Refuses another pinned announcement if there are too many. */
export async function requirePinnable(tx: Kysely<CoursesTables>, courseId: string): Promise<void> {
  const { pinned } = await tx
    .selectFrom("announcements")
    .select((each) => each.fn.countAll<number>().as("pinned"))
    .where("course_id", "=", courseId)
    .where("pinned", "=", true)
    .where("removed_at", "is", null)
    .executeTakeFirstOrThrow();
  if (Number(pinned) >= pinnedMax)
    throw new Refusal(
      "too_many_pinned",
      `A course can have at most ${pinnedMax} pinned announcements. Unpin one first.`,
    );
}
