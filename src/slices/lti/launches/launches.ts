/** The rows of launches in both directions. */
import type { Kysely, Updateable } from "kysely";
import type { Step } from "#kernel/declare/step.ts";
import type { LtiLaunchesTable, LtiTables } from "../tables.ts";

type NewLaunch = Pick<LtiLaunchesTable, "direction" | "registration_id" | "message_type" | "state"> &
  Partial<LtiLaunchesTable>;

/** Returns the new row's id. */
export async function insertLaunch({ tx, now, newId }: Step<LtiTables>, launch: NewLaunch): Promise<string> {
  const id = newId();
  await tx
    .insertInto("lti_launches")
    .values({ id, created_at: now, ...launch })
    .execute();
  return id;
}

export function findLaunch(db: Kysely<LtiTables>, id: string, direction: LtiLaunchesTable["direction"]) {
  return db
    .selectFrom("lti_launches")
    .selectAll()
    .where("id", "=", id)
    .where("direction", "=", direction)
    .executeTakeFirst();
}

export async function updateLaunch(tx: Kysely<LtiTables>, id: string, changes: Updateable<LtiLaunchesTable>) {
  await tx.updateTable("lti_launches").set(changes).where("id", "=", id).execute();
}
