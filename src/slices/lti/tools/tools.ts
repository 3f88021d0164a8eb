/** The rows of tools, and what a tool is allowed. */
import type { Kysely } from "kysely";
import { z } from "zod";
import type { Step } from "#kernel/declare/step.ts";
import { gradeScopes, scope } from "../protocol/claims.ts";
import { orBlank } from "../protocol/values.ts";
import { requireRoomIn } from "../registrations.ts";
import { customField, type Tool, type ToolSettings } from "../schema.ts";
import type { LtiTables, LtiToolsTable } from "../tables.ts";

export function findTool(db: Kysely<LtiTables>, id: string): Promise<LtiToolsTable | undefined> {
  return db.selectFrom("lti_tools").selectAll().where("id", "=", id).executeTakeFirst();
}

/** The tool, unless it's turned off. */
export async function findEnabledTool(db: Kysely<LtiTables>, id: string): Promise<LtiToolsTable | undefined> {
  const tool = await findTool(db, id);
  return tool?.enabled === true ? tool : undefined;
}

export function toolOfRow(row: LtiToolsTable): Tool {
  return {
    toolId: row.id,
    version: row.version,
    name: row.name,
    loginUrl: row.login_url,
    launchUrl: row.launch_url,
    deepLinkUrl: row.deep_link_url,
    redirectUrls: row.redirect_urls,
    jwksUrl: row.jwks_url,
    custom: Object.entries(row.custom).map(([name, value]) => ({ name, value })),
    sharesIdentity: row.shares_identity,
    sendsGrades: row.sends_grades,
    readsMembers: row.reads_members,
    isEnabled: row.enabled,
  };
}

export function toolColumns(tool: ToolSettings) {
  const usual = tool.deepLinkUrl === null ? [tool.launchUrl] : [tool.launchUrl, tool.deepLinkUrl];
  return {
    name: tool.name,
    login_url: tool.loginUrl,
    launch_url: tool.launchUrl,
    deep_link_url: tool.deepLinkUrl,
    redirect_urls: [...new Set(tool.redirectUrls.length > 0 ? tool.redirectUrls : usual)],
    jwks_url: tool.jwksUrl,
    custom: customColumn(tool.custom),
    shares_identity: tool.sharesIdentity,
    sends_grades: tool.sendsGrades,
    reads_members: tool.readsMembers,
    enabled: tool.isEnabled,
  };
}

export async function insertTool(
  { tx, now, newId }: Step<LtiTables>,
  tool: ToolSettings,
  by: string,
): Promise<LtiToolsTable> {
  await requireRoomIn(tx, "lti_tools");
  const row = { id: newId(), ...toolColumns(tool), version: 1, updated_by: by, updated_at: now };
  await tx.insertInto("lti_tools").values(row).execute();
  return row;
}

/** The scopes of the services that the admin has allowed. */
export function scopesOf(tool: LtiToolsTable): string[] {
  return [...(tool.sends_grades ? gradeScopes : []), ...(tool.reads_members ? [scope.readMembers] : [])];
}

/** Whether an address is on one of the tool's registered sites. */
export function isToolUrl(tool: LtiToolsTable, url: string): boolean {
  const { launchUrl, redirectUrls } = toolOfRow(tool);
  return [launchUrl, ...redirectUrls].some((each) => new URL(each).origin === new URL(url).origin);
}

export const customColumn = (custom: z.output<typeof customField>) =>
  Object.fromEntries(custom.map(({ name, value }) => [name, value]));

/** Custom parameters as tools send them. The values should be strings, but some tools send numbers. */
export const sentCustom = orBlank(
  z.record(z.string(), z.union([z.string(), z.number(), z.boolean()]).nullable()),
)
  .transform((custom) =>
    Object.entries(custom ?? {}).map(([name, value]) => ({ name, value: String(value ?? "") })),
  )
  .pipe(customField);
