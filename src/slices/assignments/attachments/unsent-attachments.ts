/** Files for an assignment that doesn't exist yet, so that one command can create and publish it with them. */
import type { Kysely } from "kysely";
import { dayMs, hourMs } from "#base/time-units.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";
import { attachmentVersions } from "./attachments.ts";

type Db = Kysely<AssignmentsTables>;

/** Their `assignment_id`. */
export const unsent = "";
const droppedAtOnce = 50;

const selectUnsent = (db: Db) =>
  db
    .selectFrom("assignment_attachments")
    .innerJoin("assignment_attachment_versions", "attachment_id", "id")
    .select("id")
    .where("assignment_id", "=", unsent);

/** Gives a new assignment these unsent files of its author. */
export async function sendAttachments(tx: Db, row: AssignmentsTable, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const usable = await selectUnsent(tx)
    .where("id", "in", ids)
    .where("course_id", "=", row.course_id)
    .where("added_by", "=", row.created_by)
    .execute();
  if (usable.length < new Set(ids).size)
    throw invalidField(
      "attachmentIds",
      "Some files have expired or were already used. Remove them and add them again.",
    );
  await tx
    .updateTable("assignment_attachments")
    .set({ assignment_id: row.id })
    .where("id", "in", ids)
    .execute();
}

export const dropUnsentAttachments = scheduleFor<AssignmentsTables>()({
  name: "assignments.dropUnsentAttachments",
  everyMs: hourMs,
  async run({ read, write, now }) {
    const expired = (db: Db) =>
      selectUnsent(db)
        .where("added_at", "<", now - dayMs)
        .limit(droppedAtOnce)
        .execute();
    if ((await read(expired)).length === 0) return false;
    await write(async (step) => {
      // Looks again, because one of them may have been sent in the meantime.
      for (const { id } of await expired(step.tx)) {
        await attachmentVersions.drop(step, { attachment_id: id });
        await step.tx.deleteFrom("assignment_attachments").where("id", "=", id).execute();
      }
    });
    return true;
  },
});
