import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { denyNotFound, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { personExported } from "../events.ts";
import { findPerson } from "../people/people.ts";
import { exportsPerson } from "../people/person-policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";

/** How long the archive can be downloaded. It is created for each download, so no copy is stored. */
const exportHoldsMs = dayMs;
/** How many expired export permissions are deleted each time a new one is created. */
const endedAtOnce = 100;

/**
 * Allows you to download everything the school stores about you. Admins can do it for anyone. It is a command, so that
 * the audit trail records it. `getPersonExport` then returns the data.
 */
export const exportPerson = operation({
  name: "identity.exportPerson",
  summary: "Starts an export of your data or, for admins, of someone else's.",
  kind: "command",
  input: z.strictObject({
    personId: idField.optional().meta({ description: "The person to export. Admins only. Default: you." }),
  }),
  output: z
    .object({
      exportId: z.string().meta({ description: "Download the archive with `getPersonExport`." }),
      personId: z
        .string()
        .meta({ description: "The person whose data this is. For a merged account, the one that was kept." }),
      expiresAt: z.int().meta({ description: "When the download expires, in milliseconds UTC." }),
    })
    .meta({ id: "PersonExport" }),
  policy: exportsPerson,
  async handle({ input, actor, tx, now, newId, emit }) {
    const by = personOf(actor).personId;
    const person = await findPerson(tx, input.personId ?? by);
    if (person === null) throw refusalOfDecision(denyNotFound("person"));
    // The data of a merged account is in the one that was kept.
    const personId = person.mergedIntoId ?? person.id;
    const ended = await tx
      .selectFrom("person_exports")
      .select("id")
      .where("expires_at", "<", now)
      .orderBy("expires_at")
      .limit(endedAtOnce)
      .execute();
    if (ended.length > 0)
      await tx
        .deleteFrom("person_exports")
        .where(
          "id",
          "in",
          ended.map(({ id }) => id),
        )
        .execute();
    const row = {
      id: newId(),
      person_id: personId,
      asked_by: by,
      asked_at: now,
      expires_at: now + exportHoldsMs,
    };
    await tx.insertInto("person_exports").values(row).execute();
    if (personId !== by) emit(personExported, { personId, adminId: by });
    return { exportId: row.id, personId, expiresAt: row.expires_at };
  },
});
