import { z } from "zod";
import { anyone } from "#kernel/declare/policy.ts";
import { PasskeyRequest } from "../schema.ts";
import { insertChallenge, sealChallenge } from "../sessions/challenges.ts";
import { beginAnonymous, placeOf } from "../sessions/guessing.ts";
import { operation } from "../tables.ts";
import { passkeyRefusals, requireRelyingParty } from "./relying-party.ts";

/**
 * Starts signing in with only a passkey. Returns a request that any passkey of the school can answer, for
 * `completeSignIn`.
 */
export const beginPasskeySignIn = operation({
  name: "identity.beginPasskeySignIn",
  summary: "Starts signing in with a passkey only.",
  kind: "command",
  input: z.strictObject({}),
  output: z
    .object({
      challengeId: z.string(),
      expiresAt: z.int(),
      passkey: PasskeyRequest,
      challengeToken: z
        .string()
        .meta({ description: "Send this to completeSignIn with the passkey's response." }),
    })
    .meta({ id: "BegunPasskeySignIn" }),
  policy: anyone,
  whileClosed: "open",
  refusals: { passkeys_unavailable: passkeyRefusals.passkeys_unavailable, rate_limited: "rate_limited" },
  async prepare({ services, origin, now }) {
    beginAnonymous(services.limiter, placeOf(origin.address), now);
    return requireRelyingParty(services.publicUrl());
  },
  async handle(context) {
    const { id, nonce, expires_at } = await insertChallenge(context, { purpose: "passkey_sign_in" });
    const passkey = { nonce, rpId: context.facts.rpId, credentialIds: [] };
    return { challengeId: id, expiresAt: expires_at, passkey };
  },
  secrets: {
    challengeToken: async ({ output, services }) => (await sealChallenge(services.tokens, output)) ?? "",
  },
});
