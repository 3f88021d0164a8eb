import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { platformOfRow } from "./platforms/platforms.ts";
import { paths } from "./protocol/paths.ts";
import { Platform, Tool } from "./schema.ts";
import { operation } from "./tables.ts";
import { toolOfRow } from "./tools/tools.ts";

const Addresses = z
  .object({
    issuer: z.string(),
    jwksUrl: z.string(),
    authUrl: z.string().meta({ description: "For tools." }),
    tokenUrl: z.string().meta({ description: "For tools." }),
    loginUrl: z.string().meta({ description: "For platforms." }),
    launchUrl: z
      .string()
      .meta({ description: "For platforms: the target link URI, redirect URI and deep linking URL." }),
  })
  .meta({ id: "LtiAddresses" });

export const listRegistrations = operation({
  name: "lti.listRegistrations",
  summary: "Lists the school's LTI tools and platforms, and the addresses for registering by hand.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ tools: z.array(Tool), platforms: z.array(Platform), addresses: Addresses }),
  policy: hasRole("admin"),
  prepare: async ({ publicUrl }) => publicUrl(),
  async handle({ db, facts: issuer }) {
    const tools = await db.selectFrom("lti_tools").selectAll().orderBy("id").execute();
    const platforms = await db.selectFrom("lti_platforms").selectAll().orderBy("id").execute();
    return {
      tools: tools.map(toolOfRow),
      platforms: platforms.map(platformOfRow),
      addresses: {
        issuer,
        jwksUrl: issuer + paths.jwks,
        authUrl: issuer + paths.authorize,
        tokenUrl: issuer + paths.token,
        loginUrl: issuer + paths.login,
        launchUrl: issuer + paths.launch,
      },
    };
  },
});
