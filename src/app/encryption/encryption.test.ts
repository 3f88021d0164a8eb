/** What operators do with keys: back up, rotate, and restore on a new machine with the right file or a wrong one. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { copyFile, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { blobPathsIn } from "#engines/blobs/local/paths.ts";
import { isWrappedBy } from "#engines/encryption/file-header.ts";
import { tablesOf } from "#engines/store/port.ts";
import { activateKey, type EncryptionTables } from "#kernel/encryption/tables.ts";
import { heldBlobs } from "#kernel/files/blob-holds.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { backup } from "../commands/backup.ts";
import { examine } from "../commands/doctor.ts";
import { restore } from "../commands/restore.ts";
import { openNode } from "../compose.ts";
import { type Config, readConfig } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { withoutModel } from "../testing/environment.ts";
import { addMasterKey, decrypt } from "./commands.ts";
import { isOnEncryptedVolume } from "./volume.ts";

const essay = Buffer.from("An essay that only its readers should see.");
const sha256 = hash("sha256", essay);
const quiet = () => {};

async function folderFor(t: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-encryption-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

async function running<T>(config: Config, work: (kernel: Kernel) => Promise<T>): Promise<T> {
  const node = await openNode({ config, log: quiet, webRoot: null });
  return work(node.kernel).finally(() => node.close());
}

test("backups from before and after a rotation are restored, and every wrong key is explained", async (t) => {
  const folder = await folderFor(t);
  const at = (name: string) => join(folder, name);
  const configOf = (name: string) =>
    readConfig({
      flags: { data: at(name), "http-port": "0", "grpc-port": "0" },
      environment: withoutModel,
      file: null,
    }).config;
  const school = configOf("school");
  const { masterKey, blobs } = dataPathsOf(school);
  const stored = blobPathsIn(blobs).blob(sha256);
  const doctorSays = async () => (await examine(school)).map(({ message }) => message).join("\n");
  await running(school, async ({ services, store }) => {
    await services.tokens.prepare();
    const blob = await storeBytes(services, "test", essay);
    await store.write(({ database }) => heldBlobs(database, Date.now()).hold(blob, "test:1"));
  });
  await backup(school, at("before.backup"), quiet);
  await copyFile(masterKey, at("old.key"));
  for (const file of [stored, at("before.backup")]) assert(!(await readFile(file)).includes(essay));

  const keyId = await running(school, async ({ store, services }) => {
    await addMasterKey(school, quiet);
    const id = services.masterKeyIds()[1] ?? "";
    assert.match(await doctorSays(), new RegExp(`isn't in use.*--key-id ${id}`));
    await store.write(({ database }) => activateKey(database, id, Date.now()));
    return id;
  });
  assert.match(await doctorSays(), /Not yet encrypted with the key \w+: some files/);
  await running(school, async (kernel) => {
    // As if a text was converted too. Its old form stays on the disk until the next start.
    const converted = { name: "texts", activated_at: 0, done_up_to: "", changed_at: Date.now() };
    await kernel.store.write(({ database }) =>
      tablesOf<EncryptionTables>(database).insertInto("encryption_progress").values(converted).execute(),
    );
    await kernel.settle();
  });
  const beforeRestart = await doctorSays();
  assert.match(beforeRestart, /old copies of private texts.*restart it/);
  assert.doesNotMatch(beforeRestart, /are encrypted/);
  await running(school, async () => {});
  assert(isWrappedBy(await readFile(stored), sha256, keyId));
  assert.match(await doctorSays(), new RegExp(`are encrypted with the key ${keyId}`));
  await backup(school, at("after.backup"), quiet);

  const outdated = { ...school, masterKey: at("old.key") };
  await assert.rejects(
    running(outdated, async () => {}),
    /doesn't have the master key \w+, which was added in a rotation/,
  );
  await writeFile(at("other.key"), Buffer.alloc(32).toString("base64url"));
  await assert.rejects(backup({ ...school, masterKey: at("other.key") }, at("x"), quiet), /another school/);
  await assert.rejects(backup({ ...school, masterKey: at("no.key") }, at("x"), quiet), /is missing/);

  const refused = configOf("refused");
  const file = at("after.backup");
  await assert.rejects(restore(refused, { file }, quiet), new RegExp(`master key ${keyId}.*--key-from`));
  await assert.rejects(restore(refused, { file, keyFrom: at("old.key") }, quiet), /from before a rotation/);
  assert.equal(existsSync(refused.data), false);
  const whole = await readFile(file);
  const changed = Buffer.concat([
    whole.subarray(0, 9_000),
    whole.subarray(9_000, 9_001).map((byte) => byte ^ 1),
    whole.subarray(9_001),
  ]);
  // Damage at the start is found before the key is copied.
  for (const [bytes, left] of [
    [changed, []],
    [whole.subarray(0, -1), ["master.key"]],
  ] as const) {
    await writeFile(at("bad.backup"), bytes);
    await assert.rejects(
      restore(refused, { file: at("bad.backup"), keyFrom: masterKey }, quiet),
      /damaged or incomplete/,
    );
    assert.deepEqual(existsSync(refused.data) ? await readdir(refused.data) : [], left);
  }

  await decrypt(school, { file, output: at("plain.backup") }, quiet);
  for (const name of ["before", "after", "plain"]) {
    const copy = configOf(name);
    await restore(copy, { file: at(`${name}.backup`), keyFrom: masterKey }, quiet);
    const bytes = await running(copy, async (kernel) => {
      if (name === "plain") await kernel.settle();
      return buffer(await kernel.services.blobs.open(sha256));
    });
    assert.deepEqual(bytes, essay);
    assert(!(await readFile(blobPathsIn(dataPathsOf(copy).blobs).blob(sha256))).includes(essay), name);
  }
});

test("a volume counts as encrypted if everything under it is", async (t) => {
  const root = await folderFor(t);
  async function put(path: string, text: string): Promise<void> {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text);
  }
  await put("sys/dev/block/253:0/dm/uuid", "CRYPT-LUKS2-1234-data\n");
  await put("sys/dev/block/253:1/dm/uuid", "LVM-1234\n");
  await mkdir(join(root, "sys/dev/block/253:1/slaves"));
  await symlink(join(root, "sys/dev/block/253:0"), join(root, "sys/dev/block/253:1/slaves/dm-0"));
  const isEncryptedOn = async (device: string, type = "ext4") => {
    await put(
      "proc/self/mountinfo",
      `1 0 253:0 / / rw - ext4 /dev/a rw\n2 1 ${device} / / rw shared:1 - ${type} /dev/b rw\n`,
    );
    return isOnEncryptedVolume(root, root);
  };
  assert.equal(await isEncryptedOn("253:0"), true);
  assert.equal(await isEncryptedOn("253:1"), true);
  assert.equal(await isEncryptedOn("0:50", "fuse.gocryptfs"), true);
  assert.equal(await isEncryptedOn("8:1"), false);
  await put("sys/dev/block/253:1/slaves/sdb/size", "1");
  assert.equal(await isEncryptedOn("253:1"), false);
});
