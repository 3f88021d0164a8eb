/** What tools and platforms have in common as things that admins register. */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasRole, notByToken } from "#kernel/declare/policy.ts";
import { registrationsMax } from "./schema.ts";
import type { LtiTables } from "./tables.ts";

/** A registration gives lasting access to people's data, or signs them in, so an access token isn't enough. */
export const managesRegistrations = notByToken(hasRole("admin"));

export const registrationRefusals = { too_many_registrations: "failed_precondition" } as const;

export async function requireRoomIn(
  tx: Kysely<LtiTables>,
  table: "lti_tools" | "lti_platforms",
): Promise<void> {
  if ((await tx.selectFrom(table).select("id").execute()).length >= registrationsMax)
    throw new Refusal(
      "too_many_registrations",
      `A school can have ${registrationsMax} of these. Remove one that you no longer use.`,
    );
}
