/** Cases are erased with their author, and reports with their reporter. */

import { personLifeFor, personSectionFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { caseTexts, type ModerationTables } from "./tables.ts";

/** The export leaves out posts that were only reported. A direct message has one reader, so its case would reveal who reported it. */
const moderatedPosts = personSectionFor<ModerationTables>()({
  name: "cases",
  title: "Posts that were flagged or hidden",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("moderation_cases")
      .select(["id", "course_id", "kind", "content_id", "concern", "state", "body", "flagged_text"])
      .where("author_id", "=", personId)
      .where((row) => row("flagged_text", "is not", null).or("state", "=", "hidden"))
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return { rows: (await caseTexts.decrypt(db, rows)).map(({ id: _id, ...row }) => row) };
  },
});

/** Erases a case together with its reports, because their notes are about the post's author too. */
const eraseCase = rowErasureFor<ModerationTables>()(async ({ tx, count }, [id = ""], personId) => {
  const row = await tx
    .selectFrom("moderation_cases")
    .select("course_id")
    .where("id", "=", id)
    .where("author_id", "=", personId)
    .executeTakeFirst();
  if (row === undefined) return false;
  await tx
    .deleteFrom("moderation_reports")
    .where("course_id", "=", row.course_id)
    .where("case_id", "=", id)
    .execute();
  await tx
    .deleteFrom("moderation_cases")
    .where("course_id", "=", row.course_id)
    .where("id", "=", id)
    .execute();
  count({ rows: 1 });
  return false;
});

/**
 * Keeps a case for moderators, but clears the flagged text of a distress case, so that the person's export leaves it out. Admins
 * can see the other concerns anyway.
 */
const disownCase = rowErasureFor<ModerationTables>()(async ({ tx }, [id = ""]) => {
  await tx
    .updateTable("moderation_cases")
    .set({ flagged_text: null })
    .where("id", "=", id)
    .where("concern", "=", "distress")
    .execute();
  return false;
});

/** Cases and reports are both private, because they can say that someone was in distress. */
export const moderationPerson = personLifeFor<ModerationTables>()({
  sections: [moderatedPosts],
  erase: { moderation_cases: eraseCase },
  disown: { moderation_cases: disownCase },
});
