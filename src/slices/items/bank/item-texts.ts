/** What each question is about, for matching it to other things by meaning. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ItemsTables } from "../tables.ts";
import { splitNames } from "./rows.ts";

export interface ItemText {
  readonly itemId: string;
  readonly title: string;
  /** Its category, tags, text and answers, folded. It has the key, so it's never for students. */
  readonly text: string;
  readonly isArchived: boolean;
}

/** The next questions after the id `after`, including archived ones. */
export async function itemTexts(
  database: Database,
  courseId: string,
  { after, limit }: { readonly after: string; readonly limit: number },
): Promise<ItemText[]> {
  const rows = await tablesOf<ItemsTables>(database)
    .selectFrom("items")
    .select(["id", "title", "excerpt", "category", "tags", "search_key", "archived_at"])
    .where("course_id", "=", courseId)
    .where("id", ">", after)
    .orderBy("id")
    .limit(limit)
    .execute();
  return rows.map((row) => ({
    itemId: row.id,
    title: row.title || row.excerpt,
    text: [...splitNames(row.category), ...splitNames(row.tags), row.search_key].join(" "),
    isArchived: row.archived_at !== null,
  }));
}
