/** Asks the other nodes of a cluster which master keys they have. Only the ids of keys are sent. */
import { z } from "zod";
import type { Peers } from "#engines/peer/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";

const kind = "node.masterKeyIds";
const timeoutMs = 5_000;
const KeyIds = z.array(z.string());

export interface NodeKeys {
  readonly name: string;
  /** Null if the node doesn't answer, or runs a version that doesn't know the question. */
  readonly keyIds: readonly string[] | null;
}

/** Answers other nodes from now on, and returns the function that asks them. `peers` is null for a single node. */
export function createPeerKeys(
  cluster: Pick<Cluster, "view"> | null,
  peers: Pick<Peers, "ask" | "answer"> | null,
  ownKeyIds: () => readonly string[],
): () => Promise<readonly NodeKeys[]> {
  if (cluster === null || peers === null) return async () => [];
  peers.answer(kind, async () => [...ownKeyIds()]);
  return () => {
    const { selfId, nodes } = cluster.view();
    const others = nodes.filter(({ id }) => id !== selfId);
    return Promise.all(
      others.map(async ({ id, about }) => {
        const answer = await peers.ask(id, kind, null, { timeoutMs }).catch(() => null);
        return { name: about.name, keyIds: KeyIds.safeParse(answer).data ?? null };
      }),
    );
  };
}
