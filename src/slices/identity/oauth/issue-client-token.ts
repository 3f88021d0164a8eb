import { z } from "zod";
import { hourMs } from "#base/time-units.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { oauthRefusal } from "#kernel/declare/token-endpoint.ts";
import { accessTokenOfRow, clientIdOfSecret, sealAccessToken } from "../access-tokens/access-tokens.ts";
import { holds } from "../policy.ts";
import { tokenAreasMax, tokenLengthMax } from "../schema.ts";
import { operation } from "../tables.ts";

/**
 * The client credentials grant (RFC 6749 §4.4). A client is a row of `access_tokens`, so it has that row's owner and
 * limits, and revoking the row ends all its tokens immediately.
 */
export const issueClientToken = operation({
  name: "identity.issueClientToken",
  summary: "Gives an OAuth client a token for an hour. Only for Lyceum itself.",
  kind: "command",
  input: z.strictObject({
    clientId: z.string().max(tokenLengthMax),
    clientSecret: z.string().max(tokenLengthMax),
    scopes: z.array(z.string().max(40)).max(tokenAreasMax),
  }),
  output: z.object({ id: z.string(), expiresAt: z.int(), areas: z.array(z.string()), token: z.string() }),
  policy: systemOnly,
  refusals: { invalid_client: "unauthenticated", invalid_scope: "unauthenticated" },
  async prepare({ input, services, now }) {
    if ((await clientIdOfSecret(services.tokens, input.clientSecret, now)) !== input.clientId)
      throw invalidClient();
  },
  async handle({ input, tx, now, identified }) {
    const row = await tx
      .selectFrom("access_tokens")
      .innerJoin("people", "people.id", "access_tokens.person_id")
      .selectAll("access_tokens")
      .select("people.active")
      .where("access_tokens.id", "=", input.clientId)
      .executeTakeFirst();
    if (row === undefined || !holds({ ...row, ends_at: row.expires_at }, now)) throw invalidClient();
    const { id, areas, expiresAt } = accessTokenOfRow(row);
    // A token can't be narrower than its client, and the program must not believe that it is.
    if (input.scopes.length > 0 && new Set(input.scopes).symmetricDifference(new Set(areas)).size > 0)
      throw oauthRefusal("invalid_scope", "Leave out the scope. A token has the limits of its client.");
    identified({ personId: row.person_id, isSignedIn: true });
    return { id, areas, expiresAt: Math.min(now + hourMs, expiresAt) };
  },
  secrets: { token: ({ output, services }) => sealAccessToken(services.tokens, output) },
});

function invalidClient() {
  return oauthRefusal("invalid_client", "The client ID or secret is wrong, expired or revoked.");
}
