/** How much storage courses use: files, earlier revisions, images and captions. */
import type { Kysely } from "kysely";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";

type Db = Kysely<MaterialsTables>;

/** What operations that add a file to a course declare. */
export const storageRefusals = { course_storage_full: "too_large" } as const;

const tablesWithFiles = ["material_revisions", "material_page_images", "material_captions"] as const;

/** The bytes that one material uses, or would use again if it was restored. */
export async function bytesOfMaterial(db: Db, row: MaterialsTable): Promise<number> {
  let sum = row.bytes;
  for (const table of tablesWithFiles)
    for (const { bytes } of await db
      .selectFrom(table)
      .select("bytes")
      .where("material_id", "=", row.id)
      .execute())
      sum += bytes;
  return sum;
}

/** Bytes used by each course, without removed materials. Courses without any may be missing. */
export async function bytesByCourse(
  db: Db,
  courseIds: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const found = new Map<string, number>();
  const add = (rows: readonly { readonly course_id: string; readonly bytes: number }[]) => {
    for (const { course_id, bytes } of rows)
      found.set(course_id, (found.get(course_id) ?? 0) + Number(bytes));
  };
  add(
    await db
      .selectFrom("materials")
      .select((each) => ["course_id", each.fn.sum<number>("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .where("removed_at", "is", null)
      .groupBy("course_id")
      .execute(),
  );
  for (const table of tablesWithFiles)
    add(
      await db
        .selectFrom(table)
        .innerJoin("materials", "materials.id", `${table}.material_id`)
        .select((each) => [
          "materials.course_id as course_id",
          each.fn.sum<number>(`${table}.bytes`).as("bytes"),
        ])
        .where("materials.course_id", "in", courseIds)
        .where("materials.removed_at", "is", null)
        .groupBy("materials.course_id")
        .execute(),
    );
  return found;
}
