/** A copy of a course keeps its rules and reviewed terms, and makes its own extracts. What students did is never copied. */
import { z } from "zod";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { decisionsIn, storeDecision } from "./guide/decisions.ts";
import { Rule, RuleKind, termsMax } from "./schema.ts";
import type { PracticeTables } from "./tables.ts";
import { practiceTables } from "./tables.ts";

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
  portable: {
    name: "practice_rules",
    schema: rowSchema(practiceTables.practice_rules, { kind: RuleKind, rule: Rule }),
    max: 2 * termsMax,
    isExported: ({ rule }) => rule !== "pinned",
    nameOf: (row) => row.subject_id,
    titleOf: () => "Practice settings",
    path: ({ courseId }) => `/courses/${courseId}/practice/setup`,
    async remove({ tx, courseId }) {
      await tx.deleteFrom("practice_rules").where("course_id", "=", courseId).execute();
    },
  },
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
  portable: {
    name: "flashcards",
    schema: rowSchema(practiceTables.practice_terms, {
      decision: z.enum(["approved", "written"]),
      definition: z.string().max(2_000),
    }),
    max: termsMax,
    owners: ["page", "file", "link"],
    ownerOf: (row) => row.material_id,
    nameOf: (row) => row.id,
    // A term's id comes from its words, so the course may have its own decision on it.
    async adapt({ tx, courseId }, row) {
      const same = tx
        .selectFrom("practice_terms")
        .select("id")
        .where("course_id", "=", courseId)
        .where("id", "=", row.id);
      return (await same.executeTakeFirst()) === undefined ? row : null;
    },
    async remove({ tx, courseId }, materialId) {
      await tx
        .deleteFrom("practice_terms")
        .where("course_id", "=", courseId)
        .where("material_id", "=", materialId)
        .execute();
    },
  },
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
