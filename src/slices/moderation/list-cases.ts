import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { describeCases } from "./cases.ts";
import { loadCaseAccess } from "./policy.ts";
import { Case, Concern, casesPerPageMax } from "./schema.ts";
import { operation } from "./tables.ts";

/** Lists the queue for one concern: open cases oldest first, or decided ones newest first. */
export const listCases = operation({
  name: "moderation.listCases",
  summary: `Lists reported and flagged posts, up to ${casesPerPageMax} at a time.`,
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    concern: Concern.default("abuse"),
    decided: z.boolean().default(false).meta({ description: "Return decided cases instead of open ones." }),
    ...pageFields,
  }),
  output: pageOf(Case),
  whileLocked: "open",
  policy: isCourseStaff,
  async handle({ input, found, actor, db, slices }) {
    const { filter } = await loadCaseAccess({ database: db, actor, slices }, found);
    const page = await pageById(
      db
        .selectFrom("moderation_cases")
        .selectAll()
        .where("course_id", "=", input.courseId)
        .where("concern", "=", input.concern)
        .where("state", input.decided ? "!=" : "=", "open")
        .where(filter),
      { cursor: input.cursor, limit: Math.min(input.limit, casesPerPageMax) },
      input.decided ? "newest first" : "oldest first",
    );
    return { ...page, items: await describeCases(db, slices, page.items) };
  },
});
