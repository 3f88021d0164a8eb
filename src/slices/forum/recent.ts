/** Recent answers and questions, for the home page and progress reports. */

import type { NewsQuestion, NewThing, UnansweredQuestion } from "#contributions/news.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ForumTables } from "./tables.ts";

/** Answers by others since `since` to the person's questions in these courses, latest first. */
export async function answersSince({
  database,
  actor: { personId },
  courses,
  since,
  limit,
}: NewsQuestion): Promise<NewThing[]> {
  const courseIds = courses.map(({ courseId }) => courseId);
  const rows = await tablesOf<ForumTables>(database)
    .selectFrom("threads")
    .innerJoin("replies", (join) =>
      join.on((each) =>
        each(
          "replies.thread_id",
          "=",
          // Answers to the question that it was merged into count too.
          each.fn.coalesce("threads.merged_into", "threads.id"),
        ),
      ),
    )
    .select((each) => [
      "threads.id as id",
      "threads.course_id as courseId",
      "threads.title as title",
      each.fn.max<number>("replies.created_at").as("answeredAt"),
    ])
    .where("threads.asker_id", "=", personId)
    .where("threads.course_id", "in", courseIds)
    .where("replies.kind", "=", "answer")
    .where("replies.author_id", "<>", personId)
    .where("replies.created_at", ">", since)
    .where("replies.hidden_at", "is", null)
    .groupBy(["threads.id", "threads.course_id", "threads.title"])
    .orderBy("answeredAt", "desc")
    .limit(limit)
    .execute();
  return rows.map(({ answeredAt, ...row }) => ({ ...row, at: Number(answeredAt) }));
}

/** When each person last started a thread or replied to one in a course. */
export async function lastPosted(database: Database, courseId: string): Promise<ReadonlyMap<string, number>> {
  const threads = tablesOf<ForumTables>(database)
    .selectFrom("threads")
    .where("threads.course_id", "=", courseId);
  const started = await threads
    .select((each) => ["asker_id as personId", each.fn.max<number>("created_at").as("at")])
    .groupBy("asker_id")
    .execute();
  const replied = await threads
    .innerJoin("replies", "replies.thread_id", "threads.id")
    .select((each) => ["replies.author_id as personId", each.fn.max<number>("replies.created_at").as("at")])
    .groupBy("replies.author_id")
    .execute();
  const times = [...started, ...replied].map(({ personId, at }) => [personId, Number(at)] as const);
  // Of two entries for a person, the map keeps the later one.
  return new Map(times.sort(([, one], [, other]) => one - other));
}

/** The open questions of these courses, longest waiting first. For instructors. */
export async function waitingThreads(
  database: Database,
  courseIds: readonly string[],
  limit: number,
): Promise<UnansweredQuestion[]> {
  const rows = await tablesOf<ForumTables>(database)
    .selectFrom("threads")
    .select(["id", "course_id as courseId", "title", "waiting_since as waitingSince"])
    .where("course_id", "in", courseIds)
    .where("state_rank", "=", 0)
    .where("visibility_before_hiding", "is", null)
    .where("merged_into", "is", null)
    .orderBy("order_key")
    .orderBy("id")
    .limit(limit)
    .execute();
  return rows.flatMap(({ waitingSince, ...row }) =>
    waitingSince === null ? [] : [{ ...row, waitingSince }],
  );
}
