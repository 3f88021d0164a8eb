/**
 * Whether a node can leave without taking files that no other node has. A new node can vote as soon as it has the log,
 * and fetches files later, so nodes can be replaced faster than their files are copied.
 */
import type { ReplicatedBlobs } from "#engines/blobs/replicated/port.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import type { BlobTables } from "./blob-holds.ts";

/** The number of files to ask about together. */
const chunkMax = 500;

/** Whether `node` has the only known copy of a file in use. */
export async function hasOnlyCopies(
  dependencies: { readonly store: Pick<Store, "read">; readonly replicas: Pick<ReplicatedBlobs, "onlyAt"> },
  node: string,
): Promise<boolean> {
  for (let after = ""; ;) {
    const { value: rows } = await dependencies.store.read((database) =>
      tablesOf<BlobTables>(database)
        .selectFrom("blobs")
        .select("sha256")
        .where("sha256", ">", after)
        .where("released_at", "is", null)
        .orderBy("sha256")
        .limit(chunkMax)
        .execute(),
    );
    const names = rows.map(({ sha256 }) => sha256);
    if ((await dependencies.replicas.onlyAt(node, names)).length > 0) return true;
    const last = names.at(-1);
    if (last === undefined || names.length < chunkMax) return false;
    after = last;
  }
}
