/** A school only starts with the master key that it was created with. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { copyFile, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { systemRandom } from "#base/random.ts";
import { createTestDatabase } from "#engines/store/testing/postgres-cluster.ts";
import { setUpToken } from "#slices/identity/api.ts";
import { examine } from "./commands/doctor.ts";
import { openNode } from "./compose.ts";
import { masterKeyAt, readMasterKey } from "./master-key.ts";
import { type Config, ConfigError, readConfig } from "./settings/config.ts";
import { dataPathsOf } from "./settings/data-paths.ts";
import { withoutModel } from "./testing/environment.ts";

async function folderFor(t: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-key-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

/** Opens the school and seals something with its keys, like the link for its first admin. */
async function begin(config: Config): Promise<void> {
  const node = await openNode({ config, log: () => {}, webRoot: null });
  await setUpToken(node.kernel.services.tokens, Date.now());
  await node.close();
}

const refused = (config: Config, what: RegExp) =>
  assert.rejects(begin(config), (error: Error) => {
    assert.ok(error instanceof ConfigError, String(error));
    assert.match(error.message, what);
    return true;
  });

const keyFindings = async (config: Config) =>
  (await examine(config)).filter(({ message }) => /master.?key/i.test(message));

for (const engine of ["sqlite", "postgres"] as const) {
  test(`another school's master key is refused at the start, and doctor says so (${engine})`, async (t) => {
    const folder = await folderFor(t);
    const database = engine === "postgres" ? await createTestDatabase() : null;
    if (database !== null) t.after(() => database.drop());
    const { config } = readConfig({
      flags: {
        ...{ data: folder, "http-port": "0", "grpc-port": "0" },
        ...(database === null ? {} : { "database-url": database.url }),
      },
      environment: withoutModel,
      file: null,
    });
    const { masterKey } = dataPathsOf(config);
    await begin(config);
    assert.deepEqual(
      (await keyFindings(config)).map(({ level }) => level),
      ["ok"],
    );

    await copyFile(masterKey, join(folder, "safe"));
    await writeFile(masterKey, Buffer.from(systemRandom.bytes(32)).toString("base64url"), { mode: 0o600 });
    await refused(config, /master key of another school/);
    const [foreign] = await keyFindings(config);
    assert.equal(foreign?.level, "error");
    assert.match(foreign?.message ?? "", /master key of another school/);

    await writeFile(masterKey, "no key at all");
    assert.match((await keyFindings(config))[0]?.message ?? "", /not a master key/);

    await rm(masterKey);
    await refused(config, /master key .*is missing/);
    assert.equal(existsSync(masterKey), false, "no key is left behind that looks like the school's");

    await rename(join(folder, "safe"), masterKey);
    await begin(config);
  });
}

test("new nodes that share a folder and a process id, as containers do, get the same key", async (t) => {
  const file = join(await folderFor(t), "master.key");
  const keys = await Promise.all(
    Array.from({ length: 8 }, () => masterKeyAt({ file, random: systemRandom, isSchoolNew: true })),
  );
  for (const key of keys) assert.deepEqual(key, await readMasterKey(file));
});
