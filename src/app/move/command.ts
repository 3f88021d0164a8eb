/** `lyceum move`: moves a school to another database and other storage, while it's running or stopped. */
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { MoveRefused } from "#engines/store/move/departure.ts";
import { readMove } from "#engines/store/move/move-table.ts";
import { progressLine } from "../commands/progress.ts";
import { requireKnownRelease } from "../lifecycle/other-releases.ts";
import { exits } from "../lifecycle/run-node.ts";
import { keepMasterKeys, readKeyFile } from "../master-key.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import type { Setting } from "../settings/setting.ts";
import { settings } from "../settings/settings.ts";
import { cancelMove, type Moved, type MoveOptions, type MoveReporter, moveSchool } from "./move.ts";
import { openOldSchool, openOwnStore, placeOf } from "./places.ts";

type Flags = Readonly<Record<string, string>>;

export async function move(from: Config, flags: Flags, say: (text: string) => void): Promise<number> {
  const to = await targetOf(from, flags);
  await requireKnownRelease(to);
  const line = progressLine(say);
  const report: MoveReporter = {
    progress: line.show,
    done(text) {
      line.end();
      say(`${text}\n`);
    },
  };
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(line.end);
  const old = await openOldSchool(from, cleanUp);
  const targetCleanUp = cleanUp.use(new AsyncDisposableStack());
  const target = await openOwnStore(to, targetCleanUp);
  const options = { from, to, old, target, report, skipsLostFiles: "skip-lost-files" in flags };
  if ("cancel" in flags) {
    await cancelMove(options);
    say(`The school stays in ${placeOf(from)}. You can delete the copy in ${placeOf(to)}.\n`);
    return exits.ok;
  }
  const [oldKey, newKey] = [dataPathsOf(from).masterKey, dataPathsOf(to).masterKey];
  if (newKey !== oldKey && existsSync(oldKey)) await keepMasterKeys(newKey, readKeyFile(oldKey));

  const moved = await moveSchool(options).catch(async (error: unknown) => {
    await stayIfSafe(options);
    // Errors from PostgreSQL, such as a missing permission, are shown as a refusal instead of as a bug.
    const isFromPostgres = error instanceof Error && "severity" in error;
    throw isFromPostgres ? new MoveRefused(`PostgreSQL refused: ${error.message}.`) : error;
  });
  // A new node on SQLite needs the lock of its folder.
  await targetCleanUp.disposeAsync();
  const pause = moved === null ? "" : ` The last changes took ${(moved.pauseMs / 1_000).toFixed(1)} s.`;
  report.done(`The school is now in ${placeOf(to)}.${pause} The old nodes stop automatically.`);
  report.done(`Start it now, with the same master key and these settings:\n\n${settingsOf(to).join("\n")}\n`);
  return moved === null ? exits.ok : await compareAgain(moved, report);
}

/** The same settings, with another database and other storage. */
async function targetOf(from: Config, flags: Flags): Promise<Config> {
  const option = ({ name, takes, parse }: Setting<string | null>) => {
    const text = flags[`to-${name}`];
    const value = text === undefined ? null : parse(text);
    if (text !== undefined && value === null) throw new ConfigError(`--to-${name} must be ${takes}.`);
    return value;
  };
  const [data, databaseUrl, blobsUrl] = [
    option(settings.data),
    option(settings.databaseUrl),
    option(settings.blobsUrl),
  ];
  if (data === null && databaseUrl === null)
    throw new ConfigError(
      "Say where the school should go: --to-database-url postgres://… --to-blobs-url s3://…, or --to-data FOLDER for a single node.",
    );
  const to = {
    ...from,
    data: data ?? from.data,
    databaseUrl,
    databaseReplicaUrls: [],
    // Nodes on PostgreSQL couldn't reach files in the data folder of the person who runs this command.
    blobsUrl: blobsUrl ?? (databaseUrl === null ? null : from.blobsUrl),
    logArchive: null,
  };
  if (placeOf(to) === placeOf(from)) throw new ConfigError(`The school is already in ${placeOf(to)}.`);
  const paths = dataPathsOf(to);
  if (data === null && existsSync(paths.clusterNote))
    throw new ConfigError(
      "The new nodes can't use a cluster's data folder. Choose a new one with --to-data.",
    );
  if (
    databaseUrl === null &&
    !existsSync(paths.store) &&
    (await readdir(paths.blobs).catch(() => [])).length > 0
  )
    throw new ConfigError(`${paths.data} already has files. Choose an empty folder.`);
  return to;
}

/** After an error, cancels the move and reopens the old database, unless the new one may already accept writes. */
async function stayIfSafe(options: MoveOptions): Promise<void> {
  const { old, from, report } = options;
  try {
    await cancelMove(options);
    report.done(`The school is still in ${placeOf(from)}, and works as before.`);
  } catch {
    // The first error is the one to show.
    if ((await readMove(old.store).catch(() => null))?.state === "leaving")
      report.done(
        "The school is paused. To finish the move, run this command again. To stay here, add --cancel.",
      );
  }
}

/** Hashes the old database again, to prove that the move missed no change. The school is already open, so no one waits for this. */
async function compareAgain({ rows, files, oldCopy }: Moved, report: MoveReporter): Promise<number> {
  const old = await rows.hashSource((count) =>
    report.progress(`Reading the old database once more: ${count} rows`),
  );
  report.done(
    `Old database: ${old.rows} rows, hash ${old}\nNew database: ${rows.hash.rows} rows, hash ${rows.hash}`,
  );
  for (const sha256 of files.lost)
    report.done(`The file ${sha256} was missing or damaged, and wasn't moved.`);
  if (String(old) !== String(rows.hash))
    throw new MoveRefused(
      "The databases differ. Was the old one changed by hand? Keep it, and report this as a bug.",
    );
  report.done(
    `Both are equal, and so are ${files.files} files. Once you have a new backup, you can delete ${oldCopy.join(" and ")}. Keep the master key.`,
  );
  return exits.ok;
}

function settingsOf(to: Config): string[] {
  return [
    `  LYCEUM_DATA=${dataPathsOf(to).data}`,
    `  LYCEUM_DATABASE_URL${to.databaseUrl === null ? " not set" : `=${placeOf(to)}, with the user and password`}`,
    `  LYCEUM_BLOBS_URL${to.blobsUrl === null ? " not set" : `=${to.blobsUrl}`}`,
  ];
}
