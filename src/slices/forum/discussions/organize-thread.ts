import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { isStaffOfThread } from "../policy.ts";
import { categoryIdField, pinsMax, ThreadDetail, threadIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { threadDetailOf } from "../thread-detail.ts";
import type { Db } from "../threads.ts";
import { requireAllowed } from "./settings.ts";

/** Pins a thread or moves it to another category. What the input leaves out stays as it is. */
export const organizeThread = operation({
  name: "forum.organizeThread",
  summary: "Pins or unpins a thread, or moves it to another category.",
  kind: "command",
  input: z.strictObject({
    threadId: threadIdField,
    pinned: z.boolean().optional(),
    categoryId: categoryIdField.nullable().optional(),
  }),
  output: ThreadDetail,
  policy: isStaffOfThread,
  refusals: { too_many_pins: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    const { pinned = row.pinned_at !== null, categoryId = row.category_id } = input;
    await requireAllowed(tx, row.course_id, input);
    if (pinned && row.pinned_at === null) await requireRoomForPin(tx, row.course_id);
    const changes = { pinned_at: pinned ? (row.pinned_at ?? now) : null, category_id: categoryId };
    await tx.updateTable("threads").set(changes).where("id", "=", row.id).execute();
    return threadDetailOf(tx, { ...row, ...changes }, actor, now);
  },
});

async function requireRoomForPin(db: Db, courseId: string): Promise<void> {
  const pins = await db
    .selectFrom("threads")
    .select("id")
    .where("course_id", "=", courseId)
    .where("pinned_at", "is not", null)
    .execute();
  if (pins.length >= pinsMax)
    throw new Refusal("too_many_pins", `You can pin up to ${pinsMax} threads. Unpin one first.`);
}
