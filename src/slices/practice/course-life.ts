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
  async read({ db, courseId }) {
    const rows = await db
      .selectFrom("practice_rules")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("subject_id")
      .execute();
    const extracts = await db
      .selectFrom("practice_extracts")
      .select(["id", "material_id"])
      .where("course_id", "=", courseId)
      .execute();
    const materialIds = new Map(extracts.map(({ id, material_id }) => [id, material_id]));
    // In an export, a rule goes with the thing that it's about. A rule for an extract goes with the extract's material.
    return rows.map((row) => ({ ...row, owner_id: materialIds.get(row.subject_id) ?? row.subject_id }));
  },
  idOf: () => null,
  portable: {
    name: "practice_rules",
    schema: rowSchema(practiceTables.practice_rules, { kind: RuleKind, rule: Rule })
      .extend({ owner_id: z.string() })
      .refine(
        (row) => row.kind === "extract" || row.subject_id === row.owner_id,
        "It's about something else.",
      ),
    max: termsMax,
    owners: ["skill", "question", "page", "file", "link"],
    ownerOf: (row) => row.owner_id,
    isExported: ({ rule }) => rule !== "pinned",
    nameOf: (row) => row.subject_id,
    async adapt({ tx, courseId, mayPublish }, row) {
      // Allowing a question shows its answer key to students in practice, so that takes the right to publish.
      if (row.rule === "allowed" && !mayPublish) return null;
      const own = tx
        .selectFrom("practice_rules")
        .select("rule")
        .where("course_id", "=", courseId)
        .where("subject_id", "=", row.subject_id);
      return (await own.executeTakeFirst()) === undefined ? row : null;
    },
    async remove({ tx, courseId }, ownerId) {
      await tx
        .deleteFrom("practice_rules")
        .where("course_id", "=", courseId)
        .where("subject_id", "=", ownerId)
        .execute();
    },
  },
  async write({ tx, courseId, newIdIfCopied }, rows) {
    // Pins aren't copied, because a pin responds to how one particular class is doing.
    for (const { kind, rule, subject_id } of rows.filter(({ rule }) => rule !== "pinned")) {
      const subjectId = kind === "extract" ? subject_id : newIdIfCopied(subject_id);
      if (subjectId !== null)
        await tx
          .insertInto("practice_rules")
          .values({ kind, rule, course_id: courseId, subject_id: subjectId })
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
