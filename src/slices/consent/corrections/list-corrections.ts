/** Requests to correct a record: those about one person, and the school's queue. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { PersonName } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { actsForPerson, seesPrivacy } from "../policy.ts";
import { CorrectionState, correctionDueMs, personOrSelfField, timeField, waitingStates } from "../schema.ts";
import { type ConsentTables, type CorrectionsTable, operation } from "../tables.ts";

const Correction = z
  .object({
    correctionId: z.string(),
    person: PersonName,
    record: z.string(),
    reason: z.string(),
    requestedAt: timeField,
    state: CorrectionState,
    dueAt: z.int().nullable().meta({ description: "When the school should answer, in milliseconds UTC." }),
    answer: z.string().nullable(),
    statement: z.string().nullable().meta({ description: "The person's comment on a record that stays." }),
  })
  .meta({ id: "Correction" });

async function shown(
  db: Kysely<ConsentTables>,
  { items, nextCursor }: { readonly items: readonly CorrectionsTable[]; readonly nextCursor: string | null },
) {
  const nameOf = await namesOf(
    db,
    items.map((row) => row.person_id),
  );
  return {
    items: items.map((row) => ({
      correctionId: row.id,
      person: { personId: row.person_id, name: nameOf(row.person_id) },
      record: row.record,
      reason: row.reason,
      requestedAt: row.requested_at,
      state: row.state,
      dueAt: waitingStates.includes(row.state) ? row.changed_at + correctionDueMs : null,
      answer: row.answer,
      statement: row.statement,
    })),
    nextCursor,
  };
}

export const listCorrections = operation({
  name: "consent.listCorrections",
  summary: "Lists the requests to correct a person's records, with the school's answers. Latest first.",
  kind: "read",
  input: z.strictObject({ personId: personOrSelfField, ...pageFields }),
  output: pageOf(Correction),
  policy: actsForPerson,
  underView: "closed",
  async handle({ input, db, found }) {
    const own = db.selectFrom("corrections").selectAll().where("person_id", "=", found.personId);
    return shown(db, await pageById(own, input, "newest first"));
  },
});

export const listWaitingCorrections = operation({
  name: "consent.listWaitingCorrections",
  summary: "Lists the requests to correct a record that the school has yet to answer, oldest first.",
  kind: "read",
  input: z.strictObject({ ...pageFields }),
  output: pageOf(Correction),
  policy: seesPrivacy,
  async handle({ input, db }) {
    const waiting = db.selectFrom("corrections").selectAll().where("state", "in", waitingStates);
    return shown(db, await pageById(waiting, input, "oldest first"));
  },
});
