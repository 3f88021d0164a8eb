/**
 * Anonymous grading: graders see a pseudonym instead of names, ids and file names. It comes from a key that only the
 * store knows, so it is stable within an assignment, different in each one, and reveals nothing.
 */
import { createHmac } from "node:crypto";
import type { Kysely } from "kysely";
import { namesForStaff, type Person } from "#slices/identity/api.ts";
import type { AssignmentsTables, SubmissionsTable } from "../tables.ts";

const keyBytes = 32;
/** Crockford's digits, which are hard to confuse. */
const digits = "0123456789abcdefghjkmnpqrstvwxyz";
const nameDigits = 8;

export function newPseudonymKey(random: (count: number) => Uint8Array): string {
  return Buffer.from(random(keyBytes)).toString("hex");
}

export interface Pseudonym {
  readonly id: string;
  readonly name: string;
}

/** A student's pseudonym, from the key of the assignment. */
export function pseudonymOf(key: string, studentId: string): Pseudonym {
  const bytes = createHmac("sha256", Buffer.from(key, "hex")).update(studentId).digest();
  const name = [...bytes.subarray(0, nameDigits)].map((byte) => digits[byte % digits.length]).join("");
  return {
    id: `anonymous-${bytes.subarray(0, 16).toString("hex")}`,
    name: `Student ${name.slice(0, 4)}-${name.slice(4)}`,
  };
}

/** How graders of an assignment see people. */
export interface NameView {
  /** If true, times and lateness must be hidden too, because they would reveal the student. */
  readonly hidesNames: boolean;
  idOf(studentId: string): string;
  nameOf(studentId: string): string;
  /** The name of a student's file. `place` tells several files apart. */
  fileNameOf(studentId: string, fileName: string, place?: number): string;
  /** The number of an attempt. Always 1 for hidden names, because graders know who has extra attempts. */
  attemptOf(attempt: number): number;
  /** The version of a submission. For hidden names, a number that doesn't reveal how many attempts there were. */
  versionOf(work: Pick<SubmissionsTable, "id" | "version">): number;
  /** Whom the work counts for. For hidden names only the first, because everyone knows how large each group is. */
  membersOf(studentId: string, memberIds: readonly string[]): readonly string[];
}

/** The key for an assignment's pseudonyms, or null if names are visible. */
export async function pseudonymKeyOf(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
): Promise<string | null> {
  return (await pseudonymKeys(db, [assignmentId])).get(assignmentId) ?? null;
}

/** The assignments with hidden names, with their keys. */
export async function pseudonymKeys(
  db: Kysely<AssignmentsTables>,
  assignmentIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (assignmentIds.length === 0) return new Map();
  const rows = await db
    .selectFrom("assignment_grading")
    .select(["assignment_id", "pseudonym_key"])
    .where("assignment_id", "in", [...new Set(assignmentIds)])
    .where("pseudonym_key", "is not", null)
    .where("names_shown_at", "is", null)
    .execute();
  return new Map(rows.map((row) => [row.assignment_id, row.pseudonym_key ?? ""]));
}

/** How graders of the assignment see these students. If names are hidden, they aren't even read. */
export async function nameView(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
  studentIds: Iterable<string>,
): Promise<NameView> {
  const key = await pseudonymKeyOf(db, assignmentId);
  return key === null
    ? { ...openNames(new Map()), nameOf: await namesForStaff(db, studentIds) }
    : hiddenNames(key);
}

export function openNames(people: ReadonlyMap<string, Pick<Person, "name">>): NameView {
  return {
    hidesNames: false,
    idOf: (studentId) => studentId,
    nameOf: (studentId) => people.get(studentId)?.name ?? "",
    fileNameOf: (_studentId, fileName) => fileName,
    attemptOf: (attempt) => attempt,
    versionOf: ({ version }) => version,
    membersOf: (_studentId, memberIds) => memberIds,
  };
}

export function hiddenNames(key: string): NameView {
  return {
    hidesNames: true,
    idOf: (studentId) => pseudonymOf(key, studentId).id,
    nameOf: (studentId) => pseudonymOf(key, studentId).name,
    fileNameOf(studentId, fileName, place = 1) {
      const ending = /\.[A-Za-z0-9]{1,8}$/.exec(fileName)?.[0].toLowerCase() ?? "";
      return `${pseudonymOf(key, studentId).name.replaceAll(" ", "-").toLowerCase()}-${place}${ending}`;
    },
    attemptOf: () => 1,
    versionOf: ({ id, version }) => sealedVersion(key, `${id} ${version}`),
    membersOf: (studentId) => [studentId],
  };
}

const sealedVersionMin = 2 ** 52;

/** The same for the same version, and a whole number that JSON can carry. */
function sealedVersion(key: string, version: string): number {
  const bytes = createHmac("sha256", Buffer.from(key, "hex")).update(`version ${version}`).digest();
  return sealedVersionMin + bytes.readUIntBE(0, 6);
}

/** The assignments of a course with hidden names, as a query. */
export function hiddenAssignments(db: Kysely<AssignmentsTables>, courseId: string) {
  return db
    .selectFrom("assignment_grading")
    .select("assignment_id")
    .where("course_id", "=", courseId)
    .where("pseudonym_key", "is not", null)
    .where("names_shown_at", "is", null);
}
