/**
 * What a slice offers to search: a kind of thing with its text, the events that change it, and who can read it. Search
 * keeps the texts, but asks here every time whether someone can see a result, so the slice's own rules decide.
 */

import { createHash } from "node:crypto";
import type { Time } from "#base/time.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { SourceChange } from "#engines/text-index/port.ts";
import { type Contributors, contributionPoint } from "../contributions/point.ts";
import type { Actor } from "./actor.ts";
import type { EventRule } from "./event.ts";

export type { SourceChange } from "#engines/text-index/port.ts";
export { plainText } from "#shared/text/plain-text.ts";

/** A result that the person can read, as it is now. */
export interface ReadableSource {
  readonly courseId: string;
  readonly title: string;
  /** The SHA-256 of its file, if it has one. Text from another file isn't shown. */
  readonly sha256?: string;
  /** The version of its text, from `editionOf`. Text from another version isn't shown. */
  readonly edition?: string;
  /** Only for a text from outside the school. */
  readonly origin?: OutsideOrigin;
}

/** Where a text was fetched, and when it was last found there, in milliseconds UTC. */
export interface OutsideOrigin {
  readonly url: string;
  readonly fetchedAt: number;
}

/**
 * Identifies a version of a text. The index is a moment behind, and text that was deleted just before publishing must
 * not be found.
 */
export function editionOf(...texts: readonly (string | number)[]): string {
  return createHash("sha256").update(JSON.stringify(texts)).digest("base64url");
}

export interface IndexedKind {
  /** The name in results: `material`. */
  readonly kind: string;
  /** Only for the tutor: search leaves it out, because another kind has the same text. */
  readonly isUnlisted?: true;
  /** The page of a result in the web app. */
  path(thing: { readonly courseId: string; readonly id: string }): string;
  /** The events after which to index a thing again, and its id. */
  readonly changed: EventRule<string>;
  /** Set if `changes` can take 100 ms for one thing. It then gets one at a time, so that requests have their turn. */
  readonly hasLongTexts?: true;
  /** The new contents of the index for these things. Missing ones are removed from it. */
  changes(database: Database, sourceIds: readonly string[]): Promise<readonly SourceChange[]>;
  /** The next ids after `after`, of everything or of one course, in order. */
  idsAfter(
    database: Database,
    range: { readonly after: string; readonly limit: number; readonly courseId?: string | undefined },
  ): Promise<readonly string[]>;
  /** The things in `sourceIds` that `actor` can read, by id. */
  readonly readable: (
    question: {
      readonly database: Database;
      readonly actor: Actor;
      readonly now: Time;
      readonly slices?: Contributors;
    },
    sourceIds: readonly string[],
  ) => Promise<ReadonlyMap<string, ReadableSource>>;
  /** For a file with a `pageTextsEdition`: the Markdown that replaces what is read from its pages, by their numbers. */
  pageTexts?(
    database: Database,
    file: { readonly sourceId: string; readonly sha256: string },
  ): Promise<ReadonlyMap<number, string>>;
  /** Which of these pages have such a text in their current file, and whether AI wrote it. */
  pagesWithText?(
    database: Database,
    among: { readonly sourceIds: readonly string[]; readonly pages: readonly number[] },
  ): Promise<readonly { readonly sourceId: string; readonly page: number; readonly isByModel: boolean }[]>;
  /** The ids of the people whose words these things have. For a kind that the tutor reads and students can write. */
  authorsOf?(database: Database, sourceIds: readonly string[]): Promise<readonly string[]>;
}

/** Makes a kind of thing searchable. */
export const searchable = contributionPoint<IndexedKind>();

/**
 * `idsAfter` for the rows of one table: `idsOf<ForumTables>()("threads")`. `course` is the column with the course,
 * and `kept` leaves out rows with a `removed_at`.
 */
export function idsOf<Tables>() {
  return (
    name: keyof Tables & string,
    { course = "course_id", kept = false }: { readonly course?: string; readonly kept?: boolean } = {},
  ): IndexedKind["idsAfter"] =>
    async (database, { after, limit, courseId }) => {
      const table: string = name;
      let rows = tablesOf<Record<string, Record<string, string | null>>>(database)
        .selectFrom(table)
        .select("id")
        .where("id", ">", after);
      if (kept) rows = rows.where("removed_at", "is", null);
      if (courseId !== undefined) rows = rows.where(course, "=", courseId);
      return (await rows.orderBy("id").limit(limit).execute()).map(({ id }) => String(id));
    };
}
