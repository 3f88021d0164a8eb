/** The retention rules for the log of disclosures, and for courses, whose slice can't use this one. */
import { gather } from "#kernel/contributions/point.ts";
import { coursesArchivedBefore, trashExpiredCourse } from "#slices/courses/api.ts";
import { schoolDay } from "#slices/identity/api.ts";
import type { ConsentTables } from "../tables.ts";
import { retentionRuleFor } from "./rule.ts";

const rule = retentionRuleFor<ConsentTables>();

/** Expired courses go to the trash. After the usual time there, they are deleted with their submissions and grades. */
export const archivedCourseRetention = rule({
  kind: "archived_courses",
  daysMin: 180,
  daysMax: null,
  atOnce: 1,
  expired: coursesArchivedBefore,
  async drop(step, courseIds) {
    for (const courseId of courseIds) await trashExpiredCourse(step, courseId);
  },
});

/** FERPA wants these kept as long as the records that they're about (34 CFR 99.32(a)(2)), so there's no limit by default. */
export const disclosureRetention = rule({
  kind: "disclosures",
  daysMin: 365,
  daysMax: null,
  atOnce: 100,
  async expired(db, before, limit) {
    const day = await schoolDay(db, before);
    const rows = await gather(["disclosures", "private_disclosures"] as const, async (table) => {
      const old = db.selectFrom(table).select(["person_id", "id"]).where("last_day", "<", day);
      return (await old.limit(limit).execute()).map((row) => ({ table, ...row }));
    });
    return rows.slice(0, limit);
  },
  async drop({ tx }, rows) {
    for (const { table, person_id, id } of rows)
      await tx.deleteFrom(table).where("person_id", "=", person_id).where("id", "=", id).execute();
  },
});
