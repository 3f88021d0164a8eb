/** How a schedule that has found nothing to do stops looking, so that an idle school does next to nothing. */
import { tablesOf } from "#engines/store/port.ts";
import type { Steps } from "./step.ts";

/**
 * A schedule returns this if it has no work before `until`, unless a commit changes a table that it has read with `read`.
 * If its work can come in another way, such as from another server, it returns false and keeps looking.
 */
export interface Rest {
  /** Milliseconds UTC. */
  readonly until: number;
}

/** Only a change can bring new work. */
export const restUntilChange: Rest = { until: Infinity };

/** For a table whose rows are due at the time in `column`, which needs an index. */
export async function restUntilDue<Tables, Table extends keyof Tables & string>(
  read: Steps<Tables>["read"],
  table: Table,
  column: keyof Tables[Table] & string,
): Promise<Rest> {
  const first = await read((db) =>
    tablesOf<Record<string, Record<string, number>>>(db)
      .selectFrom<string>(table)
      .select<string>(column)
      .where<string, null>(column, "is not", null)
      .orderBy<string>(column)
      .limit(1)
      .executeTakeFirst(),
  );
  return { until: first?.[column] ?? Infinity };
}
