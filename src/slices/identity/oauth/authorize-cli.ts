import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { signedInThemselves } from "../policy.ts";
import { insertChallenge } from "../sessions/challenges.ts";
import { recentSignInRefusals, requireRecentSignIn } from "../sessions/recent-sign-in.ts";
import { operation } from "../tables.ts";

/** The command line is a public client, so it has no secret. */
export const cliClientId = "lyceum-cli";
const codeMs = 5 * minuteMs;

export const codeChallengeField = z
  .string()
  .length(43)
  .regex(/^[\w-]+$/)
  .meta({ description: "PKCE, with the method S256." });

/** Creates an authorization code for the command line on your own computer (RFC 8252 §7.3). */
export const authorizeCli = operation({
  name: "identity.authorizeCli",
  summary:
    "Lets the command line on this computer sign in as you. For the page that `lyceum sign-in --browser` opens.",
  kind: "command",
  input: z.strictObject({
    redirectUri: z
      .string()
      .max(40)
      .regex(/^http:\/\/127\.0\.0\.1:\d{1,5}\/callback$/, "The code can only be sent to this computer."),
    codeChallenge: codeChallengeField,
  }),
  output: z
    .object({
      challengeId: z.string(),
      sessionId: z.string(),
      redirectUri: z.string(),
      codeChallenge: z.string(),
      code: z.string().meta({ description: "Works once, for five minutes, at /oauth/token." }),
    })
    .meta({ id: "CliAuthorization" }),
  policy: signedInThemselves,
  refusals: recentSignInRefusals,
  async handle(context) {
    const { input, actor, tx, now } = context;
    await requireRecentSignIn(tx, actor, now);
    const { personId, scope, sessionId } = personOf(actor);
    const { id } = await insertChallenge(context, { purpose: "cli_code", person_id: personId, scope });
    return { ...input, challengeId: id, sessionId };
  },
  secrets: { code: ({ output, services, now }) => services.tokens.seal("cli-code", output, now + codeMs) },
});
