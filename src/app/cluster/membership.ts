/** This node as a member of a cluster: its identity, its peer port, and what it needs to add other nodes. */

import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import type { MasterKeys } from "#engines/encryption/keys.ts";
import type { PeerTransport } from "#engines/peer/transport.ts";
import { loadIdentity, type StoredIdentity } from "#engines/peer/trust/credentials-folder.ts";
import { DataFolderRefused } from "#engines/store/folder-refused.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { ClusterAdmission } from "#kernel/declare/services.ts";
import type { MemberAbout } from "#raft/configuration.ts";
import type { Config } from "../settings/config.ts";
import { aboutOf, expectedListening, type Listening } from "./about.ts";
import { clusterAdmission } from "./authority.ts";
import { refuseLeft } from "./leave.ts";

export interface Membership {
  readonly stored: StoredIdentity;
  /** What this node tells the others. The store reads this when the node is the leader. */
  readonly about: MemberAbout;
  /** Tells the others the addresses of the transports. */
  listensAt(listening: Listening): MemberAbout;
  readonly transport: PeerTransport;
  readonly admission: ClusterAdmission;
}

export interface MembershipDependencies {
  readonly config: Config;
  /** The data folder, and the cluster folder in it. */
  readonly paths: { readonly data: string; readonly cluster: string };
  readonly masterKey: Uint8Array;
  /** A new node gets all of them. */
  readonly masterKeys: MasterKeys;
  /** Null until the store is open. */
  readonly cluster: () => Cluster | null;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** Opens the peer port. Returns null if the folder doesn't belong to a cluster. */
export async function openMembership(dependencies: MembershipDependencies): Promise<Membership | null> {
  const { config, paths, masterKey, cluster, clock, random, log } = dependencies;
  if (config.databaseUrl !== null) return null;
  refuseLeft(paths.cluster, paths.data);
  const stored = await identityIn(paths.cluster);
  if (stored === null) return null;
  const { clusterId, nodeId } = stored.identity;
  const { createPeerTransport } = await import("#engines/peer/transport.ts");
  const transport = createTransport(() =>
    createPeerTransport({
      selfId: nodeId,
      clusterId,
      credentials: stored.credentials,
      listen: { host: config.peerHost, port: config.peerPort },
      clock,
      random,
      log,
      leader() {
        const { leaderId = null, nodes = [] } = cluster()?.view() ?? {};
        return { leaderId, members: nodes.map(({ id, role, about }) => ({ id, role, about })) };
      },
    }),
  );
  await transport.listen();
  const admission = clusterAdmission(
    { masterKey, allKeys: dependencies.masterKeys.master, clusterId },
    stored.credentials.authority,
  );
  const about = aboutOf(config, expectedListening(config));
  return {
    stored,
    about,
    listensAt: (listening) => Object.assign(about, aboutOf(config, listening)),
    transport,
    admission,
  };
}

/** Turns problems with the cluster folder into messages that tell the admin what to do. */
async function identityIn(folder: string): Promise<StoredIdentity | null> {
  try {
    return await loadIdentity(folder);
  } catch (error) {
    throw new DataFolderRefused(`${error instanceof Error ? error.message : String(error)}.`);
  }
}

function createTransport(create: () => PeerTransport): PeerTransport {
  try {
    return create();
  } catch (error) {
    throw new DataFolderRefused(
      `This node can't join the cluster again: ${error instanceof Error ? error.message : String(error)}.`,
    );
  }
}
