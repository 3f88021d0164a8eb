import { z } from "zod";
import { decodeCursor, encodeCursor } from "#kernel/declare/paging.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { peopleImporter } from "./importer.ts";
import {
  ImportInvitations,
  invitationLinksCsv,
  invitationsPerCallMax,
  inviteEach,
} from "./invitation-list.ts";

/**
 * Creates new invitation links for people who were added by an import, 200 at a time. Earlier links stop working.
 * People who have joined are left out. For schools that don't send email.
 */
export const issueImportInvitations = operation({
  name: "identity.issueImportInvitations",
  summary:
    "Returns new invitation links as CSV for people who were added by an import and haven't joined, 200 at a time.",
  kind: "command",
  input: z.strictObject({ importId: idField, cursor: z.string().max(200).optional() }),
  output: ImportInvitations,
  policy: hasRole("admin"),
  async handle(context) {
    const { input, tx } = context;
    const { id } = await peopleImporter.find(tx, input.importId);
    const after = input.cursor === undefined ? -1 : decodeCursor(input.cursor, ["integer"])[0];
    const rows = await tx
      .selectFrom("people_import_rows")
      .innerJoin("people", "people.id", "people_import_rows.person_id")
      .selectAll("people")
      .select("position")
      .where("import_id", "=", id)
      .where("outcome", "=", "add")
      .where("position", ">", after)
      .where("people.active", "=", true)
      .where("people.password_hash", "is", null)
      .orderBy("position")
      .limit(invitationsPerCallMax)
      .execute();
    const last = rows.at(-1);
    const isFull = rows.length === invitationsPerCallMax && last !== undefined;
    return {
      invited: await inviteEach(context, rows),
      nextCursor: isFull ? encodeCursor([last.position]) : null,
      isFirst: after === -1,
    };
  },
  secrets: { csv: ({ output, services }) => invitationLinksCsv(output, services) },
});
