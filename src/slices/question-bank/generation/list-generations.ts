import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { editsBank } from "../policy.ts";
import { operation } from "../tables.ts";
import type { DraftState } from "./schema.ts";

const ListedGeneration = z
  .object({
    generationId: z.string(),
    title: z.string(),
    isRunning: z.boolean(),
    waiting: z.int().meta({ description: "Drafts to review." }),
    accepted: z.int(),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "ListedItemGeneration" });

/** Everyone who teaches the course can continue a review. */
export const listGenerations = operation({
  name: "question-bank.listGenerations",
  summary: "Lists the sets of generated questions of a course, newest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(ListedGeneration),
  policy: editsBank,
  async handle({ db, input: { courseId, cursor, limit } }) {
    let select = db.selectFrom("item_generations").selectAll().where("course_id", "=", courseId);
    if (cursor !== undefined) select = select.where("id", "<", decodeCursor(cursor, ["text"])[0]);
    const rows = await select
      .orderBy("id", "desc")
      .limit(limit + 1)
      .execute();
    const counts = await db
      .selectFrom("item_drafts")
      .select((each) => ["generation_id", "state", each.fn.countAll().as("count")])
      .where("course_id", "=", courseId)
      .groupBy(["generation_id", "state"])
      .execute();
    const countOf = (id: string, state: DraftState) =>
      Number(counts.find((each) => each.generation_id === id && each.state === state)?.count ?? 0);
    return cutPage(
      rows,
      limit,
      ({ id }) => [id],
      (row) => ({
        generationId: row.id,
        title: row.title,
        isRunning: row.job_id !== null,
        waiting: countOf(row.id, "waiting"),
        accepted: countOf(row.id, "accepted"),
        updatedAt: row.updated_at,
      }),
    );
  },
});
