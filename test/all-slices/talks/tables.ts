/** The table of the talks slice. */

import { integer, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

export const talksTables = declareTables({
  /** A talk that one student gives to the class.  */
  talks: table({
    columns: {
      id: text,
      course_id: text,
      student_id: text,
      title: text,
      due_at: integer,

      created_at: integer,
    },
    key: ["id"],
    indexes: { talks_by_course: ["course_id"] },
    personal: ["student_id", "title"],
    person: { theirs: ["student_id"], shown: "Talks", inView: true },
  }),
});

export type TalksTables = RowsOf<typeof talksTables>;

export const operation = operationFor<TalksTables>();
