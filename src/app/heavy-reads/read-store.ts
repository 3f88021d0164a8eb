/** Opens a school's store for reading, next to the process that serves it. */
import { systemClock } from "#base/clock.ts";
import { openSqliteReader, type StoreReader } from "#engines/store/sqlite/reader.ts";

/** The store to read. */
export type ReadSource =
  | { readonly engine: "sqlite"; readonly folder: string }
  | {
      readonly engine: "postgres";
      readonly url: string;
      readonly replicaUrls?: readonly string[];
      readonly statementMsMax?: number;
      readonly readersMax?: number;
    };

export async function openStoreToRead(source: ReadSource): Promise<StoreReader> {
  if (source.engine === "sqlite") return openSqliteReader({ folder: source.folder });
  const { openPostgresStore } = await import("#engines/store/postgres/open.ts");
  return openPostgresStore({
    readersMax: 1,
    ...source,
    clock: systemClock,
    log: { error: (_facts, message) => void process.stderr.write(`${message}\n`) },
  });
}
