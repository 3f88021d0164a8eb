import type { Kysely } from "kysely";
import { z } from "zod";
import { gather } from "#kernel/contributions/point.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { namesOf } from "#slices/identity/api.ts";
import { actsForPerson } from "../policy.ts";
import { DisclosureKind, LegalBasis, personOrSelfField } from "../schema.ts";
import { type ConsentTables, type DisclosuresTable, operation } from "../tables.ts";

const manualText = (what: string) =>
  z
    .string()
    .nullable()
    .meta({ description: `${what}, if staff recorded it by hand.` });

const DisclosureEntry = z
  .object({
    disclosureId: z.string(),
    kind: DisclosureKind,
    recipient: z.string().meta({ description: "Empty for a person who was erased." }),
    firstDay: z.string().meta({ description: "In the school's time zone: `2026-10-21`." }),
    lastDay: z.string().meta({ description: "Later than the first if it was repeated." }),
    records: manualText("What was shared"),
    reason: manualText("Why the recipient needed it"),
    basis: LegalBasis.nullable(),
    isRetracted: z.boolean().meta({ description: "Whether it was recorded by mistake." }),
  })
  .meta({ id: "DisclosureEntry" });

/** Guardians and admins don't get the entries about the tutor. */
export const listDisclosures = operation({
  name: "consent.listDisclosures",
  summary: "Lists who has received a person's records, and when. Latest first.",
  kind: "read",
  input: z.strictObject({ personId: personOrSelfField, ...pageFields }),
  output: pageOf(DisclosureEntry),
  policy: actsForPerson,
  underView: "closed",
  async handle({ input: { cursor, limit }, db, found: { personId, capacity } }) {
    const tables =
      capacity === "self" ? (["disclosures", "private_disclosures"] as const) : (["disclosures"] as const);
    const rows = await gather<(typeof tables)[number], DisclosuresTable>(tables, (table) => {
      const own = db.selectFrom(table).selectAll().where("person_id", "=", personId);
      const page = own
        .orderBy("first_day", "desc")
        .orderBy("id", "desc")
        .limit(limit + 1);
      if (cursor === undefined) return page.execute();
      const [day, id] = decodeCursor(cursor, ["text", "text"]);
      return page
        .where((row) => row("first_day", "<", day).or(row("first_day", "=", day).and("id", "<", id)))
        .execute();
    });
    const position = (row: DisclosuresTable) => row.first_day + row.id;
    rows.sort((one, other) => (position(one) < position(other) ? 1 : -1));
    return cutPage(rows, limit, (row) => [row.first_day, row.id], await entryMaker(db, rows));
  },
});

/** Returns a function that turns these rows into entries with the names of their recipients. */
export async function entryMaker(db: Kysely<ConsentTables>, rows: readonly DisclosuresTable[]) {
  const nameOf = await namesOf(
    db,
    rows.flatMap((row) => row.recipient_id ?? []),
  );
  return (row: DisclosuresTable): z.output<typeof DisclosureEntry> => ({
    disclosureId: row.id,
    kind: row.kind,
    recipient: row.recipient_id === null ? row.recipient : nameOf(row.recipient_id),
    firstDay: row.first_day,
    lastDay: row.last_day,
    records: row.records,
    reason: row.reason,
    basis: row.basis,
    isRetracted: row.retracted_at !== null,
  });
}
