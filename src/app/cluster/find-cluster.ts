/**
 * With the setting `peers`, nodes form a cluster automatically, as containers must. A new node joins any peer that is a
 * member. The first peer creates the cluster, but only once all others have said that they have no data. So a first
 * node that has lost its disk never starts a second, empty school while the others are down.
 */
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { systemClock as clock } from "#base/clock.ts";
import { systemRandom } from "#base/random.ts";
import { Unavailable } from "#engines/errors.ts";
import { callBack } from "#engines/peer/call-back.ts";
import { JoinRefused } from "#engines/peer/port.ts";
import { fingerprintAt } from "#engines/peer/trust/join.ts";
import { encodeJoinToken } from "#engines/peer/trust/join-token.ts";
import type { Log } from "#kernel/declare/log.ts";
import { masterKeyAt } from "../master-key.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { aboutOf } from "./about.ts";
import { initCluster } from "./init.ts";
import { joinCluster, whileShowing } from "./join.ts";
import { joinProof, waitingProof } from "./key-proof.ts";

export interface Search {
  readonly log: Log;
  /** The time between two attempts. Default: a second. */
  readonly retryMs?: number;
}

/** A running node of a cluster, and the fingerprint of its certificate authority. */
interface Member {
  readonly address: string;
  readonly fingerprint: string;
}

/** Resolves once the data folder belongs to a cluster, however long that takes. Logs what it's waiting for. */
export async function findCluster(config: Config, { log, retryMs = 1_000 }: Search): Promise<void> {
  const paths = dataPathsOf(config);
  if (existsSync(paths.clusterNote)) return;
  const { name, peerAddress } = aboutOf(config, null);
  const hasSchool = existsSync(paths.store);
  refuseWrongPeers(config, peerAddress, hasSchool);
  const masterKey = await masterKeyAt({
    file: paths.masterKey,
    random: systemRandom,
    isSchoolNew: !hasSchool,
  });
  const others = config.peers.filter((address) => address !== peerAddress);

  let lastReason = "";
  async function waitBecause(reason: string): Promise<void> {
    if (reason !== lastReason) log("warn", "waiting for the other nodes", { reason });
    lastReason = reason;
    await sleep(retryMs);
  }

  /** Null if this node has to create the cluster. */
  async function nextMember(): Promise<Member | null> {
    for (;;) {
      const members = await membersAmong(others);
      // One member may be cut off from the rest, so each gets its chance.
      const member = members[Math.floor(Math.random() * members.length)];
      if (member !== undefined) return member;
      const reason =
        config.peers[0] === peerAddress
          ? await objectionToCreating(others, masterKey)
          : `No other node is in a cluster yet. ${config.peers[0]} creates one once all nodes are running.`;
      if (reason === null) return null;
      await waitBecause(reason);
    }
  }

  for (;;) {
    const member = await whileShowing(config, waitingProof(masterKey, peerAddress), nextMember);
    if (member === null) return log("info", "created a cluster", await initCluster(config));
    const { address, fingerprint } = member;
    const secret = joinProof(masterKey, { fingerprint, name, peerAddress });
    try {
      const identity = await joinCluster(
        config,
        encodeJoinToken({ addresses: [address], fingerprint, secret }),
      );
      return log("info", "joined a cluster", { ...identity });
    } catch (error) {
      if (!isTemporary(error)) throw error;
      await waitBecause(error.message);
    }
  }
}

function refuseWrongPeers({ peers, data }: Config, peerAddress: string, hasSchool: boolean): void {
  if (!peers.includes(peerAddress))
    throw new ConfigError(`LYCEUM_PEERS must include this node's own peer address, ${peerAddress}.`);
  if (hasSchool && peers[0] !== peerAddress)
    throw new ConfigError(
      `${data} already contains a school. Only the first node in LYCEUM_PEERS can bring one: put ${peerAddress} first, or start this node with an empty folder.`,
    );
}

async function membersAmong(addresses: readonly string[]): Promise<Member[]> {
  const found = await Promise.all(
    addresses.map(async (address) => {
      const fingerprint = await fingerprintAt(address, clock);
      return fingerprint === null ? [] : [{ address, fingerprint }];
    }),
  );
  return found.flat();
}

/** Why this node may not create the cluster yet. Null if every one of `others` has the same master key and no data. */
async function objectionToCreating(others: readonly string[], masterKey: Uint8Array): Promise<string | null> {
  const problems = await Promise.all(
    others.map(async (address) => {
      const problem = await callBack({ address, proof: waitingProof(masterKey, address) }, clock);
      return problem === null ? [] : [`${address}: ${problem}`];
    }),
  );
  if (problems.flat().length === 0) return null;
  return `A new cluster needs all its nodes running, with the same master key. ${problems.flat().join("; ")}`;
}

/** A new container's name can take a while to appear in DNS. */
function isTemporary(error: unknown): error is Error {
  if (error instanceof JoinRefused) return ["address_unreachable", "too_many_attempts"].includes(error.code);
  return error instanceof Unavailable;
}
