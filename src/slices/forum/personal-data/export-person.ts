/** Someone's questions in the export of their data: their own texts and files, and the answers. */
import { personSectionFor } from "#kernel/declare/person-life.ts";
import type { ForumTables } from "../tables.ts";

const section = personSectionFor<ForumTables>();

/** Includes answers, because they were for this person. Of the authors, it only says whether they teach. */
export const askedThreads = section({
  name: "threads",
  title: "Questions",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("threads")
      .select(["id", "course_id", "title", "body", "state", "visibility", "created_at"])
      .where("asker_id", "=", personId)
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    const replies =
      rows.length === 0
        ? []
        : await db
            .selectFrom("replies")
            .select(["thread_id", "body", "author_role", "created_at"])
            .where(
              "thread_id",
              "in",
              rows.map(({ id }) => id),
            )
            .where("author_role", "=", "staff")
            .orderBy("id")
            .execute();
    const byThread = Map.groupBy(replies, ({ thread_id }) => thread_id);
    return {
      rows: rows.map((row) => ({
        ...row,
        replies: (byThread.get(row.id) ?? []).map(({ body, created_at }) => ({ body, created_at })),
      })),
    };
  },
});

export const writtenReplies = section({
  name: "replies",
  title: "Answers and follow-ups",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("replies")
      .select(["thread_id", "kind", "body", "created_at", "edited_at"])
      .where("author_id", "=", personId)
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return { rows };
  },
});

export const attachedFiles = section({
  name: "attachments",
  title: "Files attached to questions",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("thread_attachments")
      .selectAll()
      .where("added_by", "=", personId)
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return {
      rows: rows.map(({ thread_id, file_name, media_type, bytes, sha256, added_at }) => ({
        thread_id,
        file_name,
        media_type,
        bytes,
        sha256,
        added_at,
      })),
      files: rows.map(({ file_name, bytes, sha256, added_at }) => ({
        path: `files/${file_name}`,
        bytes,
        sha256,
        modifiedAt: added_at,
      })),
    };
  },
});
