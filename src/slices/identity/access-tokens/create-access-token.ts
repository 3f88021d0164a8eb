import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { signedInThemselves } from "../policy.ts";
import { AccessToken, accessTokenDaysMax, nameField, tokenLimitFields } from "../schema.ts";
import { operation } from "../tables.ts";
import {
  accessTokenOfRow,
  insertAccessToken,
  limitsColumn,
  sealAccessToken,
  sealClientSecret,
} from "./access-tokens.ts";
import { requireKnownLimits } from "./requested-limits.ts";

/** Creates an access token with the rights of your session. The secret is only shown once. */
export const createAccessToken = operation({
  name: "identity.createAccessToken",
  summary: "Creates an access token that a program can use to act for you. It's shown only once.",
  kind: "command",
  input: z.strictObject({
    name: nameField.meta({ description: "What the token is for, so that you can recognize it later." }),
    expiresInDays: z
      .int()
      .min(1)
      .max(accessTokenDaysMax)
      .default(90)
      .meta({ description: `1 to ${accessTokenDaysMax} days. Default: 90.` }),
    expiresAt: instantField("end", "When the token expires, instead of a number of days.").optional(),
    readOnly: tokenLimitFields.readOnly.default(false),
    areas: tokenLimitFields.areas.default([]),
    courseIds: tokenLimitFields.courseIds.default([]),
    oauthClient: z.boolean().default(false).meta({
      description:
        "Creates OAuth 2.0 client credentials instead, which get tokens for an hour from /oauth/token.",
    }),
  }),
  output: z
    .object({
      accessToken: AccessToken,
      secret: z.string().meta({ description: "The token, or the client secret. Shown only once." }),
      clientId: z.string().nullable().meta({ description: "Null unless it's an OAuth client." }),
    })
    .meta({ id: "CreatedAccessToken" }),
  policy: signedInThemselves,
  refusals: { too_many_access_tokens: "failed_precondition" },
  examples: [
    {
      summary: "A token that can only read grades, for a month",
      input: { name: "Grade export", expiresInDays: 30, readOnly: true, areas: ["grades"] },
    },
  ],
  prepare: requireKnownLimits,
  async handle(context) {
    const { input, now } = context;
    const expiresAt = input.expiresAt ?? now + input.expiresInDays * dayMs;
    if (expiresAt <= now) throw invalidField("expiresAt", "Choose a time in the future.");
    if (expiresAt > now + accessTokenDaysMax * dayMs)
      throw invalidField("expiresAt", `A token can be valid for at most ${accessTokenDaysMax} days.`);
    const row = await insertAccessToken(context, {
      name: input.name,
      expiresAt,
      limits: limitsColumn(input),
    });
    return { accessToken: accessTokenOfRow(row), clientId: input.oauthClient ? row.id : null };
  },
  secrets: {
    secret: ({ output: { clientId, accessToken }, services }) =>
      (clientId === null ? sealAccessToken : sealClientSecret)(services.tokens, accessToken),
  },
});
