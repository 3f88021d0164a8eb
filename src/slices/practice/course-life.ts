/** A copy of a course keeps its rules and reviewed terms, and makes its own extracts. What students did is never copied. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { decisionsIn, storeDecision } from "./guide/decisions.ts";
import type { PracticeTables } from "./tables.ts";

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
});
