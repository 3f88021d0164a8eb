/** Answers a new node, which brings either an admin's token or a proof that it has the school's master key. */
import type { Clock } from "#base/clock.ts";
import { callBack, callBackProof } from "#engines/peer/call-back.ts";
import { JoinRefused, type JoinRequest } from "#engines/peer/port.ts";
import type { Admit } from "#engines/peer/trust/join-desk.ts";
import { parseJoinToken } from "#engines/peer/trust/join-token.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { admit, type Reach, requireReachable, tokenLifetimeMsMin } from "#slices/cluster/api.ts";
import type { Config } from "../settings/config.ts";
import { isJoinProof, looksLikeJoinProof } from "./key-proof.ts";

const actor = { kind: "system", name: "cluster" } as const;

export interface AdmissionDependencies {
  readonly config: Pick<Config, "peers">;
  readonly kernel: Kernel;
  readonly masterKey: Uint8Array;
  /** The fingerprint of this cluster's certificate authority. */
  readonly fingerprint: string;
  readonly clock: Clock;
}

export function admitRequests({
  config,
  kernel,
  masterKey,
  fingerprint,
  clock,
}: AdmissionDependencies): Admit {
  const reach: Reach = ({ peerAddress, certificateRequest }) =>
    callBack({ address: peerAddress, proof: callBackProof(certificateRequest) }, clock);
  return async (request) => {
    if (!looksLikeJoinProof(request.token)) return admit(kernel, request, reach);
    // A removed machine still has the master key. It may only come back if the operator has chosen to trust the key.
    if (config.peers.length === 0)
      throw new JoinRefused(
        "token_unknown",
        "This cluster only accepts new nodes with a token. Set LYCEUM_PEERS on its nodes too, or use: lyceum cluster token",
      );
    if (!isJoinProof(request.token, masterKey, { ...request, fingerprint }))
      throw new JoinRefused(
        "token_unknown",
        "The new node has another master key than the cluster. Give all nodes the same file in LYCEUM_MASTER_KEY.",
      );
    await requireReachable(request, reach);
    await removePredecessor(kernel, request);
    const { output } = await kernel.callAs(actor, "cluster.createJoinToken", {
      lifetimeMs: tokenLifetimeMsMin,
    });
    const { secret } = parseJoinToken((output as { token: string }).token);
    return admit(kernel, { ...request, token: secret }, reach);
  };
}

/**
 * A node that has lost its disk comes back with its old name and address. It has forgotten its votes and its log, so
 * Raft can't treat it as the same member. The old member can't be running, because the new node answers at its address.
 */
async function removePredecessor(kernel: Kernel, { name, peerAddress }: JoinRequest): Promise<void> {
  const predecessor = kernel.store.cluster
    ?.view()
    .nodes.find(({ about }) => about.name === name && about.peerAddress === peerAddress);
  if (predecessor !== undefined) await kernel.callAs(actor, "cluster.removeNode", { nodeId: predecessor.id });
}
