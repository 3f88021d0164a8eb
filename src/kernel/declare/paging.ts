/**
 * Paging with cursors. Pages stay correct while rows are added and removed, and the last page is as fast as the first.
 */
import { type SelectQueryBuilder, sql } from "kysely";
import { z } from "zod";
import { invalidField } from "./errors.ts";

export const pageLimitMax = 100;
const pageLimitDefault = 50;

/** Input fields for reads that return a list. */
export const pageFields = {
  limit: z
    .int()
    .min(1)
    .max(pageLimitMax)
    .default(pageLimitDefault)
    .meta({ description: `The number of results, 1 to ${pageLimitMax}. Default: ${pageLimitDefault}.` }),
  cursor: z
    .string()
    .max(1_000)
    .optional()
    .meta({ description: "The `nextCursor` from the previous page. Leave out for the first page." }),
};

/** The output of a read that returns a list of `item`. */
export function pageOf<Item extends z.ZodType>(item: Item) {
  return z.object({
    items: z.array(item),
    nextCursor: z
      .string()
      .nullable()
      .meta({ description: "Send this as `cursor` to get the next page. Null on the last page." }),
  });
}

export type CursorValue = string | number;

/** A cursor that continues after the row with these sort values. Clients can't read it. */
export function encodeCursor(values: readonly CursorValue[]): string {
  return Buffer.from(JSON.stringify(values)).toString("base64url");
}

type Kind = "text" | "integer";

/** The sort values in `cursor`. Refuses cursors from other reads. */
export function decodeCursor<const Kinds extends readonly Kind[]>(
  cursor: string,
  kinds: Kinds,
): { [index in keyof Kinds]: Kinds[index] extends "integer" ? number : string } {
  try {
    const values: unknown = JSON.parse(Buffer.from(cursor, "base64url").toString());
    const fits =
      Array.isArray(values) &&
      values.length === kinds.length &&
      values.every((value, index) => isOfKind(value, kinds[index]));
    if (fits) return values as unknown as ReturnType<typeof decodeCursor<Kinds>>;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  throw invalidField("cursor", "This cursor isn't from this list. Leave it out to start from the beginning.");
}

/**
 * Whether every engine can compare the value with such a column. A forged value must not cause an error in the store.
 */
function isOfKind(value: unknown, kind: Kind | undefined): boolean {
  return kind === "integer"
    ? Number.isSafeInteger(value)
    : typeof value === "string" && !value.includes("\0");
}

/**
 * A limit for `cutPage` that usually ends the page at the same row after earlier rows were added or removed. Later pages
 * then keep their cursors, and a live list needn't load them again. Like content-defined chunking, it chooses by the rows
 * themselves: of the last fifth, the one whose id has the lowest random end.
 */
export function stableLimit(rows: readonly { readonly id: string }[], limit: number): number {
  if (rows.length <= limit) return limit;
  const from = Math.floor(limit * 0.8);
  const ends = rows.slice(from, limit).map(({ id }) => id.slice(-8));
  return from + ends.indexOf(ends.toSorted()[0] ?? "") + 1;
}

/** Cuts `rows` to a page. They were read with `limit + 1`, and the extra row shows that there are more. */
export function cutPage<Row, Item>(
  rows: readonly Row[],
  limit: number,
  cursorOf: (row: Row) => readonly CursorValue[],
  itemOf: (row: Row) => Item,
): { items: Item[]; nextCursor: string | null } {
  const shown = rows.slice(0, limit);
  const last = shown.at(-1);
  return {
    items: shown.map(itemOf),
    nextCursor: rows.length > limit && last !== undefined ? encodeCursor(cursorOf(last)) : null,
  };
}

/**
 * A page of the rows of `select`, ordered by id, which is the order of creation. `idColumn` names the id if several
 * tables are joined. Each row has it as `id`.
 */
export async function pageById<Tables, From extends keyof Tables, Row extends { readonly id: string }>(
  select: SelectQueryBuilder<Tables, From, Row>,
  { limit, cursor }: { readonly limit: number; readonly cursor?: string | undefined },
  order: "newest first" | "oldest first",
  idColumn = "id",
): Promise<{ items: Row[]; nextCursor: string | null }> {
  const id = sql.ref<string>(idColumn);
  let page = select.orderBy(id, order === "newest first" ? "desc" : "asc").limit(limit + 1);
  if (cursor !== undefined) {
    const [last] = decodeCursor(cursor, ["text"]);
    page = page.where(id, order === "newest first" ? "<" : ">", last);
  }
  return cutPage(
    await page.execute(),
    limit,
    (row) => [row.id],
    (row) => row,
  );
}

/** A page of a list that is calculated as a whole, such as a ranking. The cursor is a position in it. */
export function pageOfList<Item>(
  all: readonly Item[],
  { limit, cursor }: { readonly limit: number; readonly cursor?: string | undefined },
): { items: Item[]; nextCursor: string | null } {
  const from = offsetOf({ cursor });
  const to = from + limit;
  return { items: all.slice(from, to), nextCursor: to < all.length ? encodeCursor([to]) : null };
}

/** Where a page starts, if cursors are positions in a list. */
export function offsetOf({ cursor }: { readonly cursor?: string | undefined }): number {
  return cursor === undefined ? 0 : Math.max(0, decodeCursor(cursor, ["integer"])[0]);
}
