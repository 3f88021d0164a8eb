/** Choices, disclosures and requests belong to the person they're about. Others in them lose their names when erased. */
import { personLifeFor, personSectionFor } from "#kernel/declare/person-life.ts";
import { saveChoice } from "./choices/change.ts";
import { entryMaker } from "./disclosures/list-disclosures.ts";
import type { ConsentTables } from "./tables.ts";

const disclosuresSection = personSectionFor<ConsentTables>()({
  name: "disclosures",
  title: "Who received your records",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("disclosures")
      .selectAll()
      .where("person_id", "=", personId)
      .orderBy("first_day")
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return { rows: rows.map(await entryMaker(db, rows)) };
  },
});

export const consentPerson = personLifeFor<ConsentTables>()({
  sections: [disclosuresSection],
  /** Refusals carry over to the kept account. Consent doesn't, because an admin's merge must not give it. */
  async merge(step, { from, into, by }) {
    const { tx } = step;
    const refusals = await tx
      .deleteFrom("consent_choices")
      .where("person_id", "=", from)
      .where("is_given", "=", false)
      .returning("purpose")
      .execute();
    for (const { purpose } of refusals)
      await saveChoice(step, purpose, { personId: into, isGiven: false, source: "merge", by });
    // No one can be their own guardian.
    await tx
      .deleteFrom("guardians")
      .where("guardian_id", "in", [from, into])
      .where("student_id", "in", [from, into])
      .execute();
    return false;
  },
});
