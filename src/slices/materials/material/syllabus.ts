/** A course's syllabus is one of its materials, so it's published, searched and copied like any other. */
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { materialUpdated } from "../events.ts";
import { materialRows } from "../policy.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";

/** Makes way for a new syllabus. A removed one loses its mark too, so that restoring it can't make two. */
export async function unmarkOtherSyllabus(
  { tx, actor, now, emit }: Pick<Step<MaterialsTables>, "tx" | "now" | "emit"> & { readonly actor: Actor },
  { id, course_id: courseId }: Pick<MaterialsTable, "id" | "course_id">,
): Promise<void> {
  const other = await tx
    .selectFrom("materials")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("is_syllabus", "=", true)
    .where("id", "!=", id)
    .executeTakeFirst();
  if (other === undefined) return;
  await materialRows.update({ tx, actor, now }, other, { is_syllabus: false });
  if (other.removed_at === null) emit(materialUpdated, { materialId: other.id, courseId });
}

/** An import only brings its syllabus to a course that has none. */
export async function markImportedSyllabus(
  tx: Step<MaterialsTables>["tx"],
  { id, course_id }: Pick<MaterialsTable, "id" | "course_id">,
): Promise<void> {
  const marked = await tx
    .selectFrom("materials")
    .select(["id", "removed_at"])
    .where("course_id", "=", course_id)
    .where("is_syllabus", "=", true)
    .executeTakeFirst();
  if (marked?.removed_at === null) return;
  if (marked !== undefined)
    await tx.updateTable("materials").set({ is_syllabus: false }).where("id", "=", marked.id).execute();
  await tx.updateTable("materials").set({ is_syllabus: true }).where("id", "=", id).execute();
}
