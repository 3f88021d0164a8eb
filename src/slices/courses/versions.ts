/** Protects changes from overwriting each other: rows have a version, and record who changed them and when. */
import type { Database } from "#engines/store/port.ts";
import type { RowOf, versioned } from "#kernel/declare/column.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { peopleByIds } from "#slices/identity/api.ts";

export type Versioned = RowOf<typeof versioned>;

/** Refuses with `stale_version`, and says who changed `row` and when, unless it still has the version that was seen. */
export async function requireVersion(
  database: Database,
  what: string,
  row: Versioned,
  seen: number,
): Promise<void> {
  if (row.version === seen) return;
  const person = (await peopleByIds(database, [row.updated_by])).get(row.updated_by);
  const at = new Date(row.updated_at).toISOString().replace("T", " ").slice(0, 16);
  throw new Refusal(
    "stale_version",
    `${person?.name ?? "Lyceum"} changed ${what} on ${at} UTC. Check the latest version (${row.version}), then try again.`,
    { kind: "conflict" },
  );
}

/** The columns that make a change the next version of `row`. */
export function nextVersion(row: Pick<Versioned, "version">, by: string, now: number): Versioned {
  return { version: row.version + 1, updated_by: by, updated_at: now };
}

export { changedBy } from "#kernel/declare/actor.ts";
