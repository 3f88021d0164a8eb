/** What `lyceum doctor` finds out about encryption at rest. */
import { existsSync } from "node:fs";
import { encryptedBucket } from "#engines/blobs/bucket/encrypted.ts";
import type { MasterKeys } from "#engines/encryption/keys.ts";
import { tablesOf } from "#engines/store/port.ts";
import { isCompactedSince } from "#engines/store/sqlite/checkpoints/compaction.ts";
import type { StoreReader } from "#engines/store/sqlite/reader.ts";
import { countUnconverted, encryptedTablesOf, textsConvertedAt } from "#kernel/encryption/conversion.ts";
import { blobEncryptionOf } from "#kernel/encryption/current-key.ts";
import type { BlobTables } from "#kernel/files/blob-holds.ts";
import type { Finding } from "../finding.ts";
import { schoolKeysAt } from "../master-key.ts";
import { openFiles } from "../move/places.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { slices } from "../slices.ts";
import { isOnEncryptedVolume } from "./volume.ts";

const sampleMax = 50;

export async function encryptionFindings(
  config: Config,
  readSchool: () => Promise<StoreReader>,
): Promise<Finding[]> {
  const conversion = await readSchool()
    .then((store) => conversionFindings(config, store).finally(() => store.close()))
    // Errors are ignored here, because other checks report a wrong key, and a database or storage that can't be read.
    .catch(() => []);
  return [...conversion, ...(await volumeFindings(config))];
}

async function conversionFindings(config: Config, store: StoreReader): Promise<Finding[]> {
  const masterKeys = await schoolKeysAt(dataPathsOf(config).masterKey, store);
  const key = await blobEncryptionOf(store, masterKeys).currentKey();
  if (key === null) return [];
  let texts = 0;
  for (const table of encryptedTablesOf(slices))
    texts += (await store.read((database) => countUnconverted(database, table, key.id))).value;
  const hasOldFiles = await hasUnconvertedFiles(config, store, masterKeys);
  const left = [
    ...(hasOldFiles ? ["some files"] : []),
    ...(texts > 0 ? [`${texts} of the private texts`] : []),
  ];
  const findings: Finding[] = [
    left.length === 0
      ? await convertedFinding(config, store, key.id)
      : {
          level: "warn",
          message: `Not yet encrypted with the key ${key.id}: ${left.join(" and ")}. A running school converts them in the background. If this stays, look for warnings in its log.`,
        },
  ];
  const newest = masterKeys.master.all().at(-1)?.id;
  if (newest !== key.id)
    findings.push({
      level: "warn",
      message: `The newest key isn't in use. Once every node and your safe copy have it, run: lyceum system activate-master-key --key-id ${newest}`,
    });
  return findings;
}

/** Converting a text leaves its old form in the database's free pages and its log. */
async function convertedFinding(config: Config, store: StoreReader, keyId: string): Promise<Finding> {
  const message = `Files and private texts are encrypted with the key ${keyId}.`;
  const { value: convertedAt } = await store.read(textsConvertedAt);
  if (convertedAt === null) return { level: "ok", message };
  if (config.databaseUrl !== null)
    return {
      level: "ok",
      message: `${message} Lyceum can't see whether PostgreSQL's own files still have older copies (docs/operate/encryption.md).`,
    };
  if (isCompactedSince(dataPathsOf(config).store, convertedAt)) return { level: "ok", message };
  return {
    level: "warn",
    message: `The database's files may still have old copies of private texts, from before the key ${keyId}. To remove them, let this node run for a minute, then restart it.`,
  };
}

/**
 * Looks at every file on this node's disk. In shared storage that would take too long. Files are converted in the order
 * of their names, so there the last ones tell whether it's done.
 */
async function hasUnconvertedFiles(
  config: Config,
  store: StoreReader,
  masterKeys: MasterKeys,
): Promise<boolean> {
  await using cleanUp = new AsyncDisposableStack();
  const engine = config.databaseUrl === null ? "sqlite" : "postgres";
  const { bucket, keyOf } = await openFiles(config, { ...store, engine }, cleanUp);
  const files = encryptedBucket(bucket, blobEncryptionOf(store, masterKeys));
  const { value: rows } = await store.read((database) =>
    tablesOf<BlobTables>(database)
      .selectFrom("blobs")
      .select("sha256")
      .where("collected_at", "is", null)
      .orderBy("sha256", "desc")
      .$if(config.blobsUrl !== null, (all) => all.limit(sampleMax))
      .execute(),
  );
  for (const { sha256 } of rows) if (await files.needsEncrypting(keyOf(sha256))) return true;
  return false;
}

/** Everything else in the database, its log and the search index is only protected by the volume. */
async function volumeFindings(config: Config): Promise<Finding[]> {
  if (config.encryptedVolume === "yes")
    return [{ level: "ok", message: "The settings say that the data is on an encrypted volume." }];
  const findings: Finding[] = [];
  for (const folder of [dataPathsOf(config).data, config.logArchive]) {
    if (folder === null || !existsSync(folder)) continue;
    findings.push(
      (await isOnEncryptedVolume(folder))
        ? { level: "ok", message: `${folder} is on an encrypted volume.` }
        : {
            level: "warn",
            message: `Can't see an encrypted volume under ${folder}. Without one, anyone who gets the disk can read names, grades and posts. Set one up (docs/operate/encryption.md), or if the disk is encrypted in another way, set encrypted-volume to yes.`,
          },
    );
  }
  return findings;
}
