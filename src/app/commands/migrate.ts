/** `lyceum database migrate`: updates the tables in PostgreSQL once, before any node of a new version starts. */
import { systemClock as clock } from "#base/clock.ts";
import { systemRandom as random } from "#base/random.ts";
import { appliedMigrations } from "#engines/store/postgres/migrate.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { exits } from "../lifecycle/run-node.ts";
import { createLog } from "../log.ts";
import { openStore } from "../open-store.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { slices } from "../slices.ts";
import { databaseState } from "./database-state.ts";

export interface MigrateChoices {
  /** Refuses to change the tables of an existing school, because its previous version couldn't start afterwards. */
  readonly isReversibleOnly: boolean;
}

/** Returns the exit status. If it's interrupted, it can be repeated: each migration is one transaction. */
export async function migrate(
  config: Config,
  { isReversibleOnly }: MigrateChoices,
  say: (text: string) => void,
): Promise<number> {
  if (config.databaseUrl === null)
    throw new ConfigError(
      "Only a school on PostgreSQL needs this. Set LYCEUM_DATABASE_URL. A data folder is updated when its node starts.",
    );
  const folder = dataPathsOf(config).store;
  const store = await openStore({ config, folder, membership: null, clock, random, log: createLog("warn") });
  try {
    const state = await databaseState(store);
    if ("problem" in state) throw new ConfigError(state.problem);
    const applied = state.kind === "empty" ? [] : (await store.read(appliedMigrations)).value;
    const migrations = migrationsOf(slices);
    const pending = migrations.map(({ name }) => name).filter((name) => !applied.includes(name));
    if (isReversibleOnly && applied.length > 0 && pending.length > 0)
      throw new ConfigError(
        `This version changes the database (${pending.join(", ")}), and the previous one can't start after that. ` +
          "Nothing was changed. Create a backup, then run this without --reversible-only (in the chart: canary.allowMigrations).",
      );
    await store.migrate(migrations);
    const count = `${pending.length} ${pending.length === 1 ? "migration" : "migrations"}`;
    say(pending.length === 0 ? "The database is up to date.\n" : `Applied ${count}.\n`);
    return exits.ok;
  } finally {
    await store.close();
  }
}
