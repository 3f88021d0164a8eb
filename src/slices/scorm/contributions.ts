/** Packages as a kind of activity, and in explanations of access. */

import { lastActive } from "#contributions/last-active.ts";
import { tablesOf } from "#engines/store/port.ts";
import { actsOn } from "#kernel/declare/things.ts";
import { activityKind } from "#slices/activities/api.ts";
import { packageFacts } from "./attempts/results.ts";
import { getScormPackage } from "./package/get-scorm-package.ts";
import { updateScormPackage } from "./package/update-scorm-package.ts";
import { packageSubject as about } from "./subjects.ts";
import type { ScormTables } from "./tables.ts";

export const packageActs = actsOn({
  kind: about.kind,
  acts: [
    { act: "see", operation: getScormPackage, input: ({ id }) => ({ packageId: id }) },
    { act: "change", operation: updateScormPackage, input: ({ id }) => ({ packageId: id, version: 1 }) },
  ],
});

export const packageKind = activityKind({
  about,
  dates: ["dueAt"],
  facts: packageFacts,
  isSelfReported: true,
  loadText: async (database, { id }) =>
    (
      await tablesOf<ScormTables>(database)
        .selectFrom("scorm_packages")
        .select("description")
        .where("id", "=", id)
        .executeTakeFirstOrThrow()
    ).description,
});

/** When each student last saved progress. That counts as being active, because a long lesson can take weeks to count as submitted. */
export const lastSaved = lastActive({
  kinds: [about.kind],
  async read(database, courseId) {
    const rows = await tablesOf<ScormTables>(database)
      .selectFrom("scorm_attempts")
      .select(({ fn }) => ["student_id", fn.max("updated_at").as("at")])
      .where("course_id", "=", courseId)
      .groupBy("student_id")
      .execute();
    return new Map(rows.map((row) => [row.student_id, Number(row.at)]));
  },
});
