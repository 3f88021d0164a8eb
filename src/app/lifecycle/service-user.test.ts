import assert from "node:assert/strict";
import { chmod, chown, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { readConfig } from "../settings/config.ts";
import { ownUser, requireReadable, unreadableFiles } from "./service-user.ts";

test("keys that only another user can read are named, with the chown that is missing", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-user-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const [cert, key, masterKey] = ["cert.pem", "key.pem", "master.key"].map((name) => join(folder, name));
  for (const file of [cert, key, masterKey]) await writeFile(String(file), "x", { mode: 0o600 });
  await chmod(String(cert), 0o644);
  const flags = { data: folder, "tls-cert": String(cert), "tls-key": String(key) };
  const { config } = readConfig({ flags, environment: {}, file: null });
  assert.deepEqual(unreadableFiles(config), [], "the user who owns them reads them");
  // No user on this machine has this id.
  const service = { uid: 2_000_000_011, gid: 2_000_000_011, name: "lyceum" };
  assert.deepEqual(unreadableFiles(config, service), [
    `The user lyceum can't read ${key}. To fix this, run: sudo chown lyceum ${key}`,
    `The user lyceum can't read ${masterKey}. To fix this, run: sudo chown lyceum ${masterKey}`,
  ]);
});

const isRoot = ownUser().uid === 0;

test("root serves a folder that belongs to someone else, as in a container", {
  skip: isRoot ? false : "only root can give a folder away",
}, async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-user-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  await writeFile(join(folder, "master.key"), "x", { mode: 0o600 });
  await chown(folder, 2_000_000_011, 2_000_000_011);
  const { config } = readConfig({ flags: { data: folder }, environment: {}, file: null });
  assert.throws(() => requireReadable(config), /sudo chown 2000000011/, "set up by root for another user");
  requireReadable(config, ownUser());
});

test("commands about a school that is there look at the installed service's, unless another is named", () => {
  const sources = { environment: {}, file: null, installedData: "/var/lib/lyceum" };
  const found = readConfig({ flags: {}, ...sources });
  assert.equal(found.config.data, "/var/lib/lyceum");
  assert.equal(found.provenance.data, "installed service");
  assert.equal(readConfig({ flags: { data: "elsewhere" }, ...sources }).config.data, "elsewhere");
});
