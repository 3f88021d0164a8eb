/** Syllabi and other organizational files give no topics and no cards. */

import type { Kysely } from "kysely";
import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { listMaterialOutline, materialIdField } from "#slices/materials/api.ts";
import type { SkillsTables } from "../tables.ts";
import { operation } from "../tables.ts";
import { requestUpdate } from "../updates/requests.ts";

/** The ids of a course's organizational materials. */
export async function organizationalMaterials(database: Database, courseId: string): Promise<Set<string>> {
  const rows = await tablesOf<SkillsTables>(database)
    .selectFrom("material_roles")
    .selectAll()
    .where("course_id", "=", courseId)
    .execute();
  return new Set(rows.flatMap((row) => (row.is_organizational ? row.material_id : [])));
}

/** Replaces the earlier guesses, and leaves what instructors have decided. */
export async function saveGuessedRoles(
  tx: Kysely<SkillsTables>,
  courseId: string,
  materialIds: readonly string[],
): Promise<void> {
  await tx
    .deleteFrom("material_roles")
    .where("course_id", "=", courseId)
    .where("is_manual", "=", false)
    .execute();
  const rows = materialIds.map((id) => ({
    course_id: courseId,
    material_id: id,
    is_organizational: true,
    is_manual: false,
  }));
  if (rows.length > 0)
    await tx
      .insertInto("material_roles")
      .values(rows)
      .onConflict((conflict) => conflict.doNothing())
      .execute();
}

export const listMaterialRoles = operation({
  name: "skills.listMaterialRoles",
  summary: "Lists a course's materials, and which of them are organizational.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    materials: z.array(
      z
        .object({ materialId: z.string(), title: z.string(), isOrganizational: z.boolean() })
        .meta({ id: "MaterialRole" }),
    ),
  }),
  policy: isCourseStaff,
  async handle({ input: { courseId }, db }) {
    const organizational = await organizationalMaterials(db, courseId);
    const outline = await listMaterialOutline(db, courseId);
    return {
      materials: outline.map(({ materialId, title }) => ({
        materialId,
        title,
        isOrganizational: organizational.has(materialId),
      })),
    };
  },
});

/** Topics and cards follow a moment later. */
export const setMaterialRole = operation({
  name: "skills.setMaterialRole",
  summary: "Says whether a material is organizational, like a syllabus. Those give no topics or flashcards.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    materialId: materialIdField,
    isOrganizational: z.boolean(),
  }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle({ input: { courseId, materialId, isOrganizational }, tx, now }) {
    if (!(await listMaterialOutline(tx, courseId)).some((each) => each.materialId === materialId))
      throw refusalOfDecision(denyNotFound("material"));
    const choice = { is_organizational: isOrganizational, is_manual: true };
    await tx
      .insertInto("material_roles")
      .values({ course_id: courseId, material_id: materialId, ...choice })
      .onConflict((conflict) => conflict.columns(["course_id", "material_id"]).doUpdateSet(choice))
      .execute();
    await requestUpdate(tx, { courseId, kind: "skills", dueAt: now });
    return {};
  },
});
