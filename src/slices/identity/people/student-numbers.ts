/** A student ID belongs to one person, because grades and scanned exams find their student by it. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { IdentityTables } from "../tables.ts";

export const studentNumberTaken = "Someone else already has this student ID.";

/** Returns whether one of these numbers is someone else's. A person who already shares theirs can keep it. */
export async function loadIsTaken(database: Database, numbers: readonly string[]) {
  const rows = await tablesOf<IdentityTables>(database)
    .selectFrom("people")
    .select(["id", "student_number"])
    .where("student_number", "in", ["", ...numbers])
    .where("merged_into", "is", null)
    .execute();
  const holders = Map.groupBy(rows, (row) => row.student_number);
  return (number: string, personId: string | null) =>
    holders.get(number)?.every(({ id }) => id !== personId) ?? false;
}

/** The same for one number. `personId` is null for a new person. */
export const isNumberTaken = async (
  database: Database,
  number: string | null | undefined,
  personId: string | null,
) => !!number && (await loadIsTaken(database, [number]))(number, personId);

export async function requireFreeNumber(...asked: Parameters<typeof isNumberTaken>): Promise<void> {
  if (await isNumberTaken(...asked)) throw invalidField("studentNumber", studentNumberTaken);
}
