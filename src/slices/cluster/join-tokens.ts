/** Join tokens as stored: whether each is valid now, and for whom. */
import type { Kysely, Selectable } from "kysely";
import { hashJoinSecret } from "#engines/peer/trust/join-token.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import type { ClusterJoinTokensTable, ClusterTables } from "./tables.ts";

const nodeIdDigits = 12;

/** Refusals of a token, with codes that a new node understands. */
export const tokenRefusals = {
  token_unknown: "forbidden",
  token_expired: "forbidden",
  token_used: "forbidden",
} as const;

/** The secret part of a token. It takes the master key to create one, and the store only has its hash. */
export function secretOf(tokens: Pick<TokenSealer, "fingerprint">, tokenId: string): string {
  return tokens.fingerprint(`join token ${tokenId}`);
}

/** The node id for this key and token. It's the same each time. */
export function nodeIdOf(tokens: Pick<TokenSealer, "fingerprint">, tokenId: string, keyHash: string): string {
  const text = tokens.fingerprint(`node of ${tokenId} ${keyHash}`);
  return Buffer.from(text, "base64url").toString("hex").slice(0, nodeIdDigits);
}

/** The row of the token with this secret, if the node with this key can use it now. Otherwise refuses. */
export async function demandToken(
  db: Kysely<ClusterTables>,
  { secret, keyHash, now }: { readonly secret: string; readonly keyHash: string; readonly now: number },
): Promise<Selectable<ClusterJoinTokensTable>> {
  const row = await db
    .selectFrom("cluster_join_tokens")
    .selectAll()
    .where("secret_hash", "=", hashJoinSecret(secret))
    .executeTakeFirst();
  const another = "Create a new one on a node of the cluster: lyceum cluster token";
  if (row === undefined)
    throw refused("token_unknown", `This token doesn't exist or is no longer valid. ${another}`);
  if (row.used_by !== null && row.used_by !== keyHash)
    throw refused("token_used", `Another machine has already used this token. ${another}`);
  if (row.expires_at <= now) throw refused("token_expired", `This token has expired. ${another}`);
  return row;
}

function refused(code: keyof typeof tokenRefusals, message: string): Refusal {
  return new Refusal(code, message, { kind: tokenRefusals[code] });
}
