import { z } from "zod";
import { auditPage } from "#kernel/audit/audit-search.ts";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { AuditEntry, auditFilterFields, namedEntries, requireRange } from "./audit-schema.ts";
import { operation } from "./schema.ts";

/** Lists who did what, newest first. */
export const listAuditEntries = operation({
  name: "system.listAuditEntries",
  summary: "Lists the entries of the audit trail, newest first: who did what, when and from where.",
  kind: "read",
  // A search for something rare may have to read two years of commands.
  cost: "heavy",
  input: z.strictObject({ ...pageFields, ...auditFilterFields }),
  output: pageOf(AuditEntry),
  policy: hasRole("admin"),
  examples: [
    { summary: "The latest commands", input: {} },
    { summary: "Who canceled jobs", input: { operation: "system.cancelJob" } },
    { summary: "What was refused on the command line", input: { transport: "cli", outcome: "refused" } },
  ],
  async handle({ input, db, slices }) {
    requireRange(input);
    const { items, nextCursor } = await auditPage(db, input);
    return { items: await namedEntries(db, slices, items, input), nextCursor };
  },
});
