/** A trial slice only declares who reads its rows. Its careless read and export still show no more than that. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sql } from "kysely";
import { z } from "zod";
import { slices as product } from "#app/slices.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { flag, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { personLifeFor, personSectionFor } from "#kernel/declare/person-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { declareTables, type RowsOf, type Table, table } from "#kernel/declare/table.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { withoutHistory } from "#kernel/schema/difference.ts";
import { courseIdField, coursePolicy, only, studies } from "#slices/courses/api.ts";
import { eachCourse } from "#slices/courses/testing.ts";
import { buildPaper, buildPaperExam } from "#slices/paper-exams/fixtures.ts";
import { readersIn } from "./readers.ts";

const tables = declareTables({
  sketches: table({
    columns: { id: text, student_id: text, note: text, is_submitted: flag, is_released: flag },
    key: ["id"],
    personal: ["student_id", "note"],
    person: {
      theirs: ["student_id"],
      shown: "Sketches",
      inView: { once: "is_submitted = 1" },
      releasedOnce: "is_released = 1",
      forStaff: ["note"],
    },
  }),
  dreams: table({
    columns: { id: text, student_id: text },
    key: ["id"],
    personal: ["student_id"],
    person: { theirs: ["student_id"], shown: { by: "all" }, isPrivate: true },
  }),
});
type Tables = RowsOf<typeof tables>;

const sketchesIn = (database: Database) =>
  tablesOf<Tables>(database)
    .selectFrom("sketches")
    .innerJoin("sketches as same", "same.id", "sketches.id")
    .select(["sketches.id", "same.note"])
    .execute();

const reading = (name: string, load: (database: Database) => Promise<unknown>) =>
  operationFor<Tables>()({
    name: `sketches.${name}`,
    summary: "Lists all sketches.",
    kind: "read",
    input: z.strictObject({ courseId: courseIdField }),
    output: z.object({ rows: z.string() }),
    policy: coursePolicy("is a student", only(studies, "Only students have sketches.")),
    handle: async ({ db }) => ({ rows: JSON.stringify(await load(db)) }),
  });

const all = personSectionFor<Tables>()({
  name: "all",
  title: "All",
  page: async ({ db }) => ({
    rows: [...(await sketchesIn(db)), ...(await db.selectFrom("dreams").select("id").execute())],
  }),
});

const trial: Slice = {
  name: "sketches",
  grpcService: "SketchService",
  summary: "Sketches.",
  operations: [
    reading("list", sketchesIn),
    reading("listRaw", (db) => sql`select note from sketches`.execute(tablesOf(db))),
  ],
  person: personLifeFor<Tables>()({ sections: [all] }),
  ...withoutHistory("sketches", tables),
};

test("a table with personal rows that doesn't say who reads them doesn't start", () => {
  const start = (more: Partial<Table>) => () =>
    createRegistry([
      {
        ...trial,
        tables: { ...tables, more: { columns: { id: text }, key: ["id"], personal: [], ...more } },
      },
    ]);
  start({})();
  assert.throws(start({ personal: ["id"] }), /who reads them/);
  assert.throws(start({ columns: { id: text, student_id: text } }), /who reads them/);
  assert.throws(start({ parent: { table: "dreams", column: "id" } }), /who reads them/);
  assert.throws(start({ person: { theirs: ["id"], inView: true } }), /how it's exported/);
  assert.throws(start({ person: { theirs: ["id"], shown: { by: "none" }, inView: true } }), /section none/);
});

const used = product.filter(({ name }) => name !== "identity" && name !== "courses");

eachCourse("declared readers", [...used, trial], (built) => {
  const { ask, inView, exportBy } = readersIn(built);
  const wordsIn = (answer: string) => [...new Set(answer.match(/(?<=zq)[a-z]+/g))].sort().join(" ");

  test("views and exports only get what the table allows, also when the rows are in the cache", async () => {
    const {
      test: school,
      people,
      course: { courseId },
    } = built();
    const student_id = people.student.id;
    const row = { student_id, note: "zqnote", is_submitted: true, is_released: true };
    await school.kernel.store.write(async ({ database }) => {
      const tx = tablesOf<Tables>(database);
      await tx.insertInto("dreams").values({ id: "zqdream", student_id }).execute();
      await tx
        .insertInto("sketches")
        .values([
          { ...row, id: "zqopen" },
          { ...row, id: "zqdraft", is_submitted: false },
          { ...row, id: "zqheld", is_released: false },
        ])
        .execute();
    });
    assert.match(await ask("student", "sketches.list", { courseId }), /zqdraft/);
    assert.equal(wordsIn(await inView("sketches.list", { courseId })), "open");
    await assert.rejects(inView("sketches.listRaw", { courseId }), /personal pages/);
    assert.equal(wordsIn(await exportBy("student")), "draft dream open");
    assert.equal(wordsIn(await exportBy("admin")), "open");
  });

  test("an export has the course grade, but no reason and nothing that reveals an unreleased grade", async () => {
    const {
      test: school,
      people,
      course: { courseId },
    } = built();
    const about = { courseId, studentId: people.student.id, reason: "zqreason" };
    const dueAt = school.clock.now() + 1_000_000;
    const { assignmentId: activityId } = JSON.parse(
      await ask("instructor", "assignments.createAssignment", {
        courseId,
        title: "Essay",
        pointsMax: 10,
        published: true,
        dueAt,
      }),
    );
    await ask("instructor", "activities.setExtension", { ...about, activityId, dueAt: dueAt + 1_000_000 });
    await ask("instructor", "grades.overrideTotal", { ...about, letter: "Incompl." });
    async function finalize() {
      await ask("instructor", "grades.finalizeGrades", { courseId });
      await school.kernel.settle();
      const exported = await exportBy("student");
      assert.doesNotMatch(exported, /zqreason/);
      return exported.match(/\*\*letter:\*\* Incompl/g)?.length;
    }
    assert.equal(await finalize(), 2);
    const { examId } = await buildPaperExam(school, people.instructor.token, { courseId });
    const { answerId } = await buildPaper(school, examId, people.student.id);
    await ask("instructor", "paper-exams.gradePaperAnswer", { answerId, version: 1 });
    assert.equal(await finalize(), 2);
    await ask("instructor", "paper-exams.returnPapers", { examId });
    await school.kernel.settle();
    assert.equal(await finalize(), 4);
  });
});
