/** The rows of platforms. */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { requireRoomIn } from "../registrations.ts";
import type { Platform, PlatformSettings } from "../schema.ts";
import type { LtiPlatformsTable, LtiTables } from "../tables.ts";

export function findPlatform(db: Kysely<LtiTables>, id: string): Promise<LtiPlatformsTable | undefined> {
  return db.selectFrom("lti_platforms").selectAll().where("id", "=", id).executeTakeFirst();
}

export function platformOfRow(row: LtiPlatformsTable): Platform {
  return {
    platformId: row.id,
    version: row.version,
    name: row.name,
    issuer: row.issuer,
    clientId: row.client_id,
    deploymentIds: row.deployment_ids,
    authUrl: row.auth_url,
    tokenUrl: row.token_url,
    tokenAudience: row.token_audience,
    jwksUrl: row.jwks_url,
    trustsEmail: row.trusts_email,
    isEnabled: row.enabled,
  };
}

export function platformColumns(platform: PlatformSettings) {
  return {
    name: platform.name,
    issuer: platform.issuer,
    client_id: platform.clientId,
    deployment_ids: platform.deploymentIds,
    auth_url: platform.authUrl,
    token_url: platform.tokenUrl,
    token_audience: platform.tokenAudience,
    jwks_url: platform.jwksUrl,
    trusts_email: platform.trustsEmail,
    enabled: platform.isEnabled,
  };
}

export const takenRefusals = { already_registered: "conflict" } as const;

/** Refuses if a platform other than `ownId` has this issuer and client id. */
export async function requireNotRegistered(
  tx: Kysely<LtiTables>,
  { issuer, clientId }: PlatformSettings,
  ownId: string,
): Promise<void> {
  const other = await tx
    .selectFrom("lti_platforms")
    .select("name")
    .where("issuer", "=", issuer)
    .where("client_id", "=", clientId)
    .where("id", "!=", ownId)
    .executeTakeFirst();
  if (other !== undefined)
    throw new Refusal("already_registered", `${other.name} already has this issuer and client id.`, {
      kind: "conflict",
    });
}

export async function insertPlatform(
  { tx, now, newId }: Step<LtiTables>,
  platform: PlatformSettings,
  by: string,
): Promise<LtiPlatformsTable> {
  const row = { id: newId(), ...platformColumns(platform), version: 1, updated_by: by, updated_at: now };
  await requireRoomIn(tx, "lti_platforms");
  await requireNotRegistered(tx, platform, row.id);
  await tx.insertInto("lti_platforms").values(row).execute();
  return row;
}
