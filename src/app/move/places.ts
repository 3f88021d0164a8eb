/** Opens the two ends of a move: a school that may be running, and an empty database. */
import { existsSync } from "node:fs";
import { basename } from "node:path";
import { present } from "#base/assert.ts";
import { systemClock as clock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import { folderBucket } from "#engines/blobs/bucket/folder.ts";
import { type Departure, MoveRefused } from "#engines/store/move/departure.ts";
import { readMove } from "#engines/store/move/move-table.ts";
import { rowsInRange, tablesIn } from "#engines/store/move/tables.ts";
import type { Store } from "#engines/store/port.ts";
import { openSqliteReader } from "#engines/store/sqlite/reader.ts";
import { blobKey, findFolder, recordedStorage, setUpFolder } from "#kernel/files/shared/school-folder.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { isNodeRunning } from "../control-socket.ts";
import { openBucket, storageAddressOf } from "../open-blobs.ts";
import { openStore } from "../open-store.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { slices } from "../slices.ts";
import type { FilePlace } from "./file-copy.ts";
import { departureOfNode } from "./node-side.ts";

const quiet = () => {};

export interface OldSchool {
  readonly store: Pick<Store, "engine" | "read" | "history" | "origin">;
  readonly departure: Departure & Pick<FilePlace, "fetch">;
}

/** A database as people know it, without its password. */
export function placeOf(config: Config): string {
  const url = URL.parse(config.databaseUrl ?? "");
  if (config.databaseUrl === null) return dataPathsOf(config).data;
  return url === null ? "PostgreSQL" : `postgres://${url.host}${url.pathname}`;
}

/** A school's files as people know them. In a bucket, each school has its own folder. */
export function placeOfFiles({ bucket, keyOf }: FilePlace): string {
  const anyFile = "0".repeat(64);
  const folder = basename(keyOf(anyFile).slice(0, -blobKey(anyFile).length));
  return folder === "" ? bucket.location : `the folder ${folder} in ${bucket.location}`;
}

/** Opens the store in this process, with its log archive, until `cleanUp` is disposed. */
export async function openOwnStore(config: Config, cleanUp: AsyncDisposableStack): Promise<Store> {
  const dependencies = {
    config,
    folder: dataPathsOf(config).store,
    membership: null,
    clock,
    random,
    log: quiet,
  };
  return cleanUp.adopt(await openStore(dependencies), (store) => store.close());
}

export async function openOldSchool(config: Config, cleanUp: AsyncDisposableStack): Promise<OldSchool> {
  const { data, store: folder, clusterNote } = dataPathsOf(config);
  if (config.databaseUrl !== null) {
    const { openPostgresDeparture } = await import("#engines/store/move/postgres.ts");
    const store = await openOwnStore(config, cleanUp);
    return { store, departure: cleanUp.use(openPostgresDeparture(config.databaseUrl)) };
  }
  if (!existsSync(folder))
    throw new MoveRefused(`There is no school in ${data}. Choose its folder with --data.`);
  if (await isNodeRunning(data)) {
    const reader = cleanUp.adopt(openSqliteReader({ folder }), (each) => each.close());
    return {
      store: { ...reader, engine: "sqlite" },
      departure: departureOfNode(data, existsSync(clusterNote)),
    };
  }
  if (existsSync(clusterNote))
    throw new MoveRefused("Start the cluster, and run this command on its leader.");
  const store = await openOwnStore(config, cleanUp);
  return { store, departure: present(store.departure, "SQLite records its own changes") };
}

/** Creates the tables. Refuses a database with rows, unless they are from an unfinished move. */
export async function prepareTarget(store: Store, config: Config): Promise<void> {
  const { value: isEmpty } = await store.read(async (database) => {
    for (const table of await tablesIn(database, store.engine))
      if ((await rowsInRange(database, table, { after: null, upTo: null }, 1)).length > 0) return false;
    return true;
  });
  if (!isEmpty && (await readMove(store))?.state !== "arriving")
    throw new MoveRefused(
      `${placeOf(config)} isn't empty. Use a new ${store.engine === "sqlite" ? "folder" : "database"}, in which Lyceum has never run.`,
    );
  await store.migrate(migrationsOf(slices));
}

/** The files of the school in `store`. */
export async function openFiles(
  config: Config,
  store: OldSchool["store"],
  cleanUp: AsyncDisposableStack,
): Promise<FilePlace> {
  const address = storageAddressOf(config);
  if (address === null) {
    const recorded = await recordedStorage(store);
    if (recorded === undefined) return { bucket: folderBucket(dataPathsOf(config).blobs), keyOf: blobKey };
    throw new MoveRefused(`This school's files are in ${recorded.location}. Set LYCEUM_BLOBS_URL.`);
  }
  const bucket = cleanUp.adopt(await openBucket(address, quiet), (each) => each.close());
  const keys = await findFolder(store, bucket);
  if (keys === null)
    throw new MoveRefused(`This school has never used ${bucket.location}. Check LYCEUM_BLOBS_URL.`);
  return { bucket, keyOf: keys.blob };
}

/** The same for a database that is still being filled. It gets its own folder in shared storage. */
export async function openNewFiles(
  config: Config,
  store: Store,
  cleanUp: AsyncDisposableStack,
): Promise<FilePlace> {
  const address = storageAddressOf(config);
  if (address !== null && (await recordedStorage(store)) === undefined) {
    const bucket = cleanUp.adopt(await openBucket(address, quiet), (each) => each.close());
    await setUpFolder({ store, bucket, clock, random });
  }
  return openFiles(config, store, cleanUp);
}
