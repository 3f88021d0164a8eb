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

const disclosureColumns = {
  key: ["person_id", "id"],
  theirs: ["person_id"],
  authored: ["recipient_id", "recorded_by"],
} as const;

export const consentPerson = personLifeFor<ConsentTables>()({
  sections: [disclosuresSection],
  tables: {
    consent_defaults: "nobody",
    retention_periods: "nobody",
    consent_choices: {
      key: ["person_id", "purpose"],
      theirs: ["person_id"],
      shown: "Consent",
      whenMerged: "ended",
    },
    consent_history: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["chosen_by"],
      shown: "History of consent",
    },
    minors: { key: ["person_id"], theirs: ["person_id"], shown: "Coming of age" },
    guardians: {
      key: ["student_id", "guardian_id"],
      theirs: ["student_id", "guardian_id"],
      shown: { never: "It only has the ids of two people. The export of observers has their names." },
    },
    disclosures: { ...disclosureColumns, shown: { by: disclosuresSection.name } },
    private_disclosures: {
      ...disclosureColumns,
      shown: "Who received your questions to the tutor",
      leaveOut: ["id", "records", "reason", "basis", "retracted_at"],
      isPrivate: true,
    },
    corrections: {
      key: ["id"],
      theirs: ["person_id"],
      authored: ["requested_by", "answered_by"],
      shown: "Requests to correct a record",
    },
  },
  /** Refusals carry over to the kept account. Consent doesn't, because an admin's merge must not give it. */
  async merge(step, { from, into, by }) {
    const { tx } = step;
    const refusals = await tx
      .deleteFrom("consent_choices")
      .where("person_id", "=", from)
      .where("is_given", "=", 0)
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
