/**
 * Keeps a node's addresses in the cluster up to date. They can change between two starts, and only the leader can save
 * them. So each node sends them to the leader, again after every change of leader, until they match.
 */
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import type { Clock } from "#base/clock.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { Cluster } from "#engines/store/replica/cluster.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { MemberAbout } from "#raft/configuration.ts";

const questionKind = "announce";
const timeoutMs = 5_000;
const betweenMs = 1_000;

/** Other versions can send more fields. Only fields that every node understands are saved. */
const About = z.object({
  name: z.string(),
  peerAddress: z.string(),
  httpUrl: z.string().nullable(),
  grpcAddress: z.string().nullable(),
});

export interface AnnounceDependencies {
  readonly cluster: Cluster;
  /** Null for a single node. */
  readonly peers: Peers | null;
  readonly clock: Clock;
  readonly log: Log;
}

export interface Announcer {
  /** Tells the other nodes from now on. */
  announce(about: MemberAbout): void;
  close(): void;
}

export function createAnnouncer({ cluster, peers, clock, log }: AnnounceDependencies): Announcer {
  let about: MemberAbout | null = null;
  let isTelling = false;
  let cancel = () => {};

  peers?.answer(questionKind, async (body, from) => {
    if (!cluster.view().nodes.some(({ id }) => id === from)) throw new Error(`${from} isn't a member`);
    await cluster.updateMember({ id: from, about: About.parse(body) });
    return null;
  });

  async function tell(): Promise<void> {
    if (about === null || isTelling) return;
    const { selfId, leaderId, nodes } = cluster.view();
    const known = nodes.find(({ id }) => id === selfId)?.about;
    if (isDeepStrictEqual({ ...known }, { ...about })) return;
    isTelling = true;
    cancel();
    try {
      // Without a leader, no one listens. A node that isn't a member has nothing to announce.
      if (leaderId !== null && known !== undefined) await tellLeader(leaderId, about);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      log("info", "the other nodes don't know this node's addresses yet", { err: message });
    } finally {
      isTelling = false;
      // Repeats until the cluster has the new addresses.
      cancel = clock.after(betweenMs, () => void tell());
    }
  }

  async function tellLeader(leaderId: string, now: MemberAbout): Promise<void> {
    const { selfId } = cluster.view();
    if (leaderId === selfId) await cluster.updateMember({ id: selfId, about: now });
    else if (peers !== null) await peers.ask(leaderId, questionKind, { ...now }, { timeoutMs });
  }

  const unsubscribe = cluster.onLeadership(() => void tell());
  return {
    announce(now) {
      about = now;
      void tell();
    },
    close() {
      about = null;
      cancel();
      unsubscribe();
    },
  };
}
