import { z } from "zod";
import { decodeCursor, encodeCursor } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import {
  ImportInvitations,
  invitationLinksCsv,
  invitationsPerCallMax,
  inviteAgain,
} from "#slices/identity/api.ts";
import { operation } from "../tables.ts";
import { memberImportIdField } from "./schema.ts";

/**
 * Creates new invitation links for people who were added by an import, 200 at a time. Earlier links stop working.
 * People who have joined are left out. For schools that don't send email.
 */
export const issueMemberImportInvitations = operation({
  name: "courses.issueRosterInvitations",
  summary:
    "Returns new invitation links as CSV for people who were added to the school by an import of course members, 200 at a time.",
  kind: "command",
  input: z.strictObject({ importId: memberImportIdField, cursor: z.string().max(200).optional() }),
  output: ImportInvitations,
  policy: hasRole("admin"),
  async handle({ input, tx, now, newId, actor }) {
    const after = input.cursor === undefined ? -1 : decodeCursor(input.cursor, ["integer"])[0];
    const rows = await tx
      .selectFrom("roster_import_rows")
      .select(["position", "person_id"])
      .where("import_id", "=", input.importId)
      .where("outcome", "=", "unknown")
      .where("person_id", "is not", null)
      .where("position", ">", after)
      .orderBy("position")
      .limit(invitationsPerCallMax)
      .execute();
    const last = rows.at(-1);
    const isFull = rows.length === invitationsPerCallMax && last !== undefined;
    return {
      invited: await inviteAgain(
        { tx, now, newId, actor },
        rows.flatMap(({ person_id }) => person_id ?? []),
      ),
      nextCursor: isFull ? encodeCursor([last.position]) : null,
      isFirst: after === -1,
    };
  },
  secrets: { csv: ({ output, services }) => invitationLinksCsv(output, services) },
});
