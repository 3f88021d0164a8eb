/** A copy of a course gets the addresses of its websites, and fetches their pages itself. */
import { z } from "zod";
import { normalizedUrl, urlLengthMax } from "#engines/crawler/addresses.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { CheckInterval, pagesMaxField, WebsiteKind, websitesMax } from "./schema.ts";
import type { WebsitesTables } from "./tables.ts";
import { websitesTables } from "./tables.ts";
import { deleteSomeOf, discardWebsite } from "./website/remove-website.ts";
import { keptWebsites } from "./website/websites.ts";

const websites = coursePartFor<WebsitesTables>()({
  choice: "materials",
  rowsEach: 1,
  read: ({ db, courseId }) => keptWebsites(db).where("course_id", "=", courseId).orderBy("id").execute(),
  idOf: (row) => row.id,
  portable: {
    name: "website",
    schema: rowSchema(websitesTables.websites, {
      url: z
        .string()
        .max(urlLengthMax)
        .refine((url) => normalizedUrl(url) === url, "Its address isn't valid."),
      kind: WebsiteKind,
      check_interval: CheckInterval,
      pages_max: pagesMaxField,
      // Another school has another library, so the course fetches the pages itself.
      library_id: reset(null),
      last_run_id: reset(null),
      checked_at: reset(null),
      next_run_at: reset(null),
      removed_at: reset(null),
    }),
    max: websitesMax.course,
    hasNoDrafts: true,
    nameOf: (row) => row.url,
    titleOf: (row) => row.title || row.url,
    path: ({ courseId, id }) => `/courses/${courseId}/websites/${id}`,
    remove: discardWebsite,
  },
  async write({ tx, courseId, by, now, newIdOf }, rows) {
    const fresh = {
      course_id: courseId,
      created_by: by,
      last_run_id: null,
      checked_at: null,
      next_run_at: now,
    };
    for (const row of rows)
      await tx
        .insertInto("websites")
        .values({ ...row, ...fresh, id: newIdOf(row.id) })
        .execute();
  },
});

export const websitesLife = courseLifeFor<WebsitesTables>()({
  parts: [websites],
  async purge(step, courseId) {
    const website = await step.tx
      .selectFrom("websites")
      .select("id")
      .where("course_id", "=", courseId)
      .limit(1)
      .executeTakeFirst();
    if (website !== undefined) await deleteSomeOf(step, website.id);
    return website !== undefined;
  },
  async bytes(db, courseIds) {
    const rows = await db
      .selectFrom("web_pages")
      .select((each) => ["course_id", each.fn.sum("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map((row) => [row.course_id, { taught: Number(row.bytes), submitted: 0 }]));
  },
});
