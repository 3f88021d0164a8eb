/**
 * Writes the log of disclosures (34 CFR 99.32). Repeats share one row for each person, recipient and month, which
 * changes at most once a day. So a busy webhook or tutor costs one lookup, and no write.
 */
import { createHash } from "node:crypto";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import type { Database } from "#engines/store/port.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import type { Services } from "#kernel/declare/services.ts";
import { peopleByIds, schoolDay } from "#slices/identity/api.ts";
import { DisclosureKind, disclosedAtOnceMax, personIdField } from "../schema.ts";
import { consentTablesOf, operation } from "../tables.ts";

export interface Disclosure {
  readonly kind: DisclosureKind;
  /** Whose records were shared. */
  readonly personIds: readonly string[];
  /** A host, a tool or an organization. */
  readonly recipient?: string | undefined;
  /** For a recipient with an account, so that erasing them removes their name. */
  readonly recipientId?: string | undefined;
  /** Repeats with the same key share a row. Default: the month. */
  readonly key?: string;
}

/** No one else may learn that someone asked the tutor. */
const privateKinds: readonly DisclosureKind[] = ["tutor_model", "web_search", "photo_model", "tutor_records"];

interface LogStep {
  readonly tx: Database;
  readonly now: number;
}

/** Logs a disclosure of at most `disclosedAtOnceMax` people, in the caller's transaction. */
export async function logDisclosure({ tx, now }: LogStep, disclosure: Disclosure): Promise<void> {
  const found = await findUnlogged(tx, disclosure, now);
  if (found === null) return;
  const { kind, recipient = "", recipientId = null } = disclosure;
  const { table, id, day } = found;
  const entry = { id, kind, recipient, recipient_id: recipientId, first_day: day, last_day: day };
  await consentTablesOf(tx)
    .insertInto(table)
    .values(found.personIds.map((person_id) => ({ ...entry, person_id })))
    .onConflict((conflict) => conflict.columns(["person_id", "id"]).doUpdateSet({ last_day: day }))
    .execute();
}

/** Null if there is nothing to write. */
async function findUnlogged(database: Database, disclosure: Disclosure, now: number) {
  if (disclosure.personIds.length === 0) return null;
  const day = await schoolDay(database, now);
  const { kind, recipient, recipientId, key = day.slice(0, 7) } = disclosure;
  const id = createHash("sha256")
    .update(JSON.stringify([kind, recipient, recipientId, key]))
    .digest("hex")
    .slice(0, 24);
  const table = privateKinds.includes(kind) ? ("private_disclosures" as const) : ("disclosures" as const);
  const logged = await consentTablesOf(database)
    .selectFrom(table)
    .select("person_id")
    .where("person_id", "in", disclosure.personIds)
    .where("id", "=", id)
    .where("last_day", ">=", day)
    .execute();
  const missing = new Set(disclosure.personIds).difference(new Set(logged.map((row) => row.person_id)));
  // An event can be sent after its person was erased or merged. Their id must not come back.
  const people = await peopleByIds(database, missing);
  const personIds = [...new Set([...people.values()].map((person) => person.mergedIntoId ?? person.id))];
  return personIds.length === 0 ? null : { table, id, day, personIds };
}

export const logDisclosures = operation({
  name: "consent.logDisclosures",
  summary: "Logs that records of these people left the school. Only for Lyceum itself.",
  kind: "command",
  input: z.strictObject({
    kind: DisclosureKind,
    personIds: z.array(personIdField).max(disclosedAtOnceMax).meta({ description: "Whose records left." }),
    recipient: z.string().max(500).optional().meta({ description: "Who received them." }),
    recipientId: personIdField.optional(),
  }),
  output: z.object({}),
  policy: systemOnly,
  async handle(context) {
    context.skipAudit();
    await logDisclosure(context, context.input);
    return {};
  },
});

interface Outside {
  /** A stream must list `logDisclosures` in its `commands`. */
  readonly command: Services["command"];
  readonly now: number;
  read<Result>(work: (database: Database) => Promise<Result>): Promise<Result>;
}

/** The same for any number of people, from a job, schedule or stream. Only starts a transaction if something is new. */
export async function logDisclosureOutside(
  { read, command, now }: Outside,
  disclosure: Omit<Disclosure, "key">,
): Promise<void> {
  const all = [...new Set(disclosure.personIds)];
  for (const batch of batchesOf(all, disclosedAtOnceMax)) {
    const some = { ...disclosure, personIds: batch };
    if ((await read((database) => findUnlogged(database, some, now))) !== null)
      await command(logDisclosures, some);
  }
}
