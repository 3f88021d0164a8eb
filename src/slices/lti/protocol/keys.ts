/** The school's signing keys. They're in the store, so that every node has them. The first is created when it's needed. */
import type { JWK } from "jose";
import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { dayMs, minuteMs } from "#base/time-units.ts";
import { openSecret, sealSecret } from "#kernel/access/stored-secrets.ts";
import { type Endpoint, type EndpointRequest, jsonReply } from "#kernel/declare/endpoint.ts";
import type { PrepareContext } from "#kernel/declare/operation.ts";
import { hasRole, notByToken, systemOnly } from "#kernel/declare/policy.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import { PublicKey } from "../schema.ts";
import { type LtiKeysTable, type LtiTables, operation } from "../tables.ts";
import { paths } from "./paths.ts";

/** The only algorithm that the LTI security framework requires everyone to have. */
const algorithm = "RS256";
const messageMs = 5 * minuteMs;

const Keys = z.object({
  keys: z.array(
    z.object({ id: z.string(), public_key: PublicKey, private_key: z.string(), created_at: z.int() }),
  ),
});

/** Newest first. */
export function selectKeys(db: Kysely<LtiTables>): Promise<LtiKeysTable[]> {
  return db.selectFrom("lti_keys").selectAll().orderBy("created_at", "desc").orderBy("id", "desc").execute();
}

const secretPlace = { purpose: "lti-key", address: "" };

async function generateKey({ services, random }: PrepareContext<LtiTables, unknown>) {
  const { exportJWK, generateKeyPair } = await import("jose");
  const { publicKey, privateKey } = await generateKeyPair(algorithm, { extractable: true });
  const secret = JSON.stringify(await exportJWK(privateKey));
  return {
    public_key: PublicKey.parse(await exportJWK(publicKey)),
    private_key: sealSecret(services.tokens, { ...secretPlace, secret }, random),
  };
}

async function insertKey({ tx, now, newId }: Step<LtiTables>, key: Awaited<ReturnType<typeof generateKey>>) {
  await tx
    .insertInto("lti_keys")
    .values({ id: newId(), ...key, created_at: now })
    .execute();
}

export const listKeys = operation({
  name: "lti.listKeys",
  summary: "Lists the school's signing keys, with their private parts encrypted.",
  kind: "read",
  input: z.strictObject({}),
  output: Keys,
  policy: systemOnly,
  handle: async ({ db }) => ({ keys: await selectKeys(db) }),
});

export const addFirstKey = operation({
  name: "lti.addFirstKey",
  summary: "Creates the school's first signing key, unless it has one.",
  kind: "command",
  input: z.strictObject({}),
  output: Keys,
  policy: systemOnly,
  prepare: generateKey,
  async handle(context) {
    if ((await selectKeys(context.tx)).length === 0) await insertKey(context, context.facts);
    return { keys: await selectKeys(context.tx) };
  },
});

/** Others fetch our keys again when they see an unknown id. The previous key stays published for messages under way. */
export const rotateKey = operation({
  name: "lti.rotateKey",
  summary: "Replaces the key that signs LTI messages. Tools and platforms get the new one automatically.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: notByToken(hasRole("admin")),
  prepare: generateKey,
  async handle(context) {
    const [current] = await selectKeys(context.tx);
    if (current !== undefined)
      await context.tx.deleteFrom("lti_keys").where("id", "!=", current.id).execute();
    await insertKey(context, context.facts);
    return {};
  },
});

async function loadKeys({ call }: EndpointRequest): Promise<LtiKeysTable[]> {
  const { keys } = await call(listKeys, {});
  return keys.length > 0 ? keys : (await call(addFirstKey, {})).keys;
}

export const jwksEndpoint: Endpoint = {
  path: paths.jwks,
  methods: ["GET"],
  async handle(request) {
    const all = await loadKeys(request);
    const published = request.now < (all[0]?.created_at ?? 0) + dayMs ? all : all.slice(0, 1);
    const keys = published.map(({ id, public_key }) => ({
      ...public_key,
      kid: id,
      alg: algorithm,
      use: "sig",
    }));
    return jsonReply({ keys });
  },
};

/** A JWT with these claims that is valid for five minutes. `keys` are those of `selectKeys`. */
export async function signMessage(
  claims: JsonObject,
  { keys, tokens, now }: { keys: readonly LtiKeysTable[]; tokens: TokenSealer; now: number },
): Promise<string> {
  const { SignJWT } = await import("jose");
  const key = present(keys[0], "the caller has created the first key");
  const secret = present(openSecret(tokens, secretPlace, key.private_key), "the master key is the school's");
  return new SignJWT(claims)
    .setProtectedHeader({ alg: algorithm, typ: "JWT", kid: key.id })
    .setIssuedAt(new Date(now))
    .setExpirationTime(new Date(now + messageMs))
    .sign(JSON.parse(secret) as JWK);
}

/** `signMessage` for endpoints. */
export async function signReply(request: EndpointRequest, claims: JsonObject): Promise<string> {
  return signMessage(claims, {
    keys: await loadKeys(request),
    tokens: request.services.tokens,
    now: request.now,
  });
}
