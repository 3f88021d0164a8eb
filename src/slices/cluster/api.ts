/** What the composition root and other slices may use from the cluster slice. Everything else in this folder is private. */
import { type JoinAnswer, type JoinRefusalCode, JoinRefused, type JoinRequest } from "#engines/peer/port.ts";
import { type Store, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import type { ClusterTables } from "./tables.ts";

export { certificateMsMin, diskFreeBytesMin } from "./concerns.ts";
export { engineText, fleetStateOf } from "./fleet/fleet-state.ts";
export {
  heartbeatEveryMs,
  knownNodes,
  removeNodeRow,
  saveHeartbeat,
  silentAfterMs,
  trimHeartbeats,
} from "./fleet/heartbeats.ts";
export type { FleetState, NodeReport } from "./fleet/schema.ts";
export { tokenLifetimeMsMin } from "./schema.ts";

const actor = { kind: "system", name: "cluster" } as const;

/** What our refusals mean for a new node. */
const codes: Readonly<Record<string, JoinRefusalCode>> = {
  token_unknown: "token_unknown",
  token_expired: "token_expired",
  token_used: "token_used",
  version_too_old: "version_too_old",
  invalid_request: "invalid_request",
  name_taken: "name_taken",
  invalid_input: "invalid_request",
};

/** Why the machine of this request can't be reached at its address for other nodes, or null if it can. */
export type Reach = (request: JoinRequest) => Promise<string | null>;

/**
 * Answers a new node: checks its token, certifies its key, connects to it and makes it a member. Any node can be asked,
 * and the leader does the work. If the same machine asks again, it gets the same answer and can correct its addresses.
 * Throws `JoinRefused`, or an error that means "try again".
 */
export async function admit(
  kernel: Pick<Kernel, "callAs">,
  request: JoinRequest,
  reach: Reach,
): Promise<JoinAnswer> {
  try {
    const { output } = await kernel.callAs(actor, "cluster.admitNode", { ...request });
    const answer = output as unknown as JoinAnswer;
    // Only after the token was checked, so that strangers can't make this node connect to places they choose.
    await requireReachable(request, reach);
    await kernel.callAs(actor, "cluster.addNode", { nodeId: answer.nodeId });
    return answer;
  } catch (error) {
    if (error instanceof Refusal)
      throw new JoinRefused(codes[error.code] ?? "invalid_request", error.message);
    throw error;
  }
}

/** Throws `JoinRefused` unless the machine of this request answers at its address. */
export async function requireReachable(request: JoinRequest, reach: Reach): Promise<void> {
  const problem = await reach(request);
  if (problem !== null)
    throw new JoinRefused(
      "address_unreachable",
      `The cluster can't reach the new machine at ${request.peerAddress}: ${problem}. Open that port to the other nodes, or set the right address with --peer-address. Then join again with the same token.`,
    );
}

/** Stores the sealed key of the cluster's authority, for all nodes that may have to certify another one. */
export async function keepAuthority(kernel: Pick<Kernel, "callAs">, sealed: string): Promise<void> {
  await kernel.callAs(actor, "cluster.keepAuthority", { sealed });
}

/** The sealed key of the authority in this node's store, or null if there is none yet. */
export async function sealedAuthorityIn(store: Pick<Store, "read">): Promise<string | null> {
  const { value } = await store.read((database) =>
    tablesOf<ClusterTables>(database).selectFrom("cluster_authority").select("sealed").executeTakeFirst(),
  );
  return value?.sealed ?? null;
}
