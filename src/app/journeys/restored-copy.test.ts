/** A copy from a backup, at the school's own address, must not harm the real school. */

import assert from "node:assert/strict";
import { copyFile, mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { systemClock } from "#base/clock.ts";
import { freePorts } from "#base/free-ports.ts";
import { openPostgresStore } from "#engines/store/postgres/open.ts";
import { createTestDatabase, nextTimeline } from "#engines/store/testing/postgres-cluster.ts";
import { watchRestoredCopy } from "#kernel/access/restored-copy.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { setUpToken } from "#slices/identity/api.ts";
import { backup } from "../commands/backup.ts";
import { examine } from "../commands/doctor.ts";
import { restore } from "../commands/restore.ts";
import { type Node, openNode } from "../compose.ts";
import { type Config, readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { withoutModel } from "../testing/environment.ts";
import { runInScript } from "../testing/run-cli.ts";

const email = "rowan@school.test";
const password = "correct horse battery";

let folder: string;
let url: string;
let school: Config;
let copy: Config;
let admin: string;
let student: string;

before(async () => {
  folder = await mkdtemp(join(tmpdir(), "lyceum-copy-"));
  const [http, grpc] = await freePorts(2);
  url = `http://127.0.0.1:${http}`;
  const configOf = (name: string) => {
    const flags = { data: join(folder, name), "http-port": `${http}`, "grpc-port": `${grpc}` };
    return readConfig({ flags, environment: withoutModel, file: null }).config;
  };
  [school, copy] = [configOf("school"), configOf("copy")];
  admin = await serving(school, async (node) => {
    const token = await setUp(node);
    await lyceum("sign-in", "--server", url, "--email", email);
    const mira = { name: "Mira", email: "mira@school.test", roles: ["student"] };
    const { invitationLink } = await post("identity/add-person", mira, token);
    const accepted = await post("identity/accept-invitation", { invitationToken: invitationLink, password });
    student = String(accepted.token);
    return token;
  });
  const file = join(folder, "school.backup");
  await backup(school, file, () => {});
  await mkdir(copy.data, { recursive: true });
  await copyFile(dataPathsOf(school).masterKey, dataPathsOf(copy).masterKey);
  await restore(copy, { file }, () => {});
});
after(() => rm(folder, { recursive: true, force: true }));

/** Runs the school of `config` at the address during `work`. */
async function serving<T>(config: Config, work: (node: Node) => Promise<T>): Promise<T> {
  const node = await openNode({ config, log: () => {}, webRoot: null });
  try {
    await node.listen();
    return await work(node);
  } finally {
    await node.close();
  }
}

/** Returns the token of the first admin. */
async function setUp(node: Node): Promise<string> {
  const given = { setUpToken: await setUpToken(node.kernel.services.tokens, Date.now()) };
  const person = { schoolName: "A school", name: "Rowan", email, password };
  const { token } = await post("identity/set-up-school", { ...given, ...person });
  return String(token);
}

async function post(path: string, input: object, token: string | null = null) {
  const { status, body } = await ask(path, { input, token });
  assert.equal(status, 200, JSON.stringify(body));
  return body;
}

/** A command if there is input, otherwise a read. */
async function ask(
  path: string,
  { input, token }: { readonly input?: object; readonly token: string | null },
) {
  const response = await fetch(`${url}/${path.startsWith("readyz") ? path : `api/v1/${path}`}`, {
    method: input === undefined ? "GET" : "POST",
    headers: {
      ...(input === undefined ? {} : { "content-type": "application/json" }),
      ...(token === null ? {} : { authorization: `Bearer ${token}` }),
    },
    body: input === undefined ? null : JSON.stringify(input),
  });
  return { status: response.status, body: (await response.json()) as Record<string, unknown> };
}

/** Runs the command line with the same profile each time. */
async function lyceum(...words: string[]): Promise<string> {
  const environment = { HOME: folder, XDG_CONFIG_HOME: join(folder, "config") };
  const { status, out, err } = await runInScript(words, environment, `${password}\n`);
  assert.equal(status, 0, `${words.join(" ")}: ${out}${err}`);
  return out;
}

test("a look at a restored copy locks nobody out of the real school", { timeout: 120_000 }, async () => {
  const authorization = `Bearer ${admin}`;
  const me = `${url}/api/v1/identity/list-sessions`;
  const seen = await serving(copy, async () => {
    const read = await fetch(me, { headers: { authorization } });
    const page = await fetch(me, { headers: { cookie: `lyceum-session=${admin}` } });
    await lyceum("identity", "list-sessions");
    return {
      position: read.headers.get("lyceum-position") ?? "",
      cookie: page.headers.getSetCookie().map((each) => each.split(";")[0]),
    };
  });
  assert.match(seen.position, /^\d{10,}\./, "the copy counts far beyond the school");
  assert.ok(seen.cookie.some((each) => each?.startsWith("lyceum-position=")));

  await serving(school, async () => {
    const headers = { authorization, "lyceum-position": seen.position };
    assert.equal((await fetch(me, { headers })).status, 200, "by the header");
    const cookie = [`lyceum-session=${admin}`, ...seen.cookie].join("; ");
    assert.equal((await fetch(me, { headers: { cookie } })).status, 200, "by the cookie");
    assert.match(await lyceum("identity", "list-sessions"), /./, "by the profile of the command line");
  });
});

test("a restored school is closed to everyone but admins, sends no mail, and one of them opens it", async () => {
  const sent = async () => (await readdir(dataPathsOf(copy).outbox).catch(() => [])).length;
  const addPerson = (name: string) =>
    post(
      "identity/add-person",
      { name, email: `${name}@school.test`, roles: ["student"], byMail: true },
      admin,
    );

  await serving(copy, async (node) => {
    assert.equal((await ask("readyz", { token: null })).status, 503, "balancers leave it alone");
    for (const token of [student, null]) {
      const refused = await ask("courses/list-courses", { token });
      assert.equal(refused.body.code, "school_closed");
    }
    const join = await ask("courses/join-course", { input: { joinCode: "ABCD-EFGH" }, token: student });
    assert.equal(join.body.code, "school_closed", "no live write is taken");
    const upload = await fetch(`${url}/api/v1/uploads`, {
      method: "POST",
      headers: { authorization: `Bearer ${student}`, "tus-resumable": "1.0.0", "upload-length": "1" },
    });
    assert.notEqual(upload.status, 201, "nor a file");
    const { body } = await ask("identity/get-school", { token: null });
    assert.equal(typeof body.closedSince, "number", "everyone is told why");
    await post("identity/sign-in", { email, password });

    await addPerson("held");
    await node.kernel.settle();
    assert.equal(await sent(), 0);
    const { body: restore } = await ask("system/get-restore", { token: admin });
    assert.ok(Number(restore.heldMails) >= 1);
    const findings = await examine(copy);
    assert.ok(
      findings.some(({ level, message }) => level === "warn" && /lyceum system open-school/.test(message)),
      "doctor says so",
    );
  });

  await serving(copy, async (node) => {
    assert.match(await lyceum("system", "open-school"), /./);
    assert.equal((await ask("readyz", { token: null })).status, 200);
    assert.equal((await ask("courses/list-courses", { token: student })).status, 200);
    await node.kernel.settle();
    assert.equal(await sent(), 0, "what was held back is dropped unless the admin wants it sent");
    await addPerson("new");
    await node.kernel.settle();
    assert.equal(await sent(), 1);
    assertEvery(await examine(copy), ({ message }) => !/open-school/.test(message));
  });
  await serving(copy, async () =>
    assert.equal((await ask("readyz", { token: null })).status, 200, "it stays open"),
  );
  await serving(school, async () => {
    assert.equal((await ask("readyz", { token: null })).status, 200);
    assert.equal((await ask("courses/list-courses", { token: student })).status, 200);
  });
});

test("a restored backup from before the school was set up can be set up", async () => {
  const configOf = (name: string): Config => ({ ...school, data: join(folder, name) });
  const [empty, again] = [configOf("empty"), configOf("again")];
  await serving(empty, async () => undefined);
  const file = join(folder, "empty.backup");
  await backup(empty, file, () => {});
  await mkdir(again.data, { recursive: true });
  await copyFile(dataPathsOf(empty).masterKey, dataPathsOf(again).masterKey);
  await restore(again, { file }, () => {});
  await serving(again, setUp);
});

test("a copy on PostgreSQL is closed and sends no mail until it's opened, on all nodes and beyond a failover", async (t) => {
  const original = await createTestDatabase();
  t.after(() => original.drop());
  const config = { ...school, data: join(folder, "postgres"), databaseUrl: original.url };
  const readiness = async () => (await ask("readyz", { token: null })).status;
  const token = await serving(config, async (node) => {
    assert.equal(await readiness(), 200);
    return setUp(node);
  });
  const database = await createTestDatabase(original);
  t.after(() => database.drop());
  const restored = { ...config, databaseUrl: database.url };
  const isCalledClosed = async () =>
    (await examine(restored)).some(({ message }) => /open-school/.test(message));
  const sent = async () => (await readdir(dataPathsOf(restored).outbox).catch(() => [])).length;
  assert.ok(await isCalledClosed(), "doctor knows before the first start");

  await serving(restored, async (node) => {
    assert.equal(await readiness(), 503);
    assert.equal((await ask("courses/list-courses", { token: null })).body.code, "school_closed");
    await post(
      "identity/add-person",
      { name: "Mira", email: "mira@school.test", roles: ["student"], byMail: true },
      token,
    );
    await node.kernel.settle();
    assert.equal(await sent(), 0);

    const store = await openPostgresStore({ url: database.url, clock: systemClock, log: console });
    try {
      await store.migrate(migrationsOf(node.kernel.services.slices));
      const otherNode = await watchRestoredCopy(store);
      assert.notEqual(otherNode.closedSince(), null);
      await post("system/open-school", { sendHeldMail: true }, token);
      await t.waitFor(
        async () => assert.deepEqual([otherNode.closedSince(), await readiness()], [null, 200]),
        { timeout: 30_000 },
      );
    } finally {
      await store.close();
    }
    await node.kernel.settle();
    assert.equal(await sent(), 1);
  });
  await database.override(nextTimeline);
  assert.equal(await isCalledClosed(), false);
});
