import { restUntilDue } from "#kernel/declare/slice-schedule.ts";
import { materialUpdated } from "../events.ts";
import { datesOf } from "../material/materials.ts";
import { schedule } from "../tables.ts";
import { publicationOf, sayPublication } from "./publication.ts";

const atOnceMax = 100;

/**
 * Publishes and announces materials whose date has come. This is only for the event log, because reads check the dates
 * themselves.
 */
export const releaseDue = schedule({
  name: "materials.releaseDue",
  everyMs: 10_000,
  async run({ now, read, write }) {
    const isDue = await read((db) =>
      db.selectFrom("materials").select("id").where("release_due_at", "<=", now).limit(1).executeTakeFirst(),
    );
    if (isDue === undefined) return restUntilDue(read, "materials", "release_due_at");
    return write(async ({ tx, emit, now: moment }) => {
      const rows = await tx
        .selectFrom("materials")
        .selectAll()
        .where("release_due_at", "<=", moment)
        .orderBy("release_due_at")
        .orderBy("id")
        .limit(atOnceMax)
        .execute();
      for (const row of rows) {
        if (row.removed_at !== null) {
          await tx.updateTable("materials").set({ release_due_at: null }).where("id", "=", row.id).execute();
          continue;
        }
        const publication = publicationOf(row, datesOf(row), moment);
        await tx.updateTable("materials").set(publication.changes).where("id", "=", row.id).execute();
        if (publication.isPublishedNow)
          emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
        sayPublication(emit, row, publication);
      }
      return rows.length === atOnceMax;
    });
  },
});
