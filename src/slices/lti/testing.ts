/** A school behind a real HTTP transport, and another server that plays a tool or a platform, honestly or not. */
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { after, before } from "node:test";
import { type JWTHeaderParameters, SignJWT, UnsecuredJWT } from "jose";
import { createHttpTransport } from "#api/http/server.ts";
import { sessionOperations } from "#app/session-operations.ts";
import { slices as allSlices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import { hourMs } from "#base/time-units.ts";
import { serveForTest } from "#engines/outbound/testing.ts";
import { eachEngine, type TestEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "../identity/api.ts";
import { type BuiltPerson, buildSchool } from "../identity/fixtures.ts";

export const issuer = "http://school.test";
const needed = [
  "identity",
  "courses",
  "activities",
  "grading",
  "sso",
  "observers",
  "consent",
  "materials",
  "grades",
  "assignments",
  "search",
  "language-models",
  "tutor",
  "question-bank",
  "quizzes",
  "lti",
];
const [own, foreign] = [1, 2].map(() => generateKeyPairSync("rsa", { modulusLength: 2048 }));
const keys = { own: present(own, "generated"), foreign: present(foreign, "generated") };

async function openStage(engine: TestEngine, closing: AsyncDisposableStack, moreSlices: readonly string[]) {
  const slices = allSlices.filter(({ name }) => [...needed, ...moreSlices].includes(name));
  const store = await engine.open(
    { after: (close) => closing.defer(close) },
    { migrations: migrationsOf(slices) },
  );
  const test = await openTestKernel({ slices, store, authenticator: createAuthenticator });
  closing.defer(test.close);
  const { clock } = test;
  const transport = await createHttpTransport({
    kernel: test.kernel,
    log: () => {},
    clock,
    random: seededRandom(7),
    webRoot: null,
    version: "0.0.0-test",
    sessions: sessionOperations,
    settings: { host: "127.0.0.1", port: 0, publicUrl: issuer, tls: null, trustedProxies: [] },
  });
  const { url } = await transport.listen();
  closing.defer(() => transport.close());

  const routes = new Map<string, (request: Request) => Response | Promise<Response>>([
    ["/jwks", () => Response.json({ keys: [{ ...keys.own.publicKey.export({ format: "jwk" }), kid: "1" }] })],
    [
      "/foreign-jwks",
      () => Response.json({ keys: [{ ...keys.foreign.publicKey.export({ format: "jwk" }), kid: "1" }] }),
    ],
  ]);
  const { origin } = closing.use(
    await serveForTest(
      (request) =>
        routes.get(new URL(request.url).pathname)?.(request) ?? new Response(null, { status: 404 }),
    ),
  );

  const school = await buildSchool(test);
  let courses = 0;
  const timed = (claims: JsonObject) => {
    const iat = Math.floor(clock.now() / 1_000);
    return { iat, exp: iat + 300, ...claims };
  };
  const sign = (
    claims: JsonObject,
    by: keyof typeof keys = "own",
    header: Partial<JWTHeaderParameters> = {},
  ) =>
    new SignJWT(timed(claims))
      .setProtectedHeader({ alg: "RS256", kid: "1", ...header })
      .sign(keys[by].privateKey);

  return {
    test,
    school,
    /** The other server, and what it answers. */
    origin,
    routes,
    sign,
    /** Requests one of our addresses, as a browser in which `as` is signed in. */
    async send(address: string, { as, ...init }: RequestInit & { as?: BuiltPerson } = {}) {
      const headers = {
        connection: "close",
        ...(as && { cookie: `lyceum-session=${as.token}` }),
        ...init.headers,
      };
      const response = await fetch(url + address.replace(issuer, ""), {
        ...init,
        headers,
        redirect: "manual",
      });
      return { status: response.status, headers: response.headers, text: await response.text() };
    },
    /** A new course with the first instructor and student. */
    async addCourse(): Promise<string> {
      const { token } = school.instructor;
      const course = { code: `SKY-${++courses}`, term: "Autumn", title: "The sky" };
      const { courseId } = await test.must<{ courseId: string }>(token, "courses.createCourse", course);
      await test.must(token, "courses.enrollPerson", {
        courseId,
        email: school.student.email,
        role: "student",
      });
      return courseId;
    },
    /** Tokens with these claims that no one may accept, by the name of the attack. */
    async forgeries(claims: JsonObject): Promise<Record<string, string>> {
      const now = Math.floor(clock.now() / 1_000);
      const publicKey = Buffer.from(keys.own.publicKey.export({ type: "spki", format: "pem" }));
      const [header, , signature] = (await sign({ ...claims, padding: 1 })).split(".");
      const [, payload] = (await sign(claims)).split(".");
      return {
        "the wrong key": await sign(claims, "foreign"),
        "no signature": new UnsecuredJWT(timed(claims)).encode(),
        "HMAC with the public key": await new SignJWT(timed(claims))
          .setProtectedHeader({ alg: "HS256", kid: "1" })
          .sign(publicKey),
        "its own key in the header": await sign(claims, "foreign", {
          jwk: keys.foreign.publicKey.export({ format: "jwk" }),
        }),
        "its own key URL in the header": await sign(claims, "foreign", { jku: `${origin}/foreign-jwks` }),
        "changed claims": [header, payload, signature].join("."),
        expired: await sign({ ...claims, iat: now - 600, exp: now - 300 }),
        "issued in the future": await sign({ ...claims, iat: now + 600, exp: now + 900 }),
        "valid for days": await sign({ ...claims, iat: now - (2 * hourMs) / 1_000, exp: now + 86_400 }),
        "another audience": await sign({ ...claims, aud: "https://other.example" }),
      };
    },
  };
}

export type Stage = Awaited<ReturnType<typeof openStage>>;

/** Defines tests that share one school on each engine. */
export function eachStage(
  title: string,
  define: (stage: () => Stage) => void,
  moreSlices: readonly string[] = [],
): void {
  eachEngine(title, (engine) => {
    const closing = new AsyncDisposableStack();
    let stage: Stage | null = null;
    before(async () => {
      stage = await openStage(engine, closing, moreSlices);
    });
    after(() => closing.disposeAsync());
    define(() => present(stage, "the school has been opened"));
  });
}

/** A POST of a form. */
export const form = (fields: Record<string, string>) => ({
  method: "POST",
  body: new URLSearchParams(fields),
});

/** The value of a hidden field or a `data-` attribute in one of our pages. */
export function valueIn(html: string, name: string): string {
  const [, value = ""] = new RegExp(`(?:name="${name}" value|data-${name})="([^"]*)"`).exec(html) ?? [];
  return value.replaceAll(/&#(\d+);/g, (_entity, code) => String.fromCharCode(Number(code)));
}

const reasons: Readonly<Record<string, RegExp>> = {
  "no signature": /alg/,
  "HMAC with the public key": /alg/,
  expired: /exp.* claim/,
  "issued in the future": /iat.*should be in the past/,
  "valid for days": /iat.*too far in the past/,
  "another audience": /aud.* claim/,
  "another issuer": /iss.* claim/,
  "another deployment": /deployment/,
  "another version": /at version/,
  "another kind of message": /at message_type/,
  "for another client too": /azp/,
  "the nonce of another launch": /nonce/,
  "no subject": /at sub/,
  "no resource link": /resource_link/,
  "no token at all": /Invalid Compact JWS/,
  "no jti": /jti/,
  "not asked for": /already added/,
  "a script as the link": /content_items.0.url/,
  "HTML as content": /content_items.0.type/,
};

/** Checks that each attack is refused for its own reason, so that a broken forgery doesn't pass for a defense. */
export async function assertRefused(
  attacks: Readonly<Record<string, string>>,
  send: (token: string) => Promise<{ readonly status: number; readonly text: string }>,
): Promise<void> {
  for (const [name, token] of Object.entries(attacks)) {
    const { status, text } = await send(token);
    assert(status === 400 || status === 401, name);
    assert.match(text, reasons[name] ?? /signature verification failed/, name);
  }
}
