import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { reportChunk, reportLinesMax } from "#kernel/imports/csv.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { peopleImporter } from "./importer.ts";

/** Returns the report of an import as chunks of one CSV file. */
export const getPeopleImportReport = operation({
  name: "identity.getPeopleImportReport",
  summary: "Returns the report of an import as CSV, 2,000 lines at a time.",
  kind: "read",
  input: z.strictObject({ importId: idField, cursor: z.string().max(200).optional() }),
  output: z.object({ csv: z.string(), nextCursor: z.string().nullable() }).meta({ id: "PeopleImportReport" }),
  policy: hasRole("admin"),
  async handle({ input, db }) {
    const page = await peopleImporter.lines(db, { ...input, limit: reportLinesMax });
    return reportChunk(page, input.cursor, {
      line: (row) => row.line,
      outcome: (row) => row.outcome,
      name: (row) => row.name,
      email: (row) => row.email,
      roles: (row) => row.roles,
      reason: (row) => row.reason,
      "not applied because": (row) => row.skipped,
    });
  },
});
