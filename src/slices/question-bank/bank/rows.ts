/** Converts between items and their database rows. */
import type { Kysely } from "kysely";
import { cleanLine, foldText } from "#base/folding.ts";
import { plainText } from "#shared/text/plain-text.ts";
import type { ItemContent } from "../item/content.ts";
import { fingerprintOf } from "../item/part-ids.ts";
import type { ListedItem, NewItem } from "../schema.ts";
import type { ItemsTable, QuestionBankTables } from "../tables.ts";

const excerptLengthMax = 120;
const searchedLengthMax = 4_000;

/** Names in one column, so that a whole name or the start of a path is a substring. */
export const joinNames = (names: readonly string[]): string => ["", ...names, ""].join("\n");
export const splitNames = (column: string): string[] => column.split("\n").slice(1, -1);
/** In lower case, sorted, and each once. */
export const tidyTags = (tags: readonly string[]): string[] =>
  [...new Set(tags.map((tag) => tag.toLowerCase()))].sort();

const lineOf = (text: string) => cleanLine(text.replaceAll(/\p{Cc}/gu, " ")).toWellFormed();

function plainQuestion(content: ItemContent): string {
  // Plain underscores would be read as Markdown.
  const blanked = content.gaps.reduce((text, { id }) => text.replace(`[[${id}]]`, "‗"), content.text);
  return lineOf(plainText(blanked.slice(0, searchedLengthMax)).replaceAll("‗", "___"));
}

/** The start of a question as plain text, for lists. */
export function excerptOf(content: ItemContent): string {
  return shortened(plainQuestion(content));
}

function shortened(text: string): string {
  return text.length > excerptLengthMax ? `${lineOf(text.slice(0, excerptLengthMax))}…` : text || "Untitled";
}

/** The columns that follow from what the author wrote. */
export function columnsOf({ content, title, category, tags, difficulty, points }: NewItem) {
  const text = plainQuestion(content);
  const excerpt = shortened(text);
  const parts = [
    ...content.prompts,
    ...[content, ...content.gaps].flatMap((key) => [...key.options, ...key.answers]),
  ];
  const searched = [title, text, ...parts.map((part) => part.text)].join(" ");
  return {
    type: content.type,
    title: title === excerpt ? "" : lineOf(title),
    excerpt,
    category: joinNames(category),
    tags: joinNames(tidyTags(tags)),
    difficulty,
    hundredths: Math.round(points * 100),
    search_key: foldText(lineOf(searched.slice(0, searchedLengthMax))),
    fingerprint: fingerprintOf(content),
  };
}

/** The item for the API, without its content. */
export function listedItemOf(row: ItemsTable): ListedItem {
  return {
    itemId: row.id,
    courseId: row.course_id,
    version: row.version,
    type: row.type,
    title: row.title || row.excerpt,
    excerpt: row.excerpt,
    category: splitNames(row.category),
    tags: splitNames(row.tags),
    difficulty: row.difficulty,
    points: row.hundredths / 100,
    isArchived: row.archived_at !== null,
    updatedAt: row.updated_at,
  };
}

export const versionIdOf = (itemId: string, version: number): string => `${itemId}/${version}`;

/** Stores the content as the version that the row is at. */
export async function insertVersion(
  tx: Kysely<QuestionBankTables>,
  row: ItemsTable,
  content: ItemContent,
): Promise<void> {
  await tx
    .insertInto("item_versions")
    .values({
      id: versionIdOf(row.id, row.version),
      course_id: row.course_id,
      item_id: row.id,
      version: row.version,
      content,
      created_by: row.updated_by,
      created_at: row.updated_at,
    })
    .execute();
}
