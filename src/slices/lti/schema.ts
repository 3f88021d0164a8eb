/** The nouns and limits of the lti slice. */
import { z } from "zod";
import { dayMs, hourMs, minuteMs } from "#base/time-units.ts";
import { lineField } from "#kernel/declare/line-field.ts";

/** Tools per school, and the same for platforms. */
export const registrationsMax = 100;
/** Links per course, including removed ones, and the same for line items. */
export const linksMax = 500;
/** Items in one deep linking response. */
export const contentItemsMax = 50;
export const titleLengthMax = 200;
export const urlLengthMax = 1_000;
export const pointsMax = 100_000;
/** A signed message, such as an ID token. */
export const messageLengthMax = 60_000;
/** From the click to the ID token, with all redirects. */
export const launchMs = 10 * minuteMs;
/** For choosing content, registering, and a tool's access tokens. */
export const choosingMs = hourMs;
/** How long the debugger shows a launch. */
export const launchRetentionMs = 7 * dayMs;

/** An http or https address. It's kept as it was written, because redirect URLs are compared exactly. */
export const urlField = (description: string) =>
  z
    .string()
    .trim()
    .max(urlLengthMax, { abort: true })
    .refine(
      (text) => /^https?:\/\/[!-~]+$/.test(text) && URL.canParse(text),
      "Enter an address that starts with https://.",
    )
    .meta({ description });

/** Text from another system. PostgreSQL can't store or compare the NUL character. */
export const foreignText = (lengthMax: number) =>
  z
    .string()
    .max(lengthMax)
    .regex(/^\P{Cc}*$/u, "Enter a single line, without control characters.");

export const customField = z
  .array(z.strictObject({ name: foreignText(100).min(1), value: z.string().max(2_000) }))
  .max(30)
  .meta({ description: "Custom parameters for the tool. Values can be variables such as `$Context.id`." });

export const toolFields = {
  name: lineField(titleLengthMax, "The name that instructors see."),
  loginUrl: urlField("Where launches start: the tool's OpenID Connect login URL."),
  launchUrl: urlField("The tool's target link URI."),
  deepLinkUrl: urlField("Where instructors choose content, if the tool has that.").nullable().default(null),
  redirectUrls: z
    .array(urlField("A redirect URI."))
    .max(20)
    .default([])
    .meta({ description: "Where ID tokens may be sent. Default: the launch URL and the deep linking URL." }),
  jwksUrl: urlField("The tool's public keys."),
  custom: customField.default([]),
  sharesIdentity: z
    .boolean()
    .default(false)
    .meta({ description: "Whether it gets names and email addresses." }),
  sendsGrades: z
    .boolean()
    .default(false)
    .meta({ description: "Whether it can fill columns in the gradebook." }),
  readsMembers: z
    .boolean()
    .default(false)
    .meta({ description: "Whether it can list the people in a course." }),
  isEnabled: z.boolean().default(true),
} as const;
export const ToolSettings = z.object(toolFields);
export type ToolSettings = z.output<typeof ToolSettings>;

export const Tool = z
  .object({
    toolId: z.string().meta({ description: "Also the tool's client id and deployment id." }),
    version: z.int(),
    name: z.string(),
    loginUrl: z.string(),
    launchUrl: z.string(),
    deepLinkUrl: z.string().nullable(),
    redirectUrls: z.array(z.string()),
    jwksUrl: z.string(),
    custom: z.array(z.object({ name: z.string(), value: z.string() })),
    sharesIdentity: z.boolean(),
    sendsGrades: z.boolean(),
    readsMembers: z.boolean(),
    isEnabled: z.boolean(),
  })
  .meta({ id: "LtiTool" });
export type Tool = z.output<typeof Tool>;

export const platformFields = {
  name: lineField(titleLengthMax, "The name that people know it by, such as Canvas."),
  issuer: urlField("The platform's `iss`."),
  clientId: lineField(255, "The id that the platform has given Lyceum."),
  deploymentIds: z
    .array(lineField(255, "A deployment id."))
    .max(50)
    .default([])
    .meta({ description: "The deployments that can launch Lyceum. Empty for all of this client." }),
  authUrl: urlField("The platform's authorization endpoint."),
  tokenUrl: urlField("The platform's token endpoint."),
  tokenAudience: lineField(urlLengthMax, "Only if it isn't the token endpoint.").nullable().default(null),
  jwksUrl: urlField("The platform's public keys."),
  trustsEmail: z.boolean().default(false).meta({
    description:
      "Whether new accounts get their email address from it. Only if people can't choose theirs there.",
  }),
  isEnabled: z.boolean().default(true),
} as const;
export const PlatformSettings = z.object(platformFields);
export type PlatformSettings = z.output<typeof PlatformSettings>;

export const Platform = z
  .object({
    platformId: z.string(),
    version: z.int(),
    name: z.string(),
    issuer: z.string(),
    clientId: z.string(),
    deploymentIds: z.array(z.string()),
    authUrl: z.string(),
    tokenUrl: z.string(),
    tokenAudience: z.string().nullable(),
    jwksUrl: z.string(),
    trustsEmail: z.boolean(),
    isEnabled: z.boolean(),
  })
  .meta({ id: "LtiPlatform" });
export type Platform = z.output<typeof Platform>;

/** The output of a command that sends the browser elsewhere. */
export const NextUrl = z
  .object({ url: z.string().meta({ description: "Open it in the browser in which you're signed in." }) })
  .meta({ id: "LtiNextUrl" });

/** An RSA key as a JWK. */
export const PublicKey = z.object({ kty: z.string(), n: z.string(), e: z.string() });
