/** Clears the row of an import when its person is erased. The row stays, so that the report adds up. */
import { rowErasureFor } from "#kernel/declare/person-life.ts";
import type { IdentityTables } from "../tables.ts";

/** The reason shown in a cleared row. The row may have been about a different person with the same name as the erased one. */
export const erasedLineReason =
  "Someone with this name or email address was erased. If this is a different person, import the file again.";

/** Removes all personal data from a row, and stops it from being applied. */
export const eraseImportRow = rowErasureFor<IdentityTables>()(
  async ({ tx, count }, [importId = "", position = "0"]) => {
    const reason = erasedLineReason;
    const result = await tx
      .updateTable("people_import_rows")
      .set({
        person_id: null,
        name: "",
        email: "",
        said_name: "",
        student_number: null,
        reason,
        outcome: "invalid",
      })
      .where("import_id", "=", importId)
      .where("position", "=", Number(position))
      .executeTakeFirst();
    count({ rows: Number(result.numUpdatedRows) });
    return false;
  },
);
