/** A copy of a course keeps its skills and all that instructors have edited. The rest is derived again. */
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { skillRows } from "./map/skills.ts";
import type { SkillsTables } from "./tables.ts";

const part = coursePartFor<SkillsTables>();

const skills = part({
  choice: "outline",
  rowsEach: 1,
  read: ({ db, courseId }) => skillRows(db, courseId),
  idOf: (row) => row.id,
  async write({ tx, courseId, by, now, newIdOf, newIdIfCopied, relinked }, rows) {
    for (const row of rows) {
      const moduleId = row.module_id === "" ? "" : newIdIfCopied(row.module_id);
      const sources = row.sources.flatMap((source) => {
        const materialId = newIdIfCopied(source.materialId);
        return materialId === null ? [] : { ...source, materialId };
      });
      // Without its materials, a skill that was hidden with them would show.
      if (moduleId === null || (sources.length === 0 && row.sources.length > 0)) continue;
      await tx
        .insertInto("skills")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          origin: relinked(row.origin),
          ...(row.merged_into && { merged_into: newIdIfCopied(row.merged_into) }),
          outline: relinked(row.outline),
          module_id: moduleId,
          sources,
          prerequisites: row.prerequisites.flatMap((id) => newIdIfCopied(id) ?? []),
          updated_by: by,
          updated_at: now,
        })
        .execute();
    }
  },
});

const chosenMatches = part({
  choice: "outline",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("skill_matches")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("is_manual", "=", true)
      .orderBy("task_id")
      .execute(),
  idOf: () => null,
  async write({ tx, courseId, newIdIfCopied, relinked }, rows) {
    const copies = rows
      .filter((row) => relinked(row.task_id) !== row.task_id)
      .map((row) => ({
        ...row,
        course_id: courseId,
        task_id: relinked(row.task_id),
        skill_id: newIdIfCopied(row.skill_id),
      }));
    if (copies.length > 0) await tx.insertInto("skill_matches").values(copies).execute();
  },
});

const chosenRoles = part({
  choice: "outline",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("material_roles")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("material_id")
      .execute(),
  idOf: () => null,
  async write({ tx, courseId, newIdIfCopied }, rows) {
    for (const row of rows) {
      const materialId = newIdIfCopied(row.material_id);
      if (materialId !== null)
        await tx
          .insertInto("material_roles")
          .values({ ...row, course_id: courseId, material_id: materialId })
          .execute();
    }
  },
});

export const skillsLife = courseLifeFor<SkillsTables>()({
  parts: [skills, chosenMatches, chosenRoles],
});
