/** The school's only row, and the token for the first admin. */

import { dayMs } from "#base/time-units.ts";
import type { Database } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { prepared } from "#kernel/declare/prepared.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import type { IdentityTables, SchoolTable } from "../tables.ts";

export const schoolId = "school";
const setUpTokenMs = 7 * dayMs;

const theSchool = prepared<IdentityTables>()((db) =>
  db.selectFrom("school").selectAll().where("id", "=", schoolId),
);

/** The row, or null before the setup. */
export async function findSchool(database: Database): Promise<SchoolTable | null> {
  const [school] = await theSchool(database, {});
  return school ?? null;
}

/** Refuses while the school allows no AI assistants, or none from this host. Their connections work again once it does. */
export async function requireAssistantAllowed(database: Database, host: string | undefined): Promise<void> {
  const school = await findSchool(database);
  if (school?.allows_assistants !== true)
    throw new Refusal("forbidden", "Your school has turned off AI assistants.");
  const hosts = school.assistant_hosts ?? [];
  if (hosts.length > 0 && !hosts.some((each) => each === host))
    throw new Refusal(
      "forbidden",
      "Your school only allows certain AI assistants. Ask an admin to add this one.",
    );
}

/** The token in the link that the server prints while the school has no admin. */
export function sealSetUp(tokens: TokenSealer, now: number): Promise<string> {
  return tokens.seal("set-up", {}, now + setUpTokenMs);
}
