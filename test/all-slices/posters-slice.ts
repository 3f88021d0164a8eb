/** A trial slice with a read, a room and a grade column. It knows nothing of exams, the tutor, assistants or hidden modules. */

import { z } from "zod";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { roomFor } from "#kernel/declare/room.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { withoutHistory } from "#kernel/schema/difference.ts";
import {
  activityKind,
  activityRows,
  activitySubject,
  newActivity,
  recordAllFacts,
} from "#slices/activities/api.ts";
import { isCourseStaff, onlyMembers } from "#slices/courses/api.ts";

const tables = declareTables({
  posters: table({
    columns: { id: text, course_id: text, text: text },
    key: ["id"],
    personal: [],
  }),
});
type Tables = RowsOf<typeof tables>;

const operation = operationFor<Tables>();
const posters = (database: Database) => tablesOf<Tables>(database).selectFrom("posters").selectAll();
const rows = activityRows<Tables>()({ table: "posters", noun: "poster", idField: "id" });
const seesPoster = rows.policy("is in the course", onlyMembers);
const about = activitySubject("poster", ({ courseId, id }) => `/courses/${courseId}/posters/${id}`);

const setPoster = operation({
  name: "posters.setPoster",
  summary: "Adds a poster, or changes what it's worth.",
  kind: "command",
  input: z.strictObject({ courseId: z.string(), id: z.string(), title: z.string(), points: z.int() }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle(context) {
    const { courseId, id, title, points } = context.input;
    const settings = { title, published: true, graded: points > 0, points_max_hundredths: 100 * points };
    const [known] = await rows.byIds(context.tx, [id]);
    if (known !== undefined) await rows.update(context, known, settings);
    else
      await rows.insert(
        context.tx,
        newActivity(context, { id, course_id: courseId, kind: about.kind, text: "", ...settings }),
      );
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
    await recordAllFacts(tx, id);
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
    activityKind({
      about,
      dates: ["dueAt"],
      async facts(database, { id }, studentIds) {
        const [poster] = await rows.byIds(database, [id]);
        return poster?.text ? studentIds.map((each) => [each, { is_started: true }]) : [];
      },
    }),
  ],
};
