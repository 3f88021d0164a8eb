import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { namesOf } from "#slices/identity/api.ts";
import { actsForPerson } from "../policy.ts";
import { ChoiceSource, PurposeName, personOrSelfField } from "../schema.ts";
import { operation } from "../tables.ts";

const HistoryEntry = z
  .object({
    entryId: z.string(),
    purpose: PurposeName,
    isGiven: z.boolean(),
    source: ChoiceSource,
    chosenBy: z.string().meta({ description: "A name. Empty if that person was erased." }),
    chosenAt: z.int().meta({ description: "Milliseconds UTC." }),
    note: z.string(),
  })
  .meta({ id: "ConsentHistoryEntry" });

/** The school's proof of consent (GDPR Article 7(1)). */
export const listChoiceHistory = operation({
  name: "consent.listChoiceHistory",
  summary: "Lists each time that consent was given or withdrawn for a person, latest first.",
  kind: "read",
  input: z.strictObject({ personId: personOrSelfField, ...pageFields }),
  output: pageOf(HistoryEntry),
  policy: actsForPerson,
  underView: "closed",
  async handle({ input, db, found }) {
    const history = db.selectFrom("consent_history").selectAll().where("person_id", "=", found.personId);
    const { items, nextCursor } = await pageById(history, input, "newest first");
    const nameOf = await namesOf(
      db,
      items.map((row) => row.chosen_by),
    );
    return {
      items: items.map((row) => ({
        entryId: row.id,
        purpose: row.purpose,
        isGiven: row.is_given,
        source: row.source,
        chosenBy: nameOf(row.chosen_by),
        chosenAt: row.chosen_at,
        note: row.note,
      })),
      nextCursor,
    };
  },
});
