/**
 * What graders see of a student. While names are hidden, a pseudonym replaces the name, the id and the names of files.
 * A pseudonym comes from a key, so a student has a different one wherever the key differs.
 */

import { createHmac } from "node:crypto";
import type { Database } from "#engines/store/port.ts";
import { forGraders } from "#kernel/files/anonymous-files.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { namesForStaff, type Person } from "#slices/identity/api.ts";

const keyBytes = 32;
/** Crockford's digits, which are hard to confuse. */
const digits = "0123456789abcdefghjkmnpqrstvwxyz";
const nameDigits = 8;

/** A random key for pseudonyms, in hexadecimal digits. */
export function newPseudonymKey(random: (count: number) => Uint8Array): string {
  return Buffer.from(random(keyBytes)).toString("hex");
}

interface Pseudonym {
  readonly id: string;
  readonly name: string;
}

/** A student's pseudonym under this key. */
export function pseudonymOf(key: string, studentId: string): Pseudonym {
  const bytes = createHmac("sha256", Buffer.from(key, "hex")).update(studentId).digest();
  const name = [...bytes.subarray(0, nameDigits)].map((byte) => digits[byte % digits.length]).join("");
  return {
    id: `anonymous-${bytes.subarray(0, 16).toString("hex")}`,
    name: `Student ${name.slice(0, 4)}-${name.slice(4)}`,
  };
}

/** How graders see students and their work. */
export interface NameView {
  /** If true, times and lateness must be hidden too, because they would reveal the student. */
  readonly hidesNames: boolean;
  /** Here and below, `workId` is the submission that is shown, or null if there is none. */
  idOf(studentId: string, workId: string | null): string;
  nameOf(studentId: string, workId: string | null): string;
  /** A student's file. For hidden names, it has another name and loses its properties. `place` tells several files apart. */
  fileOf(studentId: string, file: FileReference, place: number, workId: string | null): FileReference;
  /** The number of an attempt. Always 1 for hidden names, because graders know who has extra attempts. */
  attemptOf(attempt: number): number;
  /** The version of a submission. For hidden names, a number that doesn't reveal how many attempts there were. */
  versionOf(work: { readonly id: string; readonly version: number }): number;
  /** Whom the work counts for. For hidden names only the first, because everyone knows how large each group is. */
  membersOf(studentId: string, memberIds: readonly string[]): readonly string[];
}

/** How graders see these students. With a key, names are hidden and aren't even read. */
export async function namesForGraders(
  database: Database,
  key: string | null,
  studentIds: Iterable<string>,
): Promise<NameView> {
  if (key !== null) return hiddenNames(key);
  return { ...openNames(new Map()), nameOf: await namesForStaff(database, studentIds) };
}

/** The view with real names, for callers that have already loaded the people. */
export function openNames(people: ReadonlyMap<string, Pick<Person, "name">>): NameView {
  return {
    hidesNames: false,
    idOf: (studentId) => studentId,
    nameOf: (studentId) => people.get(studentId)?.name ?? "",
    fileOf: (_studentId, file) => file,
    attemptOf: (attempt) => attempt,
    versionOf: ({ version }) => version,
    membersOf: (_studentId, memberIds) => memberIds,
  };
}

/**
 * The view with pseudonyms. A group's pseudonym comes from the id of its submission, and not from the member who owns that. The
 * submission gets another owner when that member switches groups, and a new pseudonym at that moment would tell whose it is.
 */
export function hiddenNames(key: string, { isGroupWork = false } = {}): NameView {
  const pseudonym = (studentId: string, workId: string | null) =>
    pseudonymOf(key, isGroupWork ? (workId ?? studentId) : studentId);
  return {
    hidesNames: true,
    idOf: (studentId, workId) => pseudonym(studentId, workId).id,
    nameOf: (studentId, workId) => pseudonym(studentId, workId).name,
    fileOf(studentId, file, place, workId) {
      const ending = /\.[A-Za-z0-9]{1,8}$/.exec(file.fileName)?.[0].toLowerCase() ?? "";
      const name = pseudonym(studentId, workId).name.replaceAll(" ", "-").toLowerCase();
      return { ...forGraders(file), fileName: `${name}-${place}${ending}` };
    },
    attemptOf: () => 1,
    versionOf: ({ id, version }) => sealedVersion(key, `${id} ${version}`),
    membersOf: (studentId) => [studentId],
  };
}

const sealedVersionMin = 2 ** 52;

/** Disguises a version with a keyed hash. The same version always gives the same result, an integer small enough for JSON. */
function sealedVersion(key: string, version: string): number {
  const bytes = createHmac("sha256", Buffer.from(key, "hex")).update(`version ${version}`).digest();
  return sealedVersionMin + bytes.readUIntBE(0, 6);
}
