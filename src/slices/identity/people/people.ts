/** Reads and writes the rows of people for the operations of this slice. */

import type { Kysely } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { SchoolRole } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { erasedPersonId } from "#kernel/declare/person-life.ts";
import { noPassword } from "../passwords/passwords.ts";
import { leavesNoAdmin } from "../policy.ts";
import type { Person } from "../schema.ts";
import type { IdentityTables, PeopleTable } from "../tables.ts";
import { foldEmail, type NameChange, nameColumns, sortNameOf } from "./names.ts";

type Db = Kysely<IdentityTables>;

const roleOrder: Readonly<Record<SchoolRole, number>> = { admin: 0, instructor: 1, student: 2 };

export interface NewPerson {
  readonly id: string;
  /** As in the school's records. */
  readonly name: string;
  readonly studentNumber?: string | null | undefined;
  readonly email: string;
  readonly roles: readonly SchoolRole[];
  readonly passwordHash: string | null;
  /** The other system that gives the roles, if any. */
  readonly roleSource?: string;
}

/** Adds a person. Refuses with `email_taken` if someone has the normalized address. */
export async function insertPerson(db: Db, person: NewPerson, now: number): Promise<Person> {
  const inserted = await tryInsertPerson(db, person, now);
  if (inserted === null) throw emailTaken();
  return inserted;
}

/** Adds a person. Returns null if someone has the normalized address. */
export async function tryInsertPerson(db: Db, person: NewPerson, now: number): Promise<Person | null> {
  const email = foldEmail(person.email);
  const row: PeopleTable = {
    id: person.id,
    ...nameColumns({ name: person.name, sort_name: null, email }),
    student_number: person.studentNumber || null,
    email,
    active: true,
    password_hash: person.passwordHash,
    password_version: 1,
    demo: false,
    added_at: now,
    version: 1,
    merged_into: null,
    language: null,
    trusted_credentials: null,
    requires_own_sign_in: false,
  };
  const inserted = await db
    .insertInto("people")
    .values(row)
    .onConflict((conflict) => conflict.column("email").doNothing())
    .returning("id")
    .executeTakeFirst();
  if (inserted === undefined) return null;
  return personOfRow(row, await setRoles(db, row.id, person.roles, person.roleSource));
}

/** Changes a person's names and other `columns`, and with them the keys and the version. */
export async function updatePersonRow(
  db: Db,
  personId: string,
  {
    sortName,
    preferredName,
    ...columns
  }: NameChange &
    Partial<Pick<PeopleTable, "email" | "active">> & { student_number?: string | null | undefined },
): Promise<void> {
  const row = await db.selectFrom("people").selectAll().where("id", "=", personId).executeTakeFirstOrThrow();
  const names = nameColumns({ ...row, ...columns }, { sortName, preferredName });
  await db
    .updateTable("people")
    .set({ ...columns, ...names, version: row.version + 1 })
    .where("id", "=", personId)
    .execute();
}

/** Gives a student ID to a person who has none. */
export async function fillStudentNumber(
  database: Database,
  personId: string,
  number: string | null | undefined,
) {
  if (!number) return;
  await tablesOf<IdentityTables>(database)
    .updateTable("people")
    .set((each) => ({ student_number: number, version: each("version", "+", 1) }))
    .where("id", "=", personId)
    .where("student_number", "is", null)
    .execute();
}

/** Gives the person exactly these roles. Returns them sorted. Those that they had keep their source. */
export async function setRoles(
  db: Db,
  personId: string,
  wanted: readonly SchoolRole[],
  source?: string,
): Promise<SchoolRole[]> {
  const roles = sortedRoles(wanted);
  await db
    .deleteFrom("person_roles")
    .where("person_id", "=", personId)
    .where("role", "not in", roles)
    .execute();
  await db
    .insertInto("person_roles")
    .values(roles.map((role) => ({ person_id: personId, role, source })))
    .onConflict((conflict) => conflict.doNothing())
    .execute();
  return roles;
}

/** Each role once, in the order in which people read them. */
export function sortedRoles(roles: readonly SchoolRole[]): SchoolRole[] {
  return [...new Set(roles)].sort((a, b) => roleOrder[a] - roleOrder[b]);
}

export async function isAdmin(db: Db, personId: string): Promise<boolean> {
  const row = await db
    .selectFrom("person_roles")
    .select("role")
    .where("person_id", "=", personId)
    .where("role", "=", "admin")
    .executeTakeFirst();
  return row !== undefined;
}

/** Whether the person can sign in with a password. */
export async function hasPassword(db: Db, personId: string): Promise<boolean> {
  const row = await db
    .selectFrom("people")
    .select("password_hash")
    .where("id", "=", personId)
    .executeTakeFirst();
  return (row?.password_hash ?? noPassword) !== noPassword;
}

/** Refuses with `last_admin` if the school would have no admin without this person. */
export async function requireAnotherAdmin(db: Db, person: Pick<Person, "id" | "roles">): Promise<void> {
  if (await isLastAdmin(db, person))
    throw new Refusal(
      "last_admin",
      "This is the only admin with a password. Make someone else an admin first.",
    );
}

/** Only admins with a password count, so that one can get in while the identity provider is down. */
export async function isLastAdmin(db: Db, person: Pick<Person, "id" | "roles">): Promise<boolean> {
  if (!person.roles.includes("admin")) return false;
  const admins = await db
    .selectFrom("person_roles")
    .innerJoin("people", "people.id", "person_roles.person_id")
    .select("people.id as id")
    .where("person_roles.role", "=", "admin")
    .where("people.active", "=", true)
    .where("people.password_hash", "is not", null)
    .where("people.password_hash", "!=", noPassword)
    .execute();
  const ids = admins.map(({ id }) => id);
  return leavesNoAdmin(person.id, ids);
}

export function emailTaken(): Refusal {
  return new Refusal("email_taken", "Someone at this school already uses this email address.", {
    kind: "conflict",
    problems: [{ field: "email", message: "This email address is already used." }],
  });
}

/**
 * The id of the person with this normalized address, or null. The address of a merged account leads to the kept one.
 */
export async function personIdOfEmail(db: Db, email: string): Promise<string | null> {
  const row = await db
    .selectFrom("people")
    .select(["id", "merged_into"])
    .where("email", "=", email)
    .executeTakeFirst();
  return row?.merged_into ?? row?.id ?? null;
}

/** Refuses to change a merged account. */
export function requireNotMerged(person: Pick<Person, "mergedIntoId">): void {
  if (person.mergedIntoId !== null)
    throw new Refusal("person_merged", "This account was merged into another one. Change that one instead.");
}

/** The person with this id, or null. */
export async function findPerson(db: Db, id: string): Promise<Person | null> {
  // The stand-in for all erased people has a name, but nothing else can be done with it.
  if (id === erasedPersonId) return null;
  const [person] = await peopleWhere(db, [id]);
  return person ?? null;
}

/** The people among `ids`, in any order. All erased people share one id. */
export async function peopleWhere(db: Db, ids: readonly string[]): Promise<Person[]> {
  if (ids.length === 0) return [];
  const rows = await db.selectFrom("people").selectAll().where("id", "in", ids).execute();
  const people = await withRoles(db, rows);
  return ids.includes(erasedPersonId) ? [...people, erasedPerson] : people;
}

/** The name shown in place of an erased person. */
export const erasedPersonName = "Erased person";

/** Represents everyone who was erased: a name for what they left behind. No one can find it or sign in as it. */
const erasedPerson: Person = {
  id: erasedPersonId,
  name: erasedPersonName,
  sortName: erasedPersonName,
  studentNumber: null,
  email: "",
  roles: [],
  active: false,
  hasJoined: false,
  addedAt: 0,
  mergedIntoId: null,
};

/** The rows as people, in the given order. */
export async function withRoles(db: Db, rows: readonly PeopleTable[]): Promise<Person[]> {
  if (rows.length === 0) return [];
  const roleRows = await db
    .selectFrom("person_roles")
    .selectAll()
    .where(
      "person_id",
      "in",
      rows.map((row) => row.id),
    )
    .execute();
  const rolesBy = Map.groupBy(roleRows, (row) => row.person_id);
  return rows.map((row) => {
    const roles = (rolesBy.get(row.id) ?? []).map(({ role }) => role);
    return personOfRow(
      row,
      roles.sort((a, b) => roleOrder[a] - roleOrder[b]),
    );
  });
}

function personOfRow(row: PeopleTable, roles: SchoolRole[]): Person {
  return {
    id: row.id,
    name: row.name,
    sortName: sortNameOf(row),
    studentNumber: row.student_number,
    email: row.email,
    roles,
    active: row.active,
    hasJoined: row.password_hash !== null,
    addedAt: row.added_at,
    mergedIntoId: row.merged_into,
  };
}
