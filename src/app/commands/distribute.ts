/** `lyceum database distribute`: spreads the tables that grow with activity over the workers of a Citus cluster. */
import { distributeTables } from "#engines/store/postgres/distribute.ts";
import { distributionOf } from "#kernel/tables.ts";
import { exits } from "../lifecycle/run-node.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { slices } from "../slices.ts";

export async function distribute({ databaseUrl }: Config, say: (text: string) => void): Promise<number> {
  if (databaseUrl === null)
    throw new ConfigError(
      "Only a school on PostgreSQL can be distributed. Set LYCEUM_DATABASE_URL to the Citus coordinator.",
    );
  const distribution = distributionOf(slices);
  const workers = await distributeTables({
    url: databaseUrl,
    distribution,
    onTable(table, rows) {
      const copied = `${rows?.toLocaleString("en")} ${rows === 1 ? "row" : "rows"} distributed by ${distribution.get(table)}`;
      say(`${table}: ${rows === null ? "already distributed" : copied}\n`);
    },
  });
  say(
    `${distribution.size} tables are on ${workers} ${workers === 1 ? "worker" : "workers"}. The others stay on the coordinator.\n`,
  );
  return exits.ok;
}
