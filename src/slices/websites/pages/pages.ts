/** The rows of pages, with their raw copies. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import type { Step } from "#kernel/declare/step.ts";
import { pageRemoved } from "../events.ts";
import type { WebPageSummary } from "../schema.ts";
import { inLibrary, type WebPagesTable, type WebsitesTables } from "../tables.ts";

/** A page without its text, which can be long. */
export type PageHead = Omit<WebPagesTable, "text">;

export const rawCopies = attachments<WebsitesTables, PageHead>({
  table: "web_pages",
  key: ["id"],
  holder: ({ id }) => `websites:${id}`,
});

export function pageHeads(database: Database) {
  return tablesOf<WebsitesTables>(database)
    .selectFrom("web_pages")
    .select(["id", "course_id", "website_id", "url", "run_id", "fetched_at", "final_url", "etag"])
    .select([
      "last_modified",
      "file_name",
      "media_type",
      "bytes",
      "sha256",
      "title",
      "fingerprint",
      "edition",
    ])
    .select(["author", "published_at", "language", "license", "topics", "difficulty"]);
}

export function pageFacts({ id, website_id, course_id }: PageHead) {
  return { pageId: id, websiteId: website_id, courseId: course_id || null };
}

export async function dropPage(step: Step<WebsitesTables>, page: PageHead): Promise<void> {
  await rawCopies.remove(step, [page]);
  if (page.edition !== "") step.emit(pageRemoved, pageFacts(page));
}

export function pagePath({ courseId, id }: { readonly courseId: string; readonly id: string }): string {
  return courseId === inLibrary ? `/library/pages/${id}` : `/courses/${courseId}/websites/pages/${id}`;
}

export function shownPage(page: PageHead): WebPageSummary {
  return {
    pageId: page.id,
    websiteId: page.website_id,
    url: page.final_url,
    title: page.title,
    author: page.author,
    publishedAt: page.published_at,
    language: page.language,
    license: page.license,
    topics: page.topics,
    readingLevel: readingLevelOf(page.difficulty),
    fetchedAt: page.fetched_at,
    path: pagePath({ courseId: page.course_id, id: page.id }),
  };
}

/** Turns a LIX readability score into a level, with the thresholds of its inventor, Björnsson. */
function readingLevelOf(lix: number | null): WebPageSummary["readingLevel"] {
  if (lix === null) return null;
  if (lix < 40) return "easy";
  return lix < 50 ? "medium" : "hard";
}
