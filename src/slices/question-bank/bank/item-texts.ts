/** What each question is about, for matching it to other things by meaning. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { QuestionBankTables } from "../tables.ts";
import { splitNames } from "./rows.ts";

export interface ItemText {
  readonly itemId: string;
  /** Its category, tags, text and answers, folded. It has the key, so it's never for students. */
  readonly text: string;
}

/** The next questions after the id `after`, including archived ones. */
export async function itemTexts(
  database: Database,
  courseId: string,
  { after, limit }: { readonly after: string; readonly limit: number },
): Promise<ItemText[]> {
  const rows = await tablesOf<QuestionBankTables>(database)
    .selectFrom("items")
    .select(["id", "category", "tags", "search_key"])
    .where("course_id", "=", courseId)
    .where("id", ">", after)
    .orderBy("id")
    .limit(limit)
    .execute();
  return rows.map((row) => ({
    itemId: row.id,
    text: [...splitNames(row.category), ...splitNames(row.tags), row.search_key].join(" "),
  }));
}
