/** Two-step sign-in on the command line, with standard input and on a terminal. */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { after, before, test } from "node:test";
import { Secret, TOTP } from "otpauth";
import type { JsonObject } from "#base/json.ts";
import { runAt, runInScript } from "../testing/run-cli.ts";
import { adminEmail, openTestNode, password, type TestNode } from "../testing/test-node.ts";

let opened: TestNode;
let home: string;
let recoveryCodes: readonly string[] = [];

async function call<T>(token: string | null, operation: string, input: JsonObject): Promise<T> {
  const { output } = await opened.node.kernel.call({
    ...{ operation, input, token, idempotencyKey: null, atLeast: null, requestId: "test" },
    origin: { transport: "internal", address: null, agent: null },
  });
  return output as T;
}

before(async () => {
  opened = await openTestNode();
  home = await mkdtemp(join(tmpdir(), "lyceum-two-step-"));
  const { token } = await call<{ token: string }>(null, "identity.setUpSchool", {
    ...{ setUpToken: await opened.setUpToken(), schoolName: "A school", name: "Rowan" },
    ...{ email: adminEmail, password },
  });
  const begun = await call<{ enrollmentId: string; secret: string }>(token, "identity.beginTotp", {
    currentPassword: password,
  });
  ({ recoveryCodes } = await call<{ recoveryCodes: string[] }>(token, "identity.confirmTotp", {
    enrollmentId: begun.enrollmentId,
    code: new TOTP({ secret: Secret.fromBase32(begun.secret) }).generate(),
  }));
});

after(async () => {
  await opened.close();
  await rm(home, { recursive: true, force: true });
});

function lyceum(words: readonly string[], stdin: string) {
  return runInScript(words, { HOME: home, LYCEUM_URL: opened.addresses.http.url }, stdin);
}

test("a script gives the password and the code as lines of standard input", async () => {
  const [code = ""] = recoveryCodes;
  const signIn = ["identity", "sign-in", "--email", adminEmail];
  const one = await lyceum(signIn, `${password}\n`);
  assert.notEqual(one.status, 0);
  assert.match(one.err, /Code from your authenticator app/);
  const both = await lyceum(signIn, `${password}\n${code}\n`);
  assert.equal(both.status, 0, both.err);
  assert.doesNotMatch(both.out + both.err, /challengeToken|"token"/);
  const who = await lyceum(["identity", "who-am-i", "--json"], "");
  assert.equal((JSON.parse(who.out) as { person: { email: string } }).person.email, adminEmail);
});

test("at a terminal both are asked for, and neither is shown", async () => {
  const [, code = ""] = recoveryCodes;
  const keyboard = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => keyboard });
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  let shown = "";
  const answers: readonly (readonly [RegExp, string])[] = [
    [/[Pp]assword: $/, password],
    [/recovery code: $/, code],
  ];
  let answered = 0;
  stderr.on("data", (chunk: Buffer) => {
    shown += chunk.toString();
    const [prompt, answer] = answers[answered] ?? [];
    if (prompt?.test(shown) !== true) return;
    answered++;
    setImmediate(() => keyboard.write(`${answer}\r`));
  });
  stdout.on("data", (chunk: Buffer) => {
    shown += chunk.toString();
  });
  const environment = { HOME: join(home, "terminal"), LYCEUM_URL: opened.addresses.http.url };
  const terminal = { stdin: keyboard, stdout, stderr, environment };
  const status = await runAt(terminal, ["identity", "sign-in", "--email", adminEmail]);
  assert.equal(status, 0, shown);
  assert.equal(answered, 2);
  assert.doesNotMatch(shown, new RegExp(`${password}|${code}`));
});
