/** A school with single sign-on behind a real HTTP transport, and the steps of a browser that signs in. */
import assert from "node:assert/strict";
import { createHttpTransport } from "#api/http/server.ts";
import { sessionOperations } from "#app/session-operations.ts";
import { ManualClock } from "#base/clock.ts";
import type { JsonObject } from "#base/json.ts";
import { seededRandom } from "#base/random.ts";
import type { TestEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { codeOf, openTestKernel, type Result, type TestKernel } from "#kernel/testing.ts";
import { createAuthenticator, type Person } from "#slices/identity/api.ts";
import { type BuiltSchool, buildSchool } from "#slices/identity/fixtures.ts";
import { identitySlice } from "#slices/identity/slice.ts";
import { ssoSlice } from "../slice.ts";

export const publicUrl = "http://school.test";
const slices = [identitySlice({ coursesTaughtBy: async () => [] }), ssoSlice];

/** What a provider sends the browser back with: an address, and for SAML a form. */
export interface Callback {
  readonly url: string;
  readonly form?: Readonly<Record<string, string>>;
}

/** Plays a person at the provider, who was sent there with this address. */
export type Visit = (url: string) => Callback | Promise<Callback>;

export interface Begun {
  readonly url: string;
  readonly attemptToken: string;
}

export interface Finished {
  readonly token: string;
  readonly person: Person | null;
  readonly challengeToken: string | null;
  readonly emailToProve: string | null;
  readonly proof: string | null;
}

/** On PostgreSQL, one node runs the operations and another gets the callbacks, as behind a load balancer. */
export async function openSsoSchool(
  t: { after(action: () => PromiseLike<void>): void },
  engine?: TestEngine,
) {
  const clock = new ManualClock();
  const shared = { slices, clock, authenticator: createAuthenticator, masterKey: seededRandom(3).bytes(32) };
  const store = await engine?.open(t, { clock, migrations: migrationsOf(slices) });
  const kernel = await openTestKernel({ ...shared, ...(store && { store }) });
  const school = await buildSchool(kernel);
  const other =
    store?.engine === "postgres"
      ? await openTestKernel({ ...shared, store, random: seededRandom(2) })
      : kernel;
  const transport = await createHttpTransport({
    kernel: other.kernel,
    settings: { host: "127.0.0.1", port: 0, publicUrl, tls: null, trustedProxies: [] },
    log: (_level, message, fields) => assert.fail(`${message} ${JSON.stringify(fields)}`),
    clock,
    random: seededRandom(4),
    version: "test",
    webRoot: null,
    sessions: sessionOperations,
  });
  const { url: transportUrl } = await transport.listen();
  t.after(async () => {
    await transport.close();
    if (other !== kernel) await other.close();
    await kernel.close();
  });
  const send = (url: string, init?: RequestInit) =>
    fetch(url.replace(publicUrl, transportUrl), { redirect: "manual", ...init });
  return { ...kernel, ...school, send, ...browserSteps(kernel, school, send) };
}

function browserSteps(
  { call, must }: TestKernel,
  { admin }: BuiltSchool,
  send: (url: string, init?: RequestInit) => Promise<Response>,
) {
  /** Returns where the school sends the browser next. */
  async function comeBack(callback: ReturnType<Visit>): Promise<string> {
    const { url, form } = await callback;
    const response = await send(url, form && { method: "POST", body: new URLSearchParams(form) });
    assert.equal(response.status, 303, await response.text());
    return response.headers.get("location") ?? "";
  }

  const begin = (providerId: string) => must<Begun>(null, "sso.beginSignIn", { providerId });

  async function tokensOf({ attemptToken }: Begun, callback: ReturnType<Visit>) {
    return { attemptToken, resultToken: (await comeBack(callback)).split("#")[1] ?? "" };
  }

  async function signIn(providerId: string, visit: Visit): Promise<Result> {
    const begun = await begin(providerId);
    return call(null, "sso.finishSignIn", await tokensOf(begun, visit(begun.url)));
  }

  async function update(providerId: string, changes: JsonObject): Promise<Result> {
    const { items } = await must<{ items: { providerId: string; version: number }[] }>(
      admin.token,
      "sso.listProviders",
      {},
    );
    const version = items.find((each) => each.providerId === providerId)?.version ?? 0;
    return call(admin.token, "sso.updateProvider", { providerId, version, ...changes });
  }

  async function runTest(providerId: string, visit: Visit) {
    await comeBack(visit((await must<Begun>(admin.token, "sso.beginTest", { providerId })).url));
    return must<{ signIn: JsonObject | null; failure: string | null }>(admin.token, "sso.getTestResult", {
      providerId,
    });
  }

  return {
    begin,
    comeBack,
    tokensOf,
    signIn,
    update,
    runTest,
    async mustSignIn(providerId: string, visit: Visit): Promise<Finished> {
      const result = await signIn(providerId, visit);
      assert("output" in result, JSON.stringify(result));
      return result.output as unknown as Finished;
    },
    /** Adds a provider, tests it with `visit` and turns it on. */
    async connect(preset: string, settings: JsonObject, visit: Visit): Promise<string> {
      const { providerId } = await must<{ providerId: string }>(admin.token, "sso.addProvider", { preset });
      const saved = await update(providerId, settings);
      assert("output" in saved, JSON.stringify(saved));
      assert.equal((await runTest(providerId, visit)).failure, null);
      assert.equal(codeOf(await update(providerId, { isEnabled: true })), "done");
      return providerId;
    },
  };
}
