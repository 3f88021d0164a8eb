/** Decides whether a person's data may be used for a purpose. Every use asks here, and so does the privacy page. */

import type { Database } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import type { ChoiceSource, ConsentBasis } from "../schema.ts";
import { consentTablesOf } from "../tables.ts";
import type { Purpose } from "./purpose.ts";

interface Choice {
  readonly isGiven: boolean;
  readonly source: ChoiceSource;
  readonly at: number;
}

export interface Consent {
  readonly isGiven: boolean;
  readonly basis: ConsentBasis;
  /** When it was chosen, in milliseconds UTC. 0 if it wasn't. */
  readonly since: number;
}

interface Facts {
  readonly choice: Choice | undefined;
  readonly isMinor: boolean;
  readonly isGivenByDefault: boolean;
}

/** A refusal always counts. For a minor, neither the default nor their own yes does (GDPR Article 8). */
function decide({ choice, isMinor, isGivenByDefault }: Facts): Consent {
  if (choice !== undefined && !(isMinor && choice.isGiven && choice.source === "self"))
    return { isGiven: choice.isGiven, basis: "choice", since: choice.at };
  if (isMinor) return { isGiven: false, basis: "needs_guardian", since: 0 };
  return { isGiven: isGivenByDefault, basis: "default", since: 0 };
}

/** One person's consent. */
export async function consentOf(database: Database, purpose: Purpose, personId: string): Promise<Consent> {
  return (await loadConsent(database, purpose, [personId])).of(personId);
}

/** Whether one person's data may be used. */
export async function hasConsent(database: Database, purpose: Purpose, personId: string): Promise<boolean> {
  return (await consentOf(database, purpose, personId)).isGiven;
}

/** Those of these people whose data must not be used. */
export async function withoutConsent(
  database: Database,
  purpose: Purpose,
  personIds: readonly string[],
): Promise<Set<string>> {
  if (personIds.length === 0) return new Set();
  const { of } = await loadConsent(database, purpose, personIds);
  return new Set(personIds.filter((id) => !of(id).isGiven));
}

/** With more people than this, one query reads the whole school. */
const idsPerQuery = 500;

/** The consent of these people, or of the whole school. `chosenIds` are those for whom someone has made a choice. */
export async function loadConsent(
  database: Database,
  purpose: Purpose,
  personIds?: readonly string[],
): Promise<{ readonly of: (personId: string) => Consent; readonly chosenIds: readonly string[] }> {
  const among = personIds !== undefined && personIds.length <= idsPerQuery ? personIds : null;
  const { choices, minors, isGivenByDefault } = await readFacts(database, purpose, among);
  return {
    of: (id) => decide({ choice: choices.get(id), isMinor: minors.has(id), isGivenByDefault }),
    chosenIds: [...choices.keys()],
  };
}

async function readFacts(database: Database, purpose: Purpose, among: readonly string[] | null) {
  // Consent also applies while someone views as another person, so these private tables are read even then.
  const db = consentTablesOf(evenInView(database));
  let choices = db.selectFrom("consent_choices").selectAll().where("purpose", "=", purpose.name);
  let minors = db.selectFrom("minors").select("person_id");
  if (among !== null) {
    choices = choices.where("person_id", "in", among);
    minors = minors.where("person_id", "in", among);
  }
  return {
    choices: new Map<string, Choice>(
      (await choices.execute()).map((row) => [
        row.person_id,
        { isGiven: row.is_given, source: row.source, at: row.chosen_at },
      ]),
    ),
    minors: new Set((await minors.execute()).map((row) => row.person_id)),
    isGivenByDefault: await isGivenByDefault(database, purpose),
  };
}

/** What applies to adults who haven't chosen. */
export async function isGivenByDefault(database: Database, { name, mode }: Purpose): Promise<boolean> {
  if (mode === "opt_in") return false;
  const row = await consentTablesOf(database)
    .selectFrom("consent_defaults")
    .select("is_given")
    .where("purpose", "=", name)
    .executeTakeFirst();
  return row?.is_given ?? mode === "opt_out";
}
