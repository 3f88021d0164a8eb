/**
 * Binds accounts elsewhere to people, by issuer and subject. An email address or a user name never identifies anyone
 * here, because both change and get reused (OpenID Connect Core §5.7). The caller has verified the identity.
 */

import { present } from "#base/assert.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { SchoolRole } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { renewLinksOfNewAdmin } from "../access-tokens/admins-by-token.ts";
import { externalIdentityLinked, personAdded, personJoined, personUpdated } from "../events.ts";
import { accountLinkedMail } from "../mail/mail-texts.ts";
import { postMail } from "../mail/mails.ts";
import { noPassword } from "../passwords/passwords.ts";
import { findPerson, isLastAdmin, setRoles, sortedRoles, tryInsertPerson } from "../people/people.ts";
import { closeLinks } from "../personal-data/close-account.ts";
import type { Person } from "../schema.ts";
import { findSchool } from "../school/school.ts";
import type { ExternalIdentitiesTable, IdentityTables } from "../tables.ts";
import { endOtherAccess } from "../trust/end-other-access.ts";
import { type Causes, credentialOf, recordCredential, type Signature } from "../trust/trusted-credentials.ts";

const externalIdentitiesPerPersonMax = 20;

/**
 * Identifies an account in another system. It includes the protocol, so that an LTI platform can't claim to be the school's
 * identity provider.
 */
export type ExternalIdentity = Readonly<Pick<ExternalIdentitiesTable, "protocol" | "issuer" | "subject">>;

/** An identity that a provider or platform has just vouched for. */
export type VerifiedIdentity = ExternalIdentity & Signature;

/** What these functions need. Commands of every slice have it. */
export type ExternalStep = Pick<Step<never>, "now" | "newId" | "enqueue" | "emit"> & {
  readonly tx: Database;
};

export const linkRefusals = { linked_to_other: "conflict", too_many_links: "failed_precondition" } as const;

/** The person that this identity is linked to, active or not, or null. */
export async function personOfExternal(
  database: Database,
  { protocol, issuer, subject }: ExternalIdentity,
): Promise<Person | null> {
  const db = tablesOf<IdentityTables>(database);
  const row = await db
    .selectFrom("external_identities")
    .innerJoin("people", "people.id", "external_identities.person_id")
    .select(["people.id as id", "people.merged_into as mergedInto"])
    .where("protocol", "=", protocol)
    .where("issuer", "=", issuer)
    .where("subject", "=", subject)
    .executeTakeFirst();
  return row === undefined ? null : findPerson(db, row.mergedInto ?? row.id);
}

/** The person's subject at this issuer, or null. The newest, if they have several. */
export async function subjectOfExternal(
  database: Database,
  { protocol, issuer }: Omit<ExternalIdentity, "subject">,
  personId: string,
): Promise<string | null> {
  const rows = await identitiesOf(database, personId);
  return rows.findLast((row) => row.protocol === protocol && row.issuer === issuer)?.subject ?? null;
}

/** The person's links, oldest first. */
export function identitiesOf(database: Database, personId: string): Promise<ExternalIdentitiesTable[]> {
  return tablesOf<IdentityTables>(database)
    .selectFrom("external_identities")
    .selectAll()
    .where("person_id", "=", personId)
    .orderBy("id")
    .execute();
}

/** Adds a person who will get no invitation, because they sign in elsewhere. Null if the address is taken. */
export async function addExternalPerson(
  { tx, now, newId, emit }: ExternalStep,
  person: {
    readonly name: string;
    readonly email: string;
    readonly roles: readonly SchoolRole[];
    readonly roleSource: string;
  },
): Promise<Person | null> {
  const row = { ...person, id: newId(), passwordHash: null };
  const added = await tryInsertPerson(tablesOf<IdentityTables>(tx), row, now);
  if (added !== null) emit(personAdded, { personId: added.id });
  return added;
}

/**
 * Lets a person sign in with this identity. `label` names its provider for them. People who have used their account
 * before get an email, because they would know if it wasn't them. Refuses with `linkRefusals`.
 */
export async function linkExternal(
  step: ExternalStep,
  { protocol, issuer, subject, ...signature }: VerifiedIdentity,
  { personId, label, causes }: { readonly personId: string; readonly label: string; readonly causes: Causes },
): Promise<void> {
  const { now, newId, emit } = step;
  const tx = tablesOf<IdentityTables>(step.tx);
  const links = await identitiesOf(tx, personId);
  const known = links.find(
    (row) => row.protocol === protocol && row.issuer === issuer && row.subject === subject,
  );
  const id = known?.id ?? newId();
  const { replacesOthers } = await recordCredential(
    tx,
    personId,
    credentialOf.external(id, signature),
    causes,
  );
  if (replacesOthers) await endOtherAccess({ tx, now, emit }, personId, null);
  const owner = await personOfExternal(tx, { protocol, issuer, subject });
  if (owner?.id === personId) return;
  if (owner !== null)
    throw new Refusal(
      "linked_to_other",
      `This ${label} account is linked to another account here. If both are yours, ask an admin to merge them.`,
      { kind: "conflict" },
    );
  if (links.length >= externalIdentitiesPerPersonMax)
    throw new Refusal("too_many_links", "You have too many linked accounts. Unlink one you no longer use.");

  await tx
    .insertInto("external_identities")
    .values({ id, protocol, issuer, subject, person_id: personId, label, linked_at: now, used_at: null })
    .execute();
  emit(externalIdentityLinked, { externalIdentityId: id, personId });

  const person = present(await findPerson(tx, personId), "the person to link has a row");
  if (person.hasJoined) {
    const schoolName = (await findSchool(tx))?.name ?? "";
    const mail = accountLinkedMail({ name: person.name, schoolName }, label);
    const key = `account linked ${id}`;
    await postMail(
      { ...step, tx },
      { personId, key, kind: "message", subject: mail.subject, body: mail.text },
    );
    return;
  }
  await tx.updateTable("people").set({ password_hash: noPassword }).where("id", "=", personId).execute();
  await closeLinks(tx, personId);
  emit(personJoined, { personId });
}

/** Gives a person the roles from their provider. The last admin with a password stays one, whatever the provider says. */
export async function followExternalRoles(
  step: ExternalStep,
  person: Person,
  wanted: readonly SchoolRole[],
  source: string,
): Promise<void> {
  const tx = tablesOf<IdentityTables>(step.tx);
  const roles = sortedRoles((await isLastAdmin(tx, person)) ? [...wanted, "admin"] : wanted);
  if (roles.join() === person.roles.join()) return;
  if (roles.includes("admin") && !person.roles.includes("admin"))
    await renewLinksOfNewAdmin({ ...step, tx }, person, false);
  await setRoles(tx, person.id, roles, source);
  await tx
    .updateTable("people")
    .set((each) => ({ version: each("version", "+", 1) }))
    .where("id", "=", person.id)
    .execute();
  step.emit(personUpdated, { personId: person.id });
}

/** Takes away the roles that `source` gave and no longer names. Someone who is left without one becomes a student. */
export async function withdrawExternalRoles(
  step: ExternalStep,
  person: Person,
  named: readonly SchoolRole[],
  source: string,
): Promise<void> {
  const rows = await tablesOf<IdentityTables>(step.tx)
    .selectFrom("person_roles")
    .selectAll()
    .where("person_id", "=", person.id)
    .execute();
  const kept = rows
    .filter((row) => row.source !== source || named.includes(row.role))
    .map(({ role }) => role);
  await followExternalRoles(step, person, kept.length > 0 ? kept : ["student"], source);
}
