/** Where people come across web pages: in search, the tutor's answers, recommendations, webhooks and the audit trail. */

import { courseParts } from "#contributions/parts.ts";
import { studyItems } from "#contributions/study-items.ts";
import type { Subject, Viewing } from "#contributions/subject.ts";
import { blocksOfMarkdown } from "#engines/documents/passages/markdown.ts";
import { passagesOfBlocks } from "#engines/documents/passages/passages.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { offerToWebhooks } from "#kernel/contributions/webhook-events.ts";
import { on } from "#kernel/declare/event.ts";
import { idsOf, type ReadableSource, type SourceChange, searchable } from "#kernel/declare/indexed-source.ts";
import type { ThingKind } from "#kernel/declare/things.ts";
import { audienceOfCourse, belongs, loadAccessByCourse } from "#slices/courses/api.ts";
import { pageAdded, pageChanged, pageRemoved } from "./events.ts";
import { pagePath } from "./pages/pages.ts";
import { inLibrary, type WebsitesTables } from "./tables.ts";
import { getWebsite } from "./website/get-website.ts";
import { titleOf } from "./website/websites.ts";

const kind = "web_page";
/** The most passages of one page that are indexed. Only a page of nothing but headings has more. */
const passagesMax = 1_000;
/**
 * The most paragraphs and table rows of one page that are indexed. A page with one character in each would otherwise block the
 * event loop for most of a second.
 */
const blocksMax = 8_000;

/** The articles in courses. Those of the library are only found in the courses that add them. */
function articles(database: Database) {
  return tablesOf<WebsitesTables>(database)
    .selectFrom("web_pages as page")
    .innerJoin("websites", "websites.id", "page.website_id")
    .select(["page.id as id", "page.course_id as courseId", "page.title as title", "page.edition as edition"])
    .where("websites.removed_at", "is", null)
    .where("page.course_id", "!=", inLibrary)
    .where("page.edition", "!=", "");
}

async function readable({ database, actor }: Viewing, ids: readonly string[]) {
  const rows = await articles(database)
    .select(["page.final_url as url", "page.fetched_at as fetchedAt"])
    .where("page.id", "in", ids)
    .execute();
  const courseIds = rows.map(({ courseId }) => courseId);
  const access = await loadAccessByCourse(database, actor, courseIds);
  return new Map<string, ReadableSource>(
    rows
      .filter(({ courseId }) => belongs(access.get(courseId) ?? { kind: "outsider" }))
      .map(({ id, url, fetchedAt, ...source }) => [id, { ...source, origin: { url, fetchedAt } }]),
  );
}

const about: Subject = { kind, path: pagePath, seenBy: readable };

const indexedPages = searchable({
  kind,
  path: pagePath,
  changed: on([pageAdded, pageChanged, pageRemoved], ({ pageId }) => pageId),
  hasLongTexts: true,
  async changes(database, sourceIds) {
    const rows = await articles(database)
      .select("page.text as text")
      .where("page.id", "in", sourceIds)
      .execute();
    return sourceIds.map((sourceId): SourceChange => {
      const row = rows.find(({ id }) => id === sourceId);
      if (row === undefined) return { kind, sourceId, change: "remove" };
      const { title, edition, courseId } = row;
      const entries = passagesOfBlocks(blocksOfMarkdown(row.text).take(blocksMax))
        .take(passagesMax)
        .map((passage) => ({ ...passage, title }))
        .toArray();
      const audiences = [audienceOfCourse(courseId)];
      return { kind, sourceId, change: "replace", part: "text", audiences, entries, edition };
    });
  },
  idsAfter: idsOf<WebsitesTables>()("web_pages"),
  readable,
});

const pagesToStudy = studyItems({
  about,
  async inCourse(database, courseId) {
    const rows = await articles(database).where("page.course_id", "=", courseId).execute();
    return rows.map(({ id }) => ({ id, medium: "reading", position: null }));
  },
  uses: (database, courseId, studentIds) =>
    tablesOf<WebsitesTables>(database)
      .selectFrom("web_page_readings")
      .select(["page_id as id", "person_id as studentId", "opened_at as at"])
      .where("course_id", "=", courseId)
      .where("person_id", "in", studentIds)
      .execute(),
});

/** Every screen of a course watches this query, so it avoids the table of web pages, which changes throughout a run. */
const websiteParts = courseParts(async (database, courseId) => {
  const checked = await tablesOf<WebsitesTables>(database)
    .selectFrom("websites")
    .select("id")
    .where("course_id", "=", courseId)
    .where("removed_at", "is", null)
    .where("checked_at", "is not", null)
    .limit(1)
    .executeTakeFirst();
  return { websites: checked !== undefined };
});

const pageWebhooks = offerToWebhooks({
  events: [pageAdded, pageChanged, pageRemoved],
  fields: ["courseId", "websiteId", "pageId"],
  read: getWebsite,
});

export const websiteContributions = [indexedPages, pagesToStudy, websiteParts, pageWebhooks];

export const websiteThings: ThingKind[] = [
  {
    kind: "website",
    async named(database, ids) {
      const websites = tablesOf<WebsitesTables>(database).selectFrom("websites").selectAll();
      const rows = await websites.where("id", "in", ids).execute();
      return new Map(rows.map((row) => [row.id, { title: titleOf(row), courseId: row.course_id || null }]));
    },
  },
  {
    kind,
    async named(database, ids) {
      const rows = await articles(database).where("page.id", "in", ids).execute();
      return new Map(rows.map(({ id, title, courseId }) => [id, { title, courseId }]));
    },
  },
];
