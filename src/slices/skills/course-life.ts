/** A copy of a course keeps its skills and all that instructors have edited. The rest is derived again. */
import { z } from "zod";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { portableSkills } from "./map/portable-skills.ts";
import { skillRows } from "./map/skills.ts";
import type { SkillsTables } from "./tables.ts";
import { skillsTables } from "./tables.ts";

const part = coursePartFor<SkillsTables>();

const skills = part({
  choice: "outline",
  rowsEach: 1,
  read: ({ db, courseId }) => skillRows(db, courseId),
  idOf: (row) => row.id,
  portable: portableSkills,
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

/** A task's id starts with that of its question, problem or assignment. */
const ownerOfTask = ({ task_id }: { readonly task_id: string }) => task_id.slice(0, 36);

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
  portable: {
    name: "skill_matches",
    schema: rowSchema(skillsTables.skill_matches, {
      kind: z.enum(["question", "criterion"]),
      is_manual: reset(true),
    }),
    max: 200,
    owners: "any",
    ownerOf: ownerOfTask,
    nameOf: (row) => row.task_id,
  },
  async write({ tx, courseId, newIdIfCopied, relinked }, rows) {
    const copies = rows
      .filter((row) => newIdIfCopied(ownerOfTask(row)) !== null)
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
  portable: {
    name: "material_role",
    schema: rowSchema(skillsTables.material_roles, {}),
    max: 1,
    owners: ["page", "file", "link"],
    ownerOf: (row) => row.material_id,
  },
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
