/** Opens the files from the settings: in shared storage, or in the node's own folder. */

import { existsSync } from "node:fs";
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { parseStorageAddress, type StorageAddress } from "#engines/blobs/bucket/address.ts";
import { folderBucket } from "#engines/blobs/bucket/folder.ts";
import type { Bucket } from "#engines/blobs/bucket/port.ts";
import { type LocalBlobs, openLocalBlobStore } from "#engines/blobs/local/open.ts";
import { StorageUnavailable } from "#engines/blobs/port.ts";
import type { MasterKeys } from "#engines/encryption/keys.ts";
import type { Store } from "#engines/store/port.ts";
import type { Log } from "#kernel/declare/log.ts";
import { blobEncryptionOf } from "#kernel/encryption/current-key.ts";
import { usedBlobsOf } from "#kernel/files/collector.ts";
import { openSharedBlobStore, type SharedBlobStore } from "#kernel/files/shared/open.ts";
import { recordedStorage, WrongStorage } from "#kernel/files/shared/school-folder.ts";
import { type Config, ConfigError } from "./settings/config.ts";
import { dataPathsOf } from "./settings/data-paths.ts";

export type OpenedBlobs = LocalBlobs | SharedBlobStore;

export interface BlobOptions {
  readonly config: Config;
  readonly store: Store;
  readonly masterKeys: MasterKeys;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** Null if the node keeps its own files. Nodes on PostgreSQL never do: without the setting, they share a folder. */
export function storageAddressOf(config: Config): StorageAddress | null {
  if (config.blobsUrl !== null) return parseStorageAddress(config.blobsUrl);
  return config.databaseUrl === null ? null : { kind: "folder", path: dataPathsOf(config).blobs };
}

export async function openBlobs(options: BlobOptions): Promise<OpenedBlobs> {
  const { config, store, clock, random, log } = options;
  const paths = dataPathsOf(config);
  const address = storageAddressOf(config);
  const encryption = blobEncryptionOf(store, options.masterKeys);
  if (address === null)
    return openLocalBlobStore({
      folder: paths.blobs,
      encryption: { ...encryption, cacheFolder: paths.fileCache },
      usedBlobs: (names) => usedBlobsOf(store, names),
      clock,
      random,
      report: (report) => log(report.kind === "recovered" ? "info" : "error", "files on disk", { ...report }),
    });
  if (existsSync(paths.clusterNote)) throw clusterHasOwnFiles();
  const bucket = await openBucket(address, log);
  return openSharedBlobStore({ store, bucket, encryption, clock, random, log, cacheFolder: paths.fileCache });
}

export async function openBucket(address: StorageAddress, log: Log): Promise<Bucket> {
  if (address.kind === "folder") return folderBucket(address.path);
  const { s3Bucket } = await import("#engines/blobs/bucket/s3.ts");
  return s3Bucket(address, (problem) =>
    problem === null
      ? log("info", "the file storage works again")
      : log("error", "files aren't available", { problem }),
  );
}

/**
 * Refuses to start with the wrong bucket, or without the right one. If the storage is only down, or a folder isn't
 * mounted yet, the node starts: everything but files works, and it recovers automatically.
 */
export async function requireSchoolFiles(
  blobs: OpenedBlobs,
  { config, store, log }: Pick<BlobOptions, "config" | "store" | "log">,
): Promise<void> {
  if (!("folder" in blobs)) {
    // A node of a cluster may start before the others, and then it can't read.
    if (existsSync(dataPathsOf(config).clusterNote)) return;
    const recorded = await recordedStorage(store);
    if (recorded === undefined) return;
    throw new ConfigError(`This school's files are in ${recorded.location}. Set LYCEUM_BLOBS_URL.`);
  }
  try {
    const claims = await blobs.folder.otherClaims();
    if (claims.length > 0)
      log("warn", "another copy of this school uses the same storage, so unused files aren't deleted", {
        claims,
      });
  } catch (error) {
    if (!(error instanceof StorageUnavailable)) throw error;
    if (error instanceof WrongStorage && storageAddressOf(config)?.kind === "s3")
      throw new ConfigError(error.problem);
    log("error", "this node starts without files", { problem: error.problem });
  }
}

export function clusterHasOwnFiles(): ConfigError {
  return new ConfigError(
    "A cluster keeps a copy of every file on each node, so it can't use LYCEUM_BLOBS_URL. To use S3 with several nodes, move the school to PostgreSQL with lyceum move.",
  );
}
