import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { conversationsOf } from "./conversations.ts";
import { asksTutor } from "./policy.ts";
import { Conversation } from "./schema.ts";

/** Lists your own conversations. No one can list those of someone else. */
export const listConversations = operation({
  name: "tutor.listConversations",
  summary: "Lists your conversations with the tutor of a course, latest first.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(Conversation),
  policy: asksTutor,
  underView: "closed",
  async handle({ input: { courseId, limit, cursor }, actor, db }) {
    let select = db
      .selectFrom("tutor_conversations")
      .selectAll()
      .where("person_id", "=", personOf(actor).personId)
      .where("course_id", "=", courseId)
      .orderBy("asked_at", "desc")
      .orderBy("id", "desc")
      .limit(limit + 1);
    if (cursor !== undefined) {
      const [at, id] = decodeCursor(cursor, ["integer", "text"]);
      select = select.where((each) =>
        each("asked_at", "<", at).or(each("asked_at", "=", at).and("id", "<", id)),
      );
    }
    const conversations = await conversationsOf(db, await select.execute());
    return cutPage(
      conversations,
      limit,
      (each) => [each.askedAt, each.conversationId],
      (each) => each,
    );
  },
});
