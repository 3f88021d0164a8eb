/**
 * The end of the update from 0.4: its calculation runs one last time, and each grade that differs today is kept. The migration has
 * already kept every deduction that 0.4 had stored, so most of the work here is to forget those that are the same. Delete this file
 * with the release after 0.5, and the columns that only it reads.
 */

import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { restUntilChange, scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { everEnrolledIds } from "#slices/courses/api.ts";
import { allActivitiesIn, setActivity } from "../activity/rows.ts";
import { loadStandings } from "../standing/load-standings.ts";
import type { ActivitiesTables } from "../tables.ts";
import { findOldGrades } from "./old-calculation.ts";

const studentsPerStep = 20;

/** Compares the grades of the next few students of one course. */
export const keepOldGrades = scheduleFor<ActivitiesTables>()({
  name: "activities.keepOldGrades",
  everyMs: 5_000,
  async run({ read, write, now, services: { slices } }) {
    const next = (database: Database) =>
      tablesOf<ActivitiesTables>(database)
        .selectFrom("activities")
        .select(["course_id", "update_cursor"])
        .where("update_cursor", ">=", "")
        // A course waits for its new facts, because `recordFacts` recognizes the old ones by this cursor.
        .where("course_id", "not in", ({ selectFrom }) =>
          selectFrom("activities")
            .select("course_id")
            .where("facts_cursor", ">=", "")
            .where("update_cursor", ">=", ""),
        )
        .limit(1)
        .executeTakeFirst();
    if ((await read(next)) === undefined) return restUntilChange;
    await write(async ({ tx }) => {
      const { course_id: courseId, update_cursor: after } = (await next(tx)) ?? {};
      if (courseId === undefined) return;
      const all = await allActivitiesIn(tx, [courseId]);
      const left = [...(await everEnrolledIds(tx, courseId))].filter((id) => id > (after ?? "")).sort();
      const studentIds = left.slice(0, studentsPerStep);
      const ids = all.flatMap((row) => (row.update_cursor === null ? [] : row.id));
      const found = await findOldGrades(
        { database: tx, slices, now },
        { courseId, studentIds },
        loadStandings,
      );
      if (studentIds.length > 0)
        await tx
          .deleteFrom("kept_grades")
          .where("activity_id", "in", ids)
          .where("student_id", "in", studentIds)
          .execute();
      for (const row of found) await tx.insertInto("kept_grades").values(row).execute();
      const update_cursor = left.length > studentsPerStep ? (studentIds.at(-1) ?? null) : null;
      for (const id of ids) {
        const kept = tx.selectFrom("kept_grades").select("student_id").where("activity_id", "=", id).limit(1);
        const has_kept_grades = update_cursor !== null || (await kept.execute()).length > 0;
        await setActivity(tx, id, { update_cursor, has_kept_grades });
      }
    });
    return true;
  },
});
