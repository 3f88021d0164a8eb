/** A copy of a course keeps its rules and reviewed terms, and makes its own extracts. What students did is never copied. */
import { type Kysely, sql } from "kysely";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { dropSource } from "./extracts/read-materials.ts";
import { decisionsIn, storeDecision } from "./guide/decisions.ts";
import type { PracticeTables } from "./tables.ts";

const rowsAtOnce = 200;

/** Each table's key after `course_id`. */
const keys = {
  practice_answers: ["round_id", "position"],
  practice_rounds: ["id"],
  practice_cards: ["person_id", "card_id"],
  practice_suggestions: ["person_id", "day", "step_id"],
  practice_rules: ["subject_id"],
  practice_terms: ["id"],
  practice_reports: ["subject_id", "person_id"],
} as const;

const rules = coursePartFor<PracticeTables>()({
  choice: "practice",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("practice_rules")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("subject_id")
      .execute(),
  idOf: () => null,
  async write({ tx, courseId, newIdIfCopied }, rows) {
    // A pin is about how one class is doing.
    for (const row of rows.filter(({ rule }) => rule !== "pinned")) {
      const subjectId = row.kind === "extract" ? row.subject_id : newIdIfCopied(row.subject_id);
      if (subjectId !== null)
        await tx
          .insertInto("practice_rules")
          .values({ ...row, course_id: courseId, subject_id: subjectId })
          .execute();
    }
  },
});

const terms = coursePartFor<PracticeTables>()({
  choice: "practice",
  rowsEach: 1,
  read: ({ db, courseId }) => decisionsIn(db, courseId),
  idOf: () => null,
  async write({ tx, courseId, newIdIfCopied }, rows) {
    for (const row of rows) {
      const materialId = newIdIfCopied(row.material_id);
      if (materialId !== null)
        await storeDecision(tx, {
          ...row,
          course_id: courseId,
          material_id: materialId,
          skill_id: newIdIfCopied(row.skill_id) ?? "",
        });
    }
  },
});

export const practiceLife = courseLifeFor<PracticeTables>()({
  parts: [rules, terms],
  async purge({ tx }, courseId) {
    for (const [table, key] of Object.entries(keys))
      if (await dropSome(tx, courseId, table, key)) return true;
    const source = await tx
      .selectFrom("practice_sources")
      .select("material_id")
      .where("course_id", "=", courseId)
      .limit(1)
      .executeTakeFirst();
    if (source !== undefined) await dropSource(tx, courseId, source.material_id);
    return source !== undefined;
  },
});

async function dropSome(tx: Kysely<PracticeTables>, courseId: string, table: string, key: readonly string[]) {
  const db = tx as unknown as Kysely<Record<string, Record<string, string>>>;
  const some = db.selectFrom(table).select(key).where("course_id", "=", courseId).limit(rowsAtOnce);
  const { numDeletedRows } = await db
    .deleteFrom(table)
    .where("course_id", "=", courseId)
    .where(sql<boolean>`(${sql.join(key.map((column) => sql.ref(column)))}) in ${some}`)
    .executeTakeFirstOrThrow();
  return numDeletedRows > 0n;
}
