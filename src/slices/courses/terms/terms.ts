/** The terms of the school with their names and dates. A course belongs to the term with the same name. */

import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { foldKey } from "../course/keys.ts";
import type { Term } from "../schema.ts";
import type { CoursesTables, TermsTable } from "../tables.ts";

type Tx = Kysely<CoursesTables>;

export function termOf(row: TermsTable, courses: number): Term {
  return {
    termId: row.id,
    name: row.name,
    firstDay: row.first_day,
    lastDay: row.last_day,
    isCurrent: row.current,
    courses,
    version: row.version,
  };
}

/** The number of courses in each term, by its normalized name. Without the trash. */
export async function coursesByTerm(db: Tx): Promise<ReadonlyMap<string, { name: string; courses: number }>> {
  const rows = await db
    .selectFrom("courses")
    .select((each) => [
      "term_key",
      each.fn.max<string>("term").as("name"),
      each.fn.countAll<number>().as("courses"),
    ])
    .where("trashed_at", "is", null)
    .where("staged", "=", false)
    .groupBy("term_key")
    .execute();
  return new Map(rows.map(({ term_key, name, courses }) => [term_key, { name, courses: Number(courses) }]));
}

export async function countCoursesIn(db: Tx, nameKey: string): Promise<number> {
  const { count } = await db
    .selectFrom("courses")
    .select((each) => each.fn.countAll<number>().as("count"))
    .where("term_key", "=", nameKey)
    .executeTakeFirstOrThrow();
  return Number(count);
}

/** Refuses a last day before the first. */
export function requireDays({
  firstDay,
  lastDay,
}: {
  readonly firstDay: string;
  readonly lastDay: string;
}): void {
  if (lastDay < firstDay) throw invalidField("lastDay", "The last day must be on or after the first day.");
}

/** Refuses a name that another term has. */
export async function requireFreeName(tx: Tx, name: string, termId: string | null): Promise<void> {
  const other = await tx
    .selectFrom("terms")
    .select(["id", "name"])
    .where("name_key", "=", foldKey(name))
    .executeTakeFirst();
  if (other !== undefined && other.id !== termId)
    throw new Refusal("term_name_taken", `There is already a term named ${other.name}.`, {
      kind: "conflict",
      problems: [{ field: "name", message: "Choose another name." }],
    });
}

/** There can be only one current term. */
export async function noneCurrent(tx: Tx): Promise<void> {
  await tx.updateTable("terms").set({ current: false }).where("current", "=", true).execute();
}
