import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { managesCourseOfImport } from "../members/member-policy.ts";
import { operation } from "../tables.ts";
import { memberImporter } from "./importer.ts";
import { MemberImportRow, memberImportIdField, memberImportOutcomeField } from "./schema.ts";
import type { MemberImportRowsTable } from "./tables.ts";

/**
 * Lists the rows of an import in the file's order, as a preview and later as a report. People missing from the file
 * come last.
 */
export const listMemberImportRows = operation({
  name: "courses.listRosterRows",
  summary:
    "Lists the lines of an import of course members and what happens to each, optionally only those with one outcome.",
  kind: "read",
  input: z.strictObject({
    importId: memberImportIdField,
    outcome: memberImportOutcomeField.optional(),
    ...pageFields,
  }),
  output: pageOf(MemberImportRow),
  policy: managesCourseOfImport,
  async handle({ input, db }) {
    const page = await memberImporter.lines(db, input);
    return { ...page, items: page.items.map(rowOf) };
  },
});

function rowOf(row: MemberImportRowsTable): z.output<typeof MemberImportRow> {
  return {
    line: row.line,
    outcome: row.outcome,
    personId: row.person_id,
    name: row.name,
    email: row.email,
    role: row.role,
    group: row.group_name,
    sections: row.sections ?? null,
    reason: row.reason,
    skipped: row.skipped,
  };
}
