/**
 * Who has turned personalization off. For them, nothing is chosen or ordered by what they did, and what they do trains
 * no model and shapes no one else's recommendations. Their results still exist, for them and their instructors.
 */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { hasSkillTables } from "../map/skills.ts";
import type { SkillsTables } from "../tables.ts";

/** It's on unless the person has turned it off. */
export async function isPersonalized(database: Database, personId: string): Promise<boolean> {
  if (!(await hasSkillTables(database))) return true;
  const row = await tablesOf<SkillsTables>(database)
    .selectFrom("personalization_opt_outs")
    .select("person_id")
    .where("person_id", "=", personId)
    .executeTakeFirst();
  return row === undefined;
}

/** The ids of everyone in the school who has turned it off. */
export async function optedOutPeople(database: Database): Promise<ReadonlySet<string>> {
  if (!(await hasSkillTables(database))) return new Set();
  const rows = await tablesOf<SkillsTables>(database)
    .selectFrom("personalization_opt_outs")
    .select("person_id")
    .execute();
  return new Set(rows.map(({ person_id }) => person_id));
}
