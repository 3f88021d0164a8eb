/** A large class: copies of one student, with everything that the slices say belongs to them. */
import { sql } from "kysely";
import { rowsOf } from "#app/testing/known-ids.ts";
import { present } from "#base/assert.ts";
import { uuidPattern } from "#base/ids.ts";
import { tablesOf } from "#engines/store/port.ts";
import { plansOf } from "#kernel/person/plans.ts";
import type { MeasuredSchool } from "./school.ts";

const copiesPerCommand = 50;

/**
 * Remembers the student as they are now, and returns a function that adds copies. It writes the rows directly, because
 * signing up and submitting thousands of times would take minutes.
 */
export async function studentCopier({ test, store, matrix }: MeasuredSchool) {
  const studentId = present(matrix.people.student, "the student").id;
  const plans = new Map(test.kernel.registry.slices.flatMap(plansOf));
  const owned = (await rowsOf(test.kernel.store, [...plans.keys()])).flatMap(([table, rows]) => {
    const columns = plans.get(table)?.theirs ?? [];
    return rows
      .filter((row) => columns.some((column) => row[column] === studentId))
      .map((row) => ({ table, row }));
  });
  const ownIds = owned.map(({ row }) => String(row.id)).filter((id) => uuidPattern.test(id));
  const anyOwnId = new RegExp(ownIds.join("|"), "g");

  /** Each copy has its own ids and email address. */
  function copied(column: string, value: unknown, copy: number): unknown {
    if (typeof value !== "string") return value;
    if (column === "email") return `${copy}.${value}`;
    return value.replaceAll(anyOwnId, (id) => id.slice(0, -4) + copy.toString(16).padStart(4, "0"));
  }

  return async (count: number) => {
    for (let first = 0; first < count; first += copiesPerCommand)
      await store.write(async ({ database }) => {
        for (const { table, row } of owned) {
          const copies = Array.from({ length: copiesPerCommand }, (_, at) => {
            const values = Object.entries(row).map(([column, value]) => copied(column, value, first + at));
            return sql`(${sql.join(values)})`;
          });
          const columns = sql.join(Object.keys(row).map((column) => sql.ref(column)));
          await sql`insert or ignore into ${sql.table(table)} (${columns}) values ${sql.join(copies)}`.execute(
            tablesOf(database),
          );
        }
      });
  };
}
