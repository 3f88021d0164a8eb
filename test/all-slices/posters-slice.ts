/** A trial slice with a read, a room and a grade column. It knows nothing of exams, the tutor, assistants or hidden modules. */
import { z } from "zod";
import type { Subject } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { integer, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { roomFor } from "#kernel/declare/room.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { withoutHistory } from "#kernel/schema/difference.ts";
import { courseRow, onlyMembers, teachesCourse } from "#slices/courses/api.ts";

const tables = declareTables({
  posters: table({
    columns: { id: text, course_id: text, title: text, points: integer, text: text },
    key: ["id"],
    personal: [],
  }),
});
type Tables = RowsOf<typeof tables>;

const operation = operationFor<Tables>();
const posters = (database: Database) => tablesOf<Tables>(database).selectFrom("posters").selectAll();
const postersIn = (database: Database, courseId: string) =>
  posters(database).where("course_id", "=", courseId).execute();
const seesPoster = courseRow<Tables>()({ table: "posters", noun: "poster", idField: "id" }).policy(
  "is in the course",
  onlyMembers,
);

const about: Subject = {
  kind: "poster",
  path: ({ courseId, id }) => `/courses/${courseId}/posters/${id}`,
  seenBy: async ({ database }, ids) =>
    new Map((await posters(database).where("id", "in", ids).execute()).map((row) => [row.id, row])),
};

const setPoster = operation({
  name: "posters.setPoster",
  summary: "Adds a poster, or starts it over.",
  kind: "command",
  input: z.strictObject({ courseId: z.string(), id: z.string(), title: z.string(), points: z.int() }),
  output: z.object({}),
  policy: teachesCourse,
  async handle({ input: { courseId, ...poster }, tx }) {
    await tx.deleteFrom("posters").where("id", "=", poster.id).where("course_id", "=", courseId).execute();
    await tx
      .insertInto("posters")
      .values({ ...poster, course_id: courseId, text: "" })
      .execute();
    return {};
  },
});

const getPoster = operation({
  name: "posters.getPoster",
  summary: "Shows what the class has written on a poster.",
  kind: "read",
  input: z.strictObject({ id: z.string() }),
  output: z.object({ text: z.string() }),
  policy: seesPoster,
  handle: async ({ found }) => found.row,
});

const posterRoom = roomFor<Tables>()({
  name: "posters.poster",
  messages: { write: { data: z.string(), durable: true } },
  policy: seesPoster,
  load: async (db, id) => (await posters(db).where("id", "=", id).executeTakeFirst()) ?? null,
  step(poster, input, { save }) {
    if (input.type !== "write") return;
    poster.text = input.data;
    save(input.data);
  },
  async save({ tx }, id, texts) {
    await tx
      .updateTable("posters")
      .set({ text: String(texts.at(-1)) })
      .where("id", "=", id)
      .execute();
  },
  view: ({ text }) => text,
  personalView: () => null,
});

export const postersSlice: Slice = {
  name: "posters",
  grpcService: "PostersService",
  summary: "Posters that a class writes together.",
  operations: [setPoster, getPoster],
  rooms: [posterRoom],
  ...withoutHistory("posters", tables),
  contributes: [
    gradedWork({
      about,
      gradingPath: about.path,
      inCourse: async (database, courseId) =>
        (await postersIn(database, courseId)).map(({ id, title, points, text }) => ({
          id,
          title,
          hundredthsMax: points * 100,
          dueAt: null,
          isStarted: async () => text !== "",
        })),
      grades: async () => new Map(),
    }),
    courseContents({
      about,
      inCourse: async (database, courseId) =>
        (await postersIn(database, courseId)).map(({ id }) => ({ id, isDraft: false })),
      changes: [],
    }),
  ],
};
