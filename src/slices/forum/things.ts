/** What questions are called, and what can be done with them. */
import { tablesOf } from "#engines/store/port.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { closeThread } from "./close-thread.ts";
import { getThread } from "./get-thread.ts";
import { replyToThread } from "./replies/reply-to-thread.ts";
import type { ForumTables } from "./tables.ts";

const ofThread = ({ id }: { readonly id: string }) => ({ threadId: id });

export const forumThings: readonly ThingKind[] = [
  {
    kind: "thread",
    async named(database, ids) {
      const rows = await tablesOf<ForumTables>(database)
        .selectFrom("threads")
        .select(["id", "title", "course_id"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, title, course_id }) => [id, { title, courseId: course_id }]));
    },
  },
];

export const forumActs = [
  actsOn({
    kind: "thread",
    acts: [
      { act: "see", operation: getThread, input: ofThread },
      {
        act: "answer",
        operation: replyToThread,
        input: ({ id }) => ({ threadId: id, body: "-" }),
      },
      { act: "close", operation: closeThread, input: ofThread },
    ],
  }),
];
