/** An import acts for the person who applied it, so it stops when they could no longer apply it. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { type Actor, anonymous } from "#kernel/declare/actor.ts";
import type { Policy } from "#kernel/declare/policy.ts";
import type { ImportColumns } from "#kernel/imports/tables.ts";
import { actorOfPerson } from "../sessions/authenticator.ts";
import type { IdentityTables } from "../tables.ts";

/**
 * Builds an applier's `problem` function, which says why an import must stop. It checks `policy` again for the person who applied
 * the import.
 */
export function unlessAllowed(policy: Policy<{ readonly importId: string }>) {
  return async (database: Database, row: ImportColumns, now: number): Promise<string | null> => {
    const actor = await activeActor(database, row.applied_by ?? row.made_by);
    const decision = await policy.decide({ actor, input: { importId: row.id }, database, now });
    if (!decision.allowed) return "The person who started the import lost access in the meantime.";
    return decision.closed?.message ?? null;
  };
}

/** Who an import acts for. `by` comes from `changedBy`. */
export async function activeActor(database: Database, by: string): Promise<Actor> {
  if (by === "system") return { kind: "system", name: "import" };
  const person = await tablesOf<IdentityTables>(database)
    .selectFrom("people")
    .select("active")
    .where("id", "=", by)
    .executeTakeFirst();
  return (person?.active === true ? await actorOfPerson(database, by) : null) ?? anonymous;
}
