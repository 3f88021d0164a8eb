/** What the lti slice has about people. Their links to accounts on platforms belong to identity. */

import { personLifeFor, personSectionFor } from "#kernel/declare/person-life.ts";
import { anyActivitiesById } from "#slices/activities/api.ts";
import type { LtiTables } from "./tables.ts";

const scores = personSectionFor<LtiTables>()({
  name: "tool-grades",
  title: "Grades from tools",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("lti_scores")
      .select(["course_id as courseId", "line_item_id", "fraction", "comment"])
      .select(["submitted_at as submittedAt", "scored_at as scoredAt"])
      .where("person_id", "=", personId)
      .orderBy("lti_scores.id")
      .limit(limit)
      .offset(offset)
      .execute();
    const items = await anyActivitiesById(
      db,
      rows.map((row) => row.line_item_id),
    );
    return {
      rows: rows.map(({ line_item_id, fraction, ...row }) => {
        const { title = "", points_max_hundredths: max = 0 } = items.get(line_item_id) ?? {};
        return {
          ...row,
          title,
          points: fraction === null ? null : Math.round(fraction * max) / 100,
          pointsMax: max / 100,
        };
      }),
    };
  },
});

export const ltiPerson = personLifeFor<LtiTables>()({
  sections: [scores],
  /** If both accounts have a score, the later one counts, as it would if the tool had sent both for one. */
  async merge({ tx }, { from, into }) {
    const pairs = await tx
      .selectFrom("lti_scores as removed")
      .innerJoin("lti_scores as kept", (join) =>
        join
          .onRef("kept.course_id", "=", "removed.course_id")
          .onRef("kept.line_item_id", "=", "removed.line_item_id"),
      )
      .select(["kept.id", "kept.course_id"])
      .where("removed.person_id", "=", from)
      .where("kept.person_id", "=", into)
      .whereRef("removed.scored_at", ">", "kept.scored_at")
      .limit(200)
      .execute();
    for (const { id, course_id } of pairs)
      await tx.deleteFrom("lti_scores").where("course_id", "=", course_id).where("id", "=", id).execute();
    return pairs.length > 0;
  },
});
