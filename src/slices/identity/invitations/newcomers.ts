/** Adds people to the school for another slice, when a course's list names someone new. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Step } from "#kernel/declare/step.ts";
import { personAdded } from "../events.ts";
import { type InvitedPerson, inviteEach } from "../imports/invitation-list.ts";
import { tryInsertPerson } from "../people/people.ts";
import type { IdentityTables } from "../tables.ts";
import { insertInvitation, mailInvitation } from "./invitations.ts";

interface Asking {
  readonly tx: Database;
  readonly actor: Actor;
}

type NewcomerStep = Pick<Step<never>, "now" | "newId" | "enqueue" | "emit"> & { readonly tx: Database };

interface Newcomer {
  readonly name: string;
  readonly studentNumber?: string;
  readonly email: string;
  readonly role?: "student" | "instructor";
  readonly byMail: boolean;
}

/** Adds a person with an invitation, by email if requested. Returns null if the address is already taken. */
export async function inviteNewcomer(
  { tx, ...step }: NewcomerStep,
  { byMail, role = "student", ...person }: Newcomer,
): Promise<string | null> {
  const own = { ...step, tx: tablesOf<IdentityTables>(tx) };
  const { now, newId, emit } = step;
  const input = { id: newId(), ...person, roles: [role], passwordHash: null } as const;
  const added = await tryInsertPerson(own.tx, input, now);
  if (added === null) return null;
  const invitation = await insertInvitation(own.tx, { id: newId(), personId: added.id, now });
  if (byMail) await mailInvitation(own, invitation);
  emit(personAdded, { personId: added.id });
  return added.id;
}

/** New invitations for the people who have an active account and haven't joined yet. */
export async function inviteAgain(
  { tx, now, newId, actor }: Pick<Step<never>, "now" | "newId"> & Asking,
  personIds: readonly string[],
): Promise<InvitedPerson[]> {
  if (personIds.length === 0) return [];
  const db = tablesOf<IdentityTables>(tx);
  const people = await db
    .selectFrom("people")
    .selectAll()
    .where("id", "in", personIds)
    .where("active", "=", true)
    .where("password_hash", "is", null)
    .orderBy("name_key")
    .orderBy("id")
    .execute();
  return inviteEach({ tx: db, now, newId, actor }, people);
}
