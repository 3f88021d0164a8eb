/** Which idempotency key a repeated command has. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { keyFor } from "../shared/files/upload-keys.ts";
import { command } from "./client.ts";

test("a command with an unknown outcome keeps its key while other commands run", async (t) => {
  const keys: (string | null)[] = [];
  t.mock.method(globalThis, "fetch", async (_url: string, { headers }: RequestInit) => {
    keys.push(new Headers(headers).get("idempotency-key"));
    return Response.json({}, { status: keys.length === 1 ? 500 : 200 });
  });
  const send = () => command("identity.exportPerson", {});
  await assert.rejects(send());
  await command("notifications.markNotificationsRead", {});
  await send();
  await send();
  assert.deepEqual(
    keys.map((key) => key === keys[0]),
    [true, false, true, false],
  );
});

test("a file only has the key of an earlier upload on the same page", () => {
  const stored = new Map<string, string>();
  const value = { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) };
  Object.defineProperty(globalThis, "localStorage", { value, configurable: true });
  const keyOn = (page: string) => keyFor({ page, file: new File([], "essay.txt", { lastModified: 1 }) });
  assert.equal(keyOn("/one"), keyOn("/one"));
  assert.notEqual(keyOn("/one"), keyOn("/two"));
});
