/** What other slices may use from queries. Everything else in this folder is private. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { QueriesTables } from "./tables.ts";

export interface WaitingQuery {
  readonly queryId: string;
  readonly courseId: string;
  readonly title: string;
  readonly waitingSince: number;
}

/** The open questions of these courses, longest waiting first. For instructors. */
export async function waitingQueries(
  database: Database,
  courseIds: readonly string[],
  limit: number,
): Promise<WaitingQuery[]> {
  if (courseIds.length === 0) return [];
  const rows = await tablesOf<QueriesTables>(database)
    .selectFrom("queries")
    .select(["id as queryId", "course_id as courseId", "title", "waiting_since as waitingSince"])
    .where("course_id", "in", courseIds)
    .where("state_rank", "=", 0)
    .where("merged_into", "is", null)
    .orderBy("order_key")
    .orderBy("id")
    .limit(limit)
    .execute();
  return rows.flatMap(({ waitingSince, ...row }) =>
    waitingSince === null ? [] : [{ ...row, waitingSince }],
  );
}
