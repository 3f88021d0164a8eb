import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole } from "#kernel/declare/policy.ts";
import { applyRefusals } from "#kernel/imports/importer.ts";
import { demandSignInForAdmins } from "../access-tokens/admins-by-token.ts";
import { mailsInvitation } from "../invitations/invitations-by-mail.ts";
import { byMailField, idField } from "../schema.ts";
import { type IdentityTables, operation } from "../tables.ts";
import { peopleImporter } from "./importer.ts";
import { needsConfirmation } from "./limits.ts";
import { PeopleImport } from "./schema.ts";

/**
 * Starts to apply the import as previewed. A job applies one row after the other and finishes even if nodes fail. Only
 * one import runs at a time.
 */
export const applyPeopleImport = operation({
  name: "identity.applyPeopleImport",
  summary: "Applies an import of people as previewed. Large numbers of deactivations must be confirmed.",
  kind: "command",
  input: z.strictObject({
    importId: idField,
    byMail: byMailField,
    confirmDeactivations: z.int().nonnegative().optional().meta({
      description:
        "The number of deactivations. Required for more than 20, or more than 5% of active accounts.",
    }),
  }),
  output: PeopleImport,
  policy: hasRole("admin"),
  refusals: {
    ...applyRefusals,
    confirm_deactivations: "failed_precondition",
  },
  prepare: async ({ input, services }) => ({ byMail: mailsInvitation(input.byMail, services) }),
  handle: (context) =>
    peopleImporter.apply(context, async (row) => {
      const { input, facts, tx, actor } = context;
      if (
        needsConfirmation(row.deactivations, row.active_people) &&
        input.confirmDeactivations !== row.deactivations
      ) {
        const message = `This would deactivate ${row.deactivations} of ${row.active_people} accounts. Enter that number to confirm.`;
        throw new Refusal("confirm_deactivations", message, {
          problems: [{ field: "confirmDeactivations", message }],
        });
      }
      demandSignInForAdmins(actor, (await makesAdmins(tx, row.id)) ? ["admin"] : []);
      return { by_mail: facts.byMail };
    }),
});

/** Whether the import would create new admins. */
async function makesAdmins(db: Kysely<IdentityTables>, importId: string): Promise<boolean> {
  const row = await db
    .selectFrom("people_import_rows as row")
    .select("position")
    .where("import_id", "=", importId)
    .where("outcome", "in", ["add", "change"])
    .where("roles", "like", "%admin%")
    .where(({ not, exists, selectFrom }) =>
      not(
        exists(
          selectFrom("person_roles")
            .select("role")
            .whereRef("person_roles.person_id", "=", "row.person_id")
            .where("role", "=", "admin"),
        ),
      ),
    )
    .limit(1)
    .executeTakeFirst();
  return row !== undefined;
}
