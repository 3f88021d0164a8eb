/** The earlier versions of extensions, which tell what deadline a student or group had at any time. */

import { timeOfId } from "#base/ids.ts";
import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { ActivitiesTables, ExtensionRow, ExtensionVersion } from "../tables.ts";

/** A current extension, or a former one with the time when it was changed or removed. */
export type AnyExtension = ExtensionVersion & { readonly until?: number };

/** Records the version of an extension that is about to be changed or removed. */
export async function keepAsFormer(tx: Database, row: ExtensionRow, now: number): Promise<void> {
  const { reason: _reason, extra_late_days: _lateDays, updated_by: _by, ...kept } = row;
  await tablesOf<ActivitiesTables>(tx)
    .insertInto("former_extensions")
    .values({ ...kept, until: now })
    .execute();
}

/** All former extensions in these courses. A whole class shares this statement. */
export const formerExtensionsIn = oncePerSnapshot(async (database, courseIds: readonly string[]) =>
  tablesOf<ActivitiesTables>(database)
    .selectFrom("former_extensions")
    .selectAll()
    .where("course_id", "in", courseIds)
    .orderBy("id")
    .execute(),
);

/** Without its history, we only know when it was first given and what it ended up as. */
const givenAt = (row: AnyExtension) => (row.has_history ? row.updated_at : timeOfId(row.id));

/** The times at which these extensions were given, changed or removed, in any order. */
export const extensionChangeTimes = (all: readonly AnyExtension[]) =>
  all.flatMap((row) => [givenAt(row), row.until ?? givenAt(row)]);

/** The extensions that applied at a time. */
export const extensionsAt = (all: readonly AnyExtension[], at: number) =>
  all.filter((row) => givenAt(row) <= at && at < (row.until ?? Infinity));
