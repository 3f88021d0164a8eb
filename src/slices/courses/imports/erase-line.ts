/** Clears the row of an import when its person is erased. The row stays, so that the report adds up. */
import { rowErasureFor } from "#kernel/declare/person-life.ts";
import { erasedLineReason } from "#slices/identity/api.ts";
import type { CoursesTables } from "../tables.ts";

/** Removes all personal data from a row, and stops it from being applied. */
export const eraseMemberImportRow = rowErasureFor<CoursesTables>()(
  async ({ tx, count }, [importId = "", position = "0"]) => {
    const result = await tx
      .updateTable("roster_import_rows")
      .set({
        person_id: null,
        name: "",
        email: "",
        student_number: null,
        role: null,
        group_name: null,
        said_role: null,
        said_group: null,
        reason: erasedLineReason,
        skipped: null,
        outcome: "invalid",
      })
      .where("import_id", "=", importId)
      .where("position", "=", Number(position))
      .executeTakeFirst();
    count({ rows: Number(result.numUpdatedRows) });
    return false;
  },
);
