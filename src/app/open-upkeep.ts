/** A node's backups and certificate. Their state is in the data folder, so each of its processes can read it. */
import type { Upkeep } from "#kernel/cluster/upkeep.ts";
import { renewalFailureOf } from "./acme/attempts.ts";
import { notedAt } from "./backup/last-backup.ts";
import { type BackupDependencies, openNightlyBackups } from "./backup/nightly-backups.ts";
import { dataPathsOf } from "./settings/data-paths.ts";

export function openUpkeep(dependencies: BackupDependencies): Upkeep {
  const { config, store, clock } = dependencies;
  return {
    lastBackupAt: () => notedAt(store, dataPathsOf(config), "lastBackup", clock.now()),
    nightlyBackups: config.databaseUrl === null ? openNightlyBackups(dependencies) : null,
    renewalFailure: () => renewalFailureOf(config),
  };
}
