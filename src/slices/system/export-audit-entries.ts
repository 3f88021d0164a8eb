import { z } from "zod";
import { auditPage } from "#kernel/audit/audit-search.ts";
import { csvText } from "#kernel/csv/csv-text.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { type AuditEntry, auditFilterFields, namedEntries, requireRange } from "./audit-schema.ts";
import { operation } from "./schema.ts";

/** Rows per answer. */
const exportLinesMax = 5_000;

const titles = [
  ...["time (UTC)", "actor", "actor's name", "command", "outcome"],
  ...["about", "ids", "transport", "address", "client", "request"],
];

/** Returns the audit trail as CSV, in several chunks of one file if it is long. */
export const exportAuditEntries = operation({
  name: "system.exportAuditEntries",
  summary: "Returns the audit trail as CSV, newest first, 5,000 lines at a time.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({
    ...auditFilterFields,
    cursor: z
      .string()
      .max(1_000)
      .optional()
      .meta({ description: "The `nextCursor` from the previous part. Leave out for the first one." }),
  }),
  output: TextFile.extend({
    nextCursor: z.string().nullable().meta({ description: "Null in the last part." }),
  }).meta({ id: "AuditExport" }),
  policy: hasRole("admin"),
  examples: [{ summary: "Everything that one person did", input: { actor: "person:01890a5d-ac96-774b" } }],
  async handle({ input, db, slices }) {
    requireRange(input);
    const { items, nextCursor } = await auditPage(db, { ...input, limit: exportLinesMax });
    const lines = (await namedEntries(db, slices, items, input)).map(lineOf);
    return {
      fileName: "audit-trail.csv",
      mediaType: "text/csv",
      text: csvText(input.cursor === undefined ? [titles, ...lines] : lines),
      nextCursor,
    };
  },
});

function lineOf(entry: AuditEntry): (string | null)[] {
  const {
    actor,
    actorName,
    operation: command,
    outcome,
    about,
    transport,
    address,
    agent,
    requestId,
  } = entry;
  return [
    ...[new Date(entry.at).toISOString(), actor, actorName, command, outcome],
    // Things without a name are in the column with the ids.
    about
      .flatMap(({ field, name }) => (name === null ? [] : [`${field.replace(/Id$/, "")}: ${name}`]))
      .join("; "),
    about.map(({ field, id }) => `${field}=${id}`).join(" "),
    ...[transport, address, agent, requestId],
  ];
}
