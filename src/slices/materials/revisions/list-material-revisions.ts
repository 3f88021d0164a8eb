import { z } from "zod";
import { peopleByIds } from "#slices/identity/api.ts";
import { accessOf } from "../contents/release.ts";
import { asPastRevision, fileOfRevision } from "../material/materials.ts";
import { changesMaterial } from "../policy.ts";
import { MaterialRevision, materialIdField, revisionsMax } from "../schema.ts";
import { operation } from "../tables.ts";

/** Lists the revisions of a material, newest first, with who made each. */
export const listMaterialRevisions = operation({
  name: "materials.listMaterialRevisions",
  summary: "Lists the revisions of a material, newest first.",
  kind: "read",
  input: z.strictObject({ materialId: materialIdField }),
  output: z.object({ items: z.array(MaterialRevision) }),
  policy: changesMaterial,
  async handle({ found: { row: current }, db }) {
    const past = await db
      .selectFrom("material_revisions")
      .selectAll()
      .where("material_id", "=", current.id)
      .orderBy("revision", "desc")
      .limit(revisionsMax)
      .execute();
    const rows = [asPastRevision(current), ...past];
    const people = await peopleByIds(
      db,
      rows.map(({ made_by }) => made_by),
    );
    return {
      items: rows.map((row) => ({
        revision: row.revision,
        isCurrent: row.revision === current.revision,
        file: fileOfRevision(row),
        url: row.url === "" ? null : row.url,
        pages: row.pages,
        note: row.note,
        madeBy: { personId: row.made_by, name: people.get(row.made_by)?.name ?? "" },
        madeAt: row.made_at,
        access: row.revision === current.revision ? ("current" as const) : accessOf(row),
      })),
    };
  },
});
