/** Copies a course's links with their line items, but no scores and no connections to platforms. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { withHiddenModules } from "#slices/materials/api.ts";
import { selectLinks } from "./links/links.ts";
import { selectLineItems } from "./services/line-items.ts";
import type { LtiTables } from "./tables.ts";

const part = coursePartFor<LtiTables>();

const links = part({
  choice: "tools",
  isItem: true,
  read: async ({ db, courseId }) =>
    withHiddenModules(db, courseId, await selectLinks(db).where("course_id", "=", courseId).execute()),
  idOf: (row) => row.id,
  async write({ tx, now, courseId, by, newIdOf, newIdIfCopied }, rows) {
    const copies = rows.map(({ hiddenModuleId, ...row }) => ({
      ...row,
      id: newIdOf(row.id),
      course_id: courseId,
      source_id: row.id,
      // It was hidden with its module, so it must not appear without it.
      published: hiddenModuleId !== null && newIdIfCopied(hiddenModuleId) === null ? false : row.published,
      version: 1,
      updated_by: by,
      updated_at: now,
    }));
    await tx.insertInto("lti_links").values(copies).execute();
  },
});

/** A line item without a link is the tool's own business, and it adds one again if it needs to. */
const lineItems = part({
  choice: "tools",
  read: ({ db, courseId }) => selectLineItems(db, courseId).where("link_id", "is not", null).execute(),
  idOf: (row) => row.id,
  dates: ({ label: title, due_at: at }) => (at === null ? [] : [{ title, field: "due_at", at }]),
  async write({ tx, courseId, newIdOf, newIdIfCopied, shift }, rows) {
    const copies = rows.map((row) => ({
      ...row,
      id: newIdOf(row.id),
      course_id: courseId,
      link_id: newIdIfCopied(row.link_id),
      due_at: shift(row.due_at),
    }));
    await tx.insertInto("lti_line_items").values(copies).execute();
  },
});

export const ltiLife = courseLifeFor<LtiTables>()({
  parts: [links, lineItems],
});
