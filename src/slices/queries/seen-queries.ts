/** Which questions someone may read in any course, given their ids. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import { viewerIn } from "./queries.ts";
import type { QueriesTables } from "./tables.ts";

export interface SeenQuery {
  readonly courseId: string;
  readonly title: string;
  /** Identifies this version of the question's text, for search. */
  readonly edition: string;
  /** Whether the whole class sees it. */
  readonly isClassDiscussion: boolean;
}

/** The questions that `actor` may read. */
export async function queriesSeenBy(
  database: Database,
  actor: Actor,
  queryIds: readonly string[],
): Promise<ReadonlyMap<string, SeenQuery>> {
  if (queryIds.length === 0) return new Map();
  const db = tablesOf<QueriesTables>(database);
  const rows = await db
    .selectFrom("queries")
    .select(["id", "course_id", "title", "body", "asker_id", "visibility"])
    .where("id", "in", queryIds)
    .execute();
  const viewer = await viewerIn(
    db,
    actor,
    rows.map((row) => row.course_id),
  );
  return new Map(
    rows.filter(viewer.sees).map((row) => [
      row.id,
      {
        courseId: row.course_id,
        title: row.title,
        edition: editionOf(row.title, row.body),
        isClassDiscussion: row.visibility === "class",
      },
    ]),
  );
}
