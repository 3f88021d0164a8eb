/** A trial slice with graded work. Its staff can do anything to it, because it knows nothing of teaching assistants or of histories. */

import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { integer, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { preparedForRow } from "#kernel/declare/prepared.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { withoutHistory } from "#kernel/schema/difference.ts";
import {
  activityKind,
  activityRows,
  activitySubject,
  type FactSource,
  newActivity,
  recordAllFacts,
  recordFacts,
} from "#slices/activities/api.ts";
import { isCourseStaff } from "#slices/courses/api.ts";

const tables = declareTables({
  recitals: table({ columns: { id: text, course_id: text, poem: text }, key: ["id"], personal: [] }),
  recital_verses: table({
    columns: { recital_id: text, course_id: text, verse: text },
    key: ["recital_id", "verse"],
    personal: [],
  }),
  recital_takes: table({
    columns: { recital_id: text, student_id: text, course_id: text, words: text, hundredths: integer },
    key: ["recital_id", "student_id"],
    personal: ["student_id", "words"],
    person: { theirs: ["student_id"], shown: "Recitals", inView: true },
  }),
});
type Tables = RowsOf<typeof tables>;

const operation = operationFor<Tables>();
const rows = activityRows<Tables>()({ table: "recitals", noun: "recital", idField: "id" });
const about = activitySubject("recital", ({ courseId, id }) => `/courses/${courseId}/recitals/${id}`);

const facts: FactSource = async (database, { id }, studentIds) => {
  const takes = tablesOf<Tables>(database)
    .selectFrom("recital_takes")
    .selectAll()
    .where("recital_id", "=", id);
  return (await takes.where("student_id", "in", studentIds).execute()).map(({ student_id, hundredths }) => [
    student_id,
    { is_started: true, is_submitted: true, hundredths, released_at: 0 },
  ]);
};

type Take = Tables["recital_takes"];
type Action = (tx: Step<Tables>["tx"], take: Take) => Promise<unknown>;

const setTakes = (tx: Step<Tables>["tx"], { recital_id }: Take, columns: Partial<Take>) =>
  tx.updateTable("recital_takes").set(columns).where("recital_id", "=", recital_id).execute();

/** What `recitals.act` can do, by name. */
export const actions: Readonly<Record<string, Action>> = {
  async "add a take"(tx, take) {
    await tx.insertInto("recital_takes").values(take).execute();
    await recordFacts(tx, facts, take.recital_id, [take.student_id]);
  },
  "change the poem": (tx, { recital_id }) =>
    tx.updateTable("recitals").set({ poem: "Ode" }).where("id", "=", recital_id).execute(),
  "add a verse": (tx, { recital_id, course_id }) =>
    tx.insertInto("recital_verses").values({ recital_id, course_id, verse: "1" }).execute(),
  "copy a verse": (tx, { recital_id }) =>
    tx
      .insertInto("recital_verses")
      .columns(["recital_id", "course_id", "verse"])
      .expression(tx.selectFrom("recitals").select(["id", "course_id", "poem"]).where("id", "=", recital_id))
      .execute(),
  "empty a take": (tx, take) => setTakes(tx, take, { words: "" }),
  "rewrite a take with a prepared statement": preparedForRow<Tables, Take>()((db, { recital_id, words }) =>
    db.updateTable("recital_takes").set({ words }).where("recital_id", "=", recital_id),
  ),
  "overwrite a take": (tx, take) =>
    tx
      .insertInto("recital_takes")
      .values(take)
      .onConflict((conflict) =>
        conflict.columns(["recital_id", "student_id"]).doUpdateSet({ words: "Other" }),
      )
      .execute(),
  async "change a score"(tx, take) {
    await setTakes(tx, take, { hundredths: 200 });
    await recordFacts(tx, facts, take.recital_id, [take.student_id]);
  },
  async "change all scores"(tx, take) {
    await setTakes(tx, take, { hundredths: 300 });
    await recordAllFacts(tx, take.recital_id);
  },
  "give a take to another": (tx, take) => setTakes(tx, take, { student_id: "another" }),
  "delete the recital": (tx, { recital_id }) =>
    tx.deleteFrom("recitals").where("id", "=", recital_id).execute(),
  "delete the takes": (tx, { recital_id }) =>
    tx.deleteFrom("recital_takes").where("recital_id", "=", recital_id).execute(),
};

const addRecital = operation({
  name: "recitals.addRecital",
  summary: "Adds a recital.",
  kind: "command",
  input: z.strictObject({ courseId: z.string() }),
  output: z.object({ id: z.string() }),
  policy: isCourseStaff,
  async handle(context) {
    const own = { id: context.newId(), course_id: context.input.courseId, kind: about.kind, poem: "Sonnet" };
    const settings = { title: "Recital", published: true, graded: true, points_max_hundredths: 1_000 };
    await rows.insert(context.tx, newActivity(context, { ...own, ...settings }));
    return own;
  },
});

const act = operation({
  name: "recitals.act",
  summary: "Does something to a recital.",
  kind: "command",
  input: z.strictObject({ courseId: z.string(), id: z.string(), studentId: z.string(), action: z.string() }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle({ tx, input: { courseId, id, studentId, action } }) {
    await actions[action]?.(tx, {
      recital_id: id,
      course_id: courseId,
      student_id: studentId,
      words: "Shall I",
      hundredths: 900,
    });
    return {};
  },
});

export const recitalsSlice: Slice = {
  name: "recitals",
  grpcService: "RecitalsService",
  summary: "Poems that students recite.",
  operations: [addRecital, act],
  ...withoutHistory("recitals", tables),
  contributes: [activityKind({ about, dates: ["dueAt"], facts })],
};
