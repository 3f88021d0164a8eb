/** Restores a backup into an empty data folder. Everything is checked before it's put in place. */

import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { blobPathsIn } from "#engines/blobs/local/paths.ts";
import { fileEncryptor } from "#engines/encryption/files.ts";
import { earlierRelease, requireFormat, requireKnownMigrations } from "#engines/store/other-release.ts";
import type { Migration } from "#engines/store/port.ts";
import { installSnapshot } from "#engines/store/sqlite/restore/restore.ts";
import {
  type RestoredToMoment,
  restoreToMoment,
  type Until,
} from "#engines/store/sqlite/restore/restore-to-moment.ts";
import { countRows } from "#engines/store/sqlite/snapshots/snapshot-counts.ts";
import { type ArchiveEntry, readArchive } from "./archive.ts";
import { archiveIn, type BackupFile, keyOfBackup } from "./backup-file.ts";
import { restoreDraftIn } from "./leftovers.ts";
import { backupFormat, blobName, databaseName, Manifest, manifestName, migrationsName } from "./manifest.ts";

/** The backup can't be restored, or not here. The message says what to do. */
export class RestoreRefused extends Error {
  override readonly name = "RestoreRefused";
}

const keyName = "master.key";

export interface Restored {
  readonly manifest: Manifest;
  readonly files: number;
  readonly bytes: number;
  readonly rows: number;
  /** What was added from the log archive. Null if nothing was asked for. */
  readonly added: RestoredToMoment | null;
}

/** A time after the backup, and the log archive to get there. */
export interface LaterMoment {
  readonly archiveFolder: string;
  readonly until: Until;
}

/** Throws `OtherRelease` for a backup from before 0.3 or from a later release. Only reads its start. */
export async function requireKnownBackup(file: BackupFile, known: readonly Migration[]): Promise<void> {
  const what = `The backup ${file.path}`;
  await readArchive(archiveIn(file), async ({ name, content }) => {
    if (name === databaseName) throw earlierRelease(what);
    if (name === migrationsName) requireKnownMigrations(what, (await textOf(content)).split("\n"), known);
    return "stop";
  });
}

/** Reads the whole backup and compares every hash with the manifest. Writes nothing. */
export async function checkBackup(
  file: BackupFile,
  onBytes: (bytes: number) => void = () => {},
): Promise<Manifest> {
  return unpack(file, onBytes, async ({ content }) => {
    for await (const chunk of content) void chunk;
  });
}

/** Restores `file` into an empty data folder. Throws `KeyMissing` before it changes anything. */
export async function restoreBackup(
  file: BackupFile,
  folders: { readonly data: string; readonly store: string; readonly blobs: string },
  onBytes: (bytes: number) => void = () => {},
  moment: LaterMoment | null = null,
): Promise<Restored> {
  await requireEmpty(folders.data);
  // The files of a plain backup are converted later, when the school has shown that it has the right key.
  const key = await keyOfBackup(file);
  await mkdir(folders.data, { recursive: true, mode: 0o700 });
  const draft = restoreDraftIn(folders.data);
  try {
    const manifest = await unpack(file, onBytes, async ({ name, content }) => {
      const target = placeOf(draft, name);
      await mkdir(dirname(target), { recursive: true, mode: 0o700 });
      const isPlain = key === null || name === databaseName;
      const stored = isPlain ? content : fileEncryptor(key, basename(target))(content);
      await pipeline(Readable.from(stored), createWriteStream(target, { mode: 0o600, flush: true }));
    });
    compareRows(manifest, countRows(join(draft, databaseName)));
    await mkdir(join(draft, "blobs"), { recursive: true, mode: 0o700 });
    await rename(join(draft, "blobs"), folders.blobs);
    const store = { folder: folders.store, snapshotFile: join(draft, databaseName) };
    const added = moment === null ? null : await restoreToMoment({ ...store, ...moment });
    if (moment === null) await installSnapshot(store);
    await rm(draft, { recursive: true });
    return {
      manifest,
      added,
      files: manifest.files.length - 1,
      bytes: manifest.files.reduce((sum, { bytes }) => sum + bytes, 0),
      rows: Object.values(manifest.rows).reduce((sum, count) => sum + count, 0),
    };
  } catch (error) {
    // The folder was empty except for the key, so everything else is from this restore.
    for (const name of await readdir(folders.data))
      if (name !== keyName) await rm(join(folders.data, name), { recursive: true });
    throw error;
  }
}

/** Where a file of the backup goes: the database by its name, and blobs where the blob store expects them. */
function placeOf(draft: string, name: string): string {
  if (name === databaseName) return join(draft, name);
  return blobPathsIn(join(draft, "blobs")).blob(name.slice(blobName("").length));
}

/** Passes every file except the manifest to `take` and hashes it. Then compares the hashes with the manifest. */
async function unpack(
  file: BackupFile,
  onBytes: (bytes: number) => void,
  take: (entry: ArchiveEntry) => Promise<void>,
): Promise<Manifest> {
  const { path } = file;
  const found = new Map<string, { bytes: number; sha256: string }>();
  let manifest: Manifest | null = null;
  let total = 0;
  await readArchive(archiveIn(file), async (entry) => {
    const { name, bytes } = entry;
    if (name === migrationsName) {
      await textOf(entry.content);
      return;
    }
    if (name === manifestName) {
      manifest = parseManifest(path, await textOf(entry.content));
      return;
    }
    if (name !== databaseName && !/^blobs\/[0-9a-f]{64}$/.test(name))
      throw new RestoreRefused(`${path} contains ${JSON.stringify(name)}, which isn't part of a backup.`);
    const hash = createHash("sha256");
    async function* hashed(): AsyncGenerator<Uint8Array> {
      for await (const chunk of entry.content) {
        hash.update(chunk);
        total += chunk.length;
        onBytes(total);
        yield chunk;
      }
    }
    await take({ name, bytes, content: hashed() });
    found.set(name, { bytes, sha256: hash.digest("hex") });
  });
  if (manifest === null)
    throw new RestoreRefused(`${path} is incomplete: its manifest is missing. Use another backup.`);
  compareFiles(path, manifest, found);
  return manifest;
}

function compareFiles(
  path: string,
  manifest: Manifest,
  found: ReadonlyMap<string, { bytes: number; sha256: string }>,
): void {
  for (const { name, bytes, sha256 } of manifest.files) {
    const file = found.get(name);
    if (file === undefined)
      throw new RestoreRefused(`${path} is damaged: ${name} is missing. Use another backup.`);
    if (file.bytes !== bytes || file.sha256 !== sha256)
      throw new RestoreRefused(
        `${path} is damaged: ${name} has changed since the backup. Use another backup.`,
      );
  }
  if (found.size !== manifest.files.length)
    throw new RestoreRefused(`${path} contains files that aren't in its manifest.`);
}

function compareRows(manifest: Manifest, counted: Readonly<Record<string, number>>): void {
  for (const [table, count] of Object.entries(manifest.rows))
    if (counted[table] !== count)
      throw new RestoreRefused(
        `The table ${table} has ${counted[table] ?? "no"} rows instead of ${count}. Use another backup.`,
      );
}

function parseManifest(path: string, text: string): Manifest {
  const format = /"format":\s*(\d+)/.exec(text)?.[1];
  if (format !== undefined) requireFormat(`The backup ${path}`, Number(format), backupFormat);
  const parsed = Manifest.safeParse(JSON.parse(text));
  if (!parsed.success) throw new RestoreRefused(`The manifest of ${path} is damaged. Use another backup.`);
  return parsed.data;
}

export async function requireEmpty(folder: string): Promise<void> {
  const names = await readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  // The master key may already be there.
  const [stranger] = names.filter((name) => name !== keyName);
  if (stranger !== undefined)
    throw new RestoreRefused(
      `${folder} isn't empty (it contains ${stranger}). Restore into an empty folder, then swap the two.`,
    );
}

async function textOf(content: AsyncIterable<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of content) chunks.push(chunk);
  return Buffer.concat(chunks).toString("utf8");
}
