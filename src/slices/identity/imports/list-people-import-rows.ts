import { z } from "zod";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField } from "../schema.ts";
import { operation, type PeopleImportRowsTable } from "../tables.ts";
import { peopleImporter } from "./importer.ts";
import { importOutcomeField, PeopleImportRow, rolesOfText } from "./schema.ts";

/**
 * Lists the rows of an import in the file's order, as a preview and later as a report. People missing from the file
 * come last.
 */
export const listPeopleImportRows = operation({
  name: "identity.listPeopleImportRows",
  summary: "Lists the lines of an import and what happens to each, optionally only those with one outcome.",
  kind: "read",
  input: z.strictObject({ ...pageFields, importId: idField, outcome: importOutcomeField.optional() }),
  output: pageOf(PeopleImportRow),
  policy: hasRole("admin"),
  async handle({ input, db }) {
    const page = await peopleImporter.lines(db, input);
    return { ...page, items: page.items.map(rowOf) };
  },
});

function rowOf(row: PeopleImportRowsTable): z.output<typeof PeopleImportRow> {
  return {
    line: row.line,
    outcome: row.outcome,
    personId: row.person_id,
    name: row.name,
    email: row.email,
    roles: rolesOfText(row.roles),
    reason: row.reason,
    skipped: row.skipped,
  };
}
