/** Loads obligations. */

import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Obligation, ObligationTables } from "./tables.ts";

/** Above this, it's quicker to read the rows of the whole class than to name each owner. */
const namedOwnersMax = 500;

const none: Obligation = {};

const rowsOf = oncePerSnapshot(
  async (database, courseIds: readonly string[], ownerIds: readonly string[]) => {
    const rows = await tablesOf<ObligationTables>(database)
      .selectFrom("obligations")
      .selectAll()
      .where("course_id", "in", courseIds)
      .$if(ownerIds.length > 0, (all) => all.where("owner_id", "in", ownerIds))
      .execute();
    const byOwner = new Map<string, Readonly<Record<string, Obligation>>>();
    for (const row of rows) byOwner.set(row.owner_id, { ...byOwner.get(row.owner_id), ...row.by_activity });
    return byOwner;
  },
);

/** The obligations of these students and groups in these courses, or of all. */
export async function loadObligations(
  database: Database,
  courseIds: readonly string[],
  ownerIds?: readonly string[],
) {
  const named = ownerIds === undefined || ownerIds.length > namedOwnersMax ? [] : ownerIds;
  const byOwner: ReadonlyMap<string, Readonly<Record<string, Obligation>>> = courseIds.length === 0 ||
  ownerIds?.length === 0
    ? new Map()
    : await rowsOf(database, courseIds, named);
  return { byOwner, of: (id: string, ownerId: string) => byOwner.get(ownerId)?.[id] ?? none };
}
