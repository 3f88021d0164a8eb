import { z } from "zod";
import { dayMs, hourMs } from "#base/time-units.ts";
import { systemOnly } from "#kernel/declare/policy.ts";
import { oauthRefusal } from "#kernel/declare/token-endpoint.ts";
import { sealAccessToken } from "../../access-tokens/access-tokens.ts";
import { accessTokenRevoked } from "../../events.ts";
import { holds } from "../../policy.ts";
import { idField } from "../../schema.ts";
import { requireAssistantAllowed } from "../../school/school.ts";
import { operation } from "../../tables.ts";

const connectionMs = 90 * dayMs;

/** What is sealed into a code or a refresh token. */
export const Grant = z.object({ accessTokenId: idField, clientHash: z.string().max(64), rotation: z.int() });

/** For a code or refresh token that no longer works. */
export const connectionEnded = () =>
  oauthRefusal("invalid_grant", "This connection has ended. Connect the assistant again.");

/** Spends a code or a refresh token. If it's used twice it may have been stolen, so the second use ends the connection (RFC 9700 §4.14). */
export const issueAssistantTokens = operation({
  name: "identity.issueAssistantTokens",
  summary: "Gives an AI assistant a token for an hour, and one to get the next. Only for Lyceum itself.",
  kind: "command",
  input: Grant.strict(),
  output: z.object({
    next: Grant.extend({ expiresAt: z.int(), endsAt: z.int() }).nullable(),
    accessToken: z.string().nullable(),
    refreshToken: z.string().nullable(),
  }),
  policy: systemOnly,
  refusals: { invalid_grant: "unauthenticated" },
  async handle({ input, tx, now, identified, emit }) {
    const { accessTokenId } = input;
    const row = await tx
      .selectFrom("access_tokens")
      .innerJoin("people", "people.id", "access_tokens.person_id")
      .select(["person_id", "revoked_at", "expires_at as ends_at", "rotation", "active", "limits"])
      .where("access_tokens.id", "=", accessTokenId)
      .executeTakeFirst();
    if (row === undefined || !holds(row, now)) throw connectionEnded();
    await requireAssistantAllowed(tx, row.limits?.assistant?.host);
    const update = tx.updateTable("access_tokens").where("id", "=", accessTokenId);
    const isSpent = row.rotation !== input.rotation;
    identified({ personId: row.person_id, isSignedIn: !isSpent });
    if (isSpent) {
      // Return normally instead of throwing a refusal, which would roll back this revocation.
      await update.set({ revoked_at: now }).execute();
      emit(accessTokenRevoked, { accessTokenId, personId: row.person_id });
      return { next: null };
    }
    const [rotation, endsAt] = [row.rotation + 1, row.rotation === 0 ? now + connectionMs : row.ends_at];
    // Set `seen_at` here: a token's use is only saved every few minutes, and until then a new connection would show as never used.
    await update.set({ rotation, expires_at: endsAt, seen_at: now }).execute();
    return { next: { ...input, rotation, endsAt, expiresAt: Math.min(now + hourMs, endsAt) } };
  },
  secrets: {
    accessToken: async ({ output: { next }, services }) =>
      next && sealAccessToken(services.tokens, { id: next.accessTokenId, expiresAt: next.expiresAt }),
    refreshToken: async ({ output: { next }, services }) =>
      next && services.tokens.seal("assistant-refresh", Grant.parse(next), next.endsAt),
  },
});
