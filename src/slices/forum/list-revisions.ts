import { z } from "zod";
import { teaches } from "#slices/courses/api.ts";
import { seesThread } from "./policy.ts";
import { threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/**
 * Lists earlier versions of a question and its answers. Instructors see all of them. Others only see their own, because
 * an author may have removed something private.
 */
export const listRevisions = operation({
  name: "forum.listRevisions",
  summary: "Lists the earlier versions of a question and its answers.",
  kind: "read",
  input: z.strictObject({ threadId: threadIdField }),
  output: z.object({
    items: z.array(
      z
        .object({
          replyId: z.string().nullable().meta({ description: "Null for the question itself." }),
          title: z.string().nullable(),
          body: z.string(),
          replacedAt: z.int().meta({ description: "Milliseconds UTC." }),
        })
        .meta({ id: "ThreadRevision" }),
    ),
  }),
  policy: seesThread,
  async handle({ found: { row, access }, actor, db }) {
    let select = db
      .selectFrom("thread_revisions")
      .selectAll()
      .where("thread_id", "=", row.id)
      .orderBy("id", "desc");
    if (!teaches(access))
      select = select.where("written_by", "=", actor.kind === "person" ? actor.personId : "");
    const rows = await select.limit(500).execute();
    return {
      items: rows.map(({ reply_id, title, body, replaced_at }) => ({
        replyId: reply_id,
        title,
        body,
        replacedAt: replaced_at,
      })),
    };
  },
});
