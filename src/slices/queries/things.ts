/** What questions are called, and what can be done with them. */
import { tablesOf } from "#engines/store/port.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { answerQuery } from "./answers/answer-query.ts";
import { closeQuery } from "./close-query.ts";
import { getQuery } from "./get-query.ts";
import type { QueriesTables } from "./tables.ts";

const ofQuery = ({ id }: { readonly id: string }) => ({ queryId: id });

export const queriesThings: readonly ThingKind[] = [
  {
    kind: "query",
    async named(database, ids) {
      const rows = await tablesOf<QueriesTables>(database)
        .selectFrom("queries")
        .select(["id", "title", "course_id"])
        .where("id", "in", ids)
        .execute();
      return new Map(rows.map(({ id, title, course_id }) => [id, { title, courseId: course_id }]));
    },
  },
];

export const queriesActs = [
  actsOn({
    kind: "query",
    acts: [
      { act: "see", operation: getQuery, input: ofQuery },
      {
        act: "answer",
        operation: answerQuery,
        input: ({ id }) => ({ queryId: id, body: "-" }),
      },
      { act: "close", operation: closeQuery, input: ofQuery },
    ],
  }),
];
