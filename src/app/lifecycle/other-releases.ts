/**
 * Checks that the data is from a supported release. A command does this first, before it creates a key, takes a lock or replays a
 * log.
 */
import { OtherRelease, requireKnownMigrations } from "#engines/store/other-release.ts";
import { currentGeneration, pathsOf } from "#engines/store/sqlite/folder.ts";
import { migrationsInFile } from "#engines/store/sqlite/schema/peek.ts";
import { migrationsOf } from "#kernel/tables.ts";
import type { Config } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { slices } from "../slices.ts";

/** Throws `OtherRelease` for a school from before 0.3 or from a later release. Only reads. */
export async function requireKnownRelease(config: Config): Promise<void> {
  const { store: folder } = dataPathsOf(config);
  const known = migrationsOf(slices);
  try {
    if (config.databaseUrl !== null) {
      const { requireKnownDatabase } = await import("#engines/store/postgres/migrate.ts");
      return await requireKnownDatabase(config.databaseUrl, known);
    }
    const generation = currentGeneration(folder);
    if (generation === null) return;
    requireKnownMigrations(
      `The data in ${folder}`,
      migrationsInFile(pathsOf(folder, generation).database),
      known,
    );
  } catch (error) {
    // Each command has its own advice for a school that is empty, damaged or out of reach. The store checks again when it opens.
    if (error instanceof OtherRelease) throw error;
  }
}
