/** Which questions someone may read in any course, given their ids. */

import type { Viewing } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import { hiddenTaskIds } from "#slices/assignments/api.ts";
import { gradedAs } from "./policy.ts";
import type { ForumTables } from "./tables.ts";
import { viewerIn } from "./threads.ts";

export interface SeenThread {
  readonly courseId: string;
  readonly title: string;
  /** Identifies this version of the question's text, for search. */
  readonly edition: string;
  /** True for private questions. See `Subject`. */
  readonly keepsTitle: boolean;
}

/** The questions that `actor` may read. */
export async function threadsSeenBy(
  { database, actor, now }: Viewing,
  threadIds: readonly string[],
): Promise<ReadonlyMap<string, SeenThread>> {
  if (threadIds.length === 0) return new Map();
  const db = tablesOf<ForumTables>(database);
  const rows = await db.selectFrom("threads").selectAll().where("id", "in", threadIds).execute();
  const viewer = await viewerIn(
    db,
    actor,
    rows.map((row) => row.course_id),
  );
  const discussions = rows.filter((row) => row.kind === "discussion" && !viewer.teaches(row.course_id));
  const hidden = await hiddenTaskIds(
    { database, actor, now },
    discussions.map((row) => row.course_id),
  );
  return new Map(
    rows
      .filter((row) => viewer.sees(row) && !hidden.includes(gradedAs(row) ?? row.id))
      .map((row) => [
        row.id,
        {
          courseId: row.course_id,
          title: row.title,
          edition: editionOf(row.title, row.body),
          keepsTitle: row.visibility === "staff",
        },
      ]),
  );
}
