/** Reads things for the index. One that can't be read is left out and reported, so that it doesn't stop the others. */
import type { Database } from "#engines/store/port.ts";
import type { IndexedKind, SourceChange } from "#kernel/declare/indexed-source.ts";
import type { Log } from "#kernel/declare/log.ts";

export async function readSources(
  kind: Pick<IndexedKind, "kind" | "changes">,
  sourceIds: readonly string[],
  { database, log }: { readonly database: Database; readonly log: Log },
): Promise<readonly SourceChange[]> {
  if (sourceIds.length === 0) return [];
  try {
    return await kind.changes(database, sourceIds);
  } catch (error) {
    // Any other error is a temporary problem with the store, not with one source, so it's thrown.
    if (!(error instanceof TypeError || error instanceof RangeError)) throw error;
    const [sourceId = "", ...others] = sourceIds;
    if (others.length === 0) {
      log("error", "search left out something it can't read", { kind: kind.kind, sourceId, err: error });
      return [{ kind: kind.kind, sourceId, change: "remove" }];
    }
    const changes: SourceChange[] = [];
    for (const id of sourceIds) changes.push(...(await readSources(kind, [id], { database, log })));
    return changes;
  }
}
