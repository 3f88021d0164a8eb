/**
 * The files of a group of nodes. Each node has its own folder. If a file is missing or damaged, the node gets it from
 * the others when someone needs it. Before a command refers to a file, `ensure` makes sure that a quorum of the voters
 * has it. An upload stays on the node where it began; the others forward requests (`uploads.ts`).
 *
 * Nodes use `blob.ensure` (have this file, and keep it), `blob.lacking` (which of these are missing), `blob.remove`
 * (delete what no one needs), and transfer bytes, complete or from an offset.
 */
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { Unavailable } from "#engines/errors.ts";
import type { Peers } from "#engines/peer/port.ts";
import type { LocalBlobs } from "../local/open.ts";
import { BlobError, type BlobStat, type BlobStore } from "../port.ts";
import type { ReplicatedBlobs } from "./port.ts";
import { type Pulled, pullBlob } from "./pull.ts";
import { uploadsOfGroup } from "./uploads.ts";

/** How long a node may take to answer a question that needs no work. */
const askMsMax = 5_000;
/** How long a node may take to fetch a file: this long, plus the time for the file on a very slow network. */
const ensureMsMin = 15_000;
const ensureBytesPerMs = 2_000;
/** How long to wait for a file if its node can't be reached. A node that restarts is back by then. */
const absenceMsMax = 10_000;
const absencePauseMs = 250;

/** The group, as this node knows it. */
export interface GroupNodes {
  readonly selfId: string;
  readonly nodes: readonly { readonly id: string; readonly role: "voter" | "learner" }[];
}

export interface ReplicatedBlobsOptions {
  readonly local: LocalBlobs;
  readonly peers: Peers;
  readonly group: () => GroupNodes;
  /** How long to wait for a file if its node can't be reached. Default: 10 seconds. */
  readonly absenceMsMax?: number;
  /** Called for files that were fetched because they were missing or damaged here. Written to the log. */
  readonly report?: (report: ReplicationReport) => void;
}

/** What admins should know. */
export type ReplicationReport =
  | { readonly kind: "fetched" | "mended"; readonly sha256: string; readonly bytes: number }
  | { readonly kind: "not_mended"; readonly sha256: string; readonly err: unknown };

const BlobQuestion = z.object({ sha256: z.string().regex(/^[0-9a-f]{64}$/), bytes: z.int().nonnegative() });
const RemoveQuestion = z.object({ names: z.array(z.string()), storedBefore: z.number() });
const Names = z.object({ names: z.array(z.string()) });
const StatAnswer = z.object({ bytes: z.number().nullable() });

/** Starts to serve this node's files to the others, and returns the files of all nodes. */
export function openReplicatedBlobs(options: ReplicatedBlobsOptions): ReplicatedBlobs {
  const { local, peers, group, report } = options;
  /** Files that are being searched or fetched, because several callers may want the same one. */
  const fetching = new Map<string, Promise<BlobStat | null>>();
  const pulling = new Map<string, Promise<Pulled>>();

  const others = (): string[] => {
    const { selfId, nodes } = group();
    return nodes.map(({ id }) => id).filter((id) => id !== selfId);
  };

  function pull(blob: BlobStat, from?: string): Promise<Pulled> {
    const known = pulling.get(blob.sha256);
    if (known !== undefined) return known;
    const nodes = others();
    const first = from !== undefined && nodes.includes(from) ? [from] : [];
    const order = [...first, ...nodes.filter((id) => id !== from)];
    const one = pullBlob({ local, peers }, order, blob).finally(() => pulling.delete(blob.sha256));
    pulling.set(blob.sha256, one);
    return one;
  }

  /** The file's size, after fetching it if it was missing. Null if no node has it. */
  async function present(sha256: string): Promise<BlobStat | null> {
    const here = await local.stat(sha256);
    if (here !== null || !/^[0-9a-f]{64}$/.test(sha256)) return here;
    const known = fetching.get(sha256);
    if (known !== undefined) return known;
    const one = fetch(sha256).finally(() => fetching.delete(sha256));
    fetching.set(sha256, one);
    return one;
  }

  /** Waits for nodes that are briefly away, so that a restart does not break a download. */
  async function fetch(sha256: string): Promise<BlobStat | null> {
    const giveUpAt = performance.now() + (options.absenceMsMax ?? absenceMsMax);
    for (;;) {
      const found = await fetchNow(sha256);
      if (found !== "unreachable") return found;
      if (performance.now() + absencePauseMs >= giveUpAt) throw notNow();
      await sleep(absencePauseMs);
    }
  }

  async function fetchNow(sha256: string): Promise<BlobStat | null | "unreachable"> {
    const asked = await Promise.all(others().map((node) => statAt(peers, node, sha256)));
    const bytes = asked.find((each) => typeof each === "number");
    if (bytes === undefined) return asked.includes("unreachable") ? "unreachable" : null;
    const came = await pull({ sha256, bytes });
    if (came !== "pulled") return came === "none" ? null : came;
    report?.({ kind: "fetched", sha256, bytes });
    return { sha256, bytes };
  }

  async function keep(blob: BlobStat, from: string): Promise<void> {
    const here = await local.stat(blob.sha256);
    if (here?.bytes === blob.bytes && (await local.touch(blob.sha256))) return;
    if ((await pull(blob, from)) !== "pulled")
      throw new Unavailable("Couldn't get the file from the node that has it.");
  }

  /** Reads the local copy. If it turns out to be damaged, replaces it for the next reader. */
  async function openHere(
    sha256: string,
    range?: { readonly start: number; readonly end: number },
  ): Promise<Readable> {
    const mendIfDamaged = (error: unknown) => {
      if (!(error instanceof BlobError && error.code === "damaged")) return;
      local
        .stat(sha256)
        .then((stat) => (stat === null ? false : store.mend(stat)))
        .catch((cause: unknown) => report?.({ kind: "not_mended", sha256, err: cause }));
    };
    try {
      return (await local.open(sha256, range)).once("error", mendIfDamaged);
    } catch (error) {
      mendIfDamaged(error);
      throw error;
    }
  }

  const uploads = uploadsOfGroup({ local, peers, others });

  peers.serveBlobs(async (sha256, offset) => {
    const passing = uploads.passing(sha256);
    if (passing !== null) return passing;
    const stat = await local.stat(sha256);
    if (stat === null || offset > stat.bytes) return null;
    // A complete read is checked, so a damaged copy does not spread.
    if (offset === 0) return openHere(sha256);
    return offset === stat.bytes ? null : openHere(sha256, { start: offset, end: stat.bytes - 1 });
  });
  peers.answer("blob.stat", async (body) => {
    const { sha256 } = BlobQuestion.pick({ sha256: true }).parse(body);
    return { bytes: (await local.stat(sha256))?.bytes ?? null };
  });
  peers.answer("blob.ensure", async (body, from) => {
    await keep(BlobQuestion.parse(body), from);
    return {};
  });
  async function lackingHere(names: readonly string[]): Promise<string[]> {
    const found = await Promise.all(names.map((name) => local.stat(name)));
    return names.filter((_name, place) => found[place] === null);
  }

  /** Which of `names` are missing on `node`. Null if it does not answer. */
  async function lackingAt(node: string, names: readonly string[]): Promise<readonly string[] | null> {
    if (node === group().selfId) return lackingHere(names);
    try {
      const answer = await peers.ask(node, "blob.lacking", { names: [...names] }, { timeoutMs: askMsMax });
      return Names.parse(answer).names;
    } catch (error) {
      if (error instanceof Unavailable) return null;
      throw error;
    }
  }

  peers.answer("blob.lacking", async (body) => ({ names: await lackingHere(Names.parse(body).names) }));
  peers.answer("blob.remove", async (body) => {
    const { names, storedBefore } = RemoveQuestion.parse(body);
    for (const name of names) await local.remove(name, { storedBefore });
    return {};
  });

  const store: BlobStore = {
    ...uploads.store,
    stat: present,
    async open(sha256, range) {
      await present(sha256);
      return openHere(sha256, range);
    },
    async localPath(sha256) {
      await present(sha256);
      return local.localPath(sha256);
    },
    async mend(blob) {
      const came = await pull(blob);
      if (came === "unreachable") throw notNow();
      if (came === "none") return false;
      report?.({ kind: "mended", ...blob });
      return true;
    },
    reencrypt: (sha256) => local.reencrypt(sha256),
    list: () => local.list(),
    remove: (sha256, only) => local.remove(sha256, only),
    expireUploads: () => local.expireUploads(),
    close: () => local.close(),
  };

  return {
    store,

    async ensure(blob) {
      const { selfId, nodes } = group();
      const voters = nodes.filter(({ role }) => role === "voter").map(({ id }) => id);
      const needed = Math.floor(voters.length / 2) + 1;
      const isVoter = voters.includes(selfId);
      if ((await local.stat(blob.sha256)) === null) await present(blob.sha256);
      if (!(await local.touch(blob.sha256))) throw notNow();
      const timeoutMs = ensureMsMin + Math.ceil(blob.bytes / ensureBytesPerMs);
      const { sha256, bytes } = blob;
      const asking = others().map((node) => ({
        isVoter: voters.includes(node),
        done: peers.ask(node, "blob.ensure", { sha256, bytes }, { timeoutMs }),
      }));
      // Learners, and nodes beyond the quorum, can take their time.
      for (const { done } of asking) done.catch(() => undefined);
      const asked = asking.filter((each) => each.isVoter).map(({ done }) => done);
      const own = isVoter ? 1 : 0;
      const held = (await enough(asked, needed - own)) + own;
      if (held < needed)
        throw new Unavailable(
          `The file is on ${held} of ${voters.length} nodes, but must be on ${needed} before it can be used. ` +
            "Try again in a moment. You don't need to upload it again.",
        );
    },

    async onlyAt(node, names) {
      const nodes = group().nodes.map(({ id }) => id);
      let left = names;
      for (const other of nodes) {
        if (left.length === 0) return [];
        // If a node does not answer, we can't rely on it.
        if (other !== node) left = (await lackingAt(other, left)) ?? left;
      }
      const lacking = nodes.includes(node) ? await lackingAt(node, left) : null;
      return lacking === null ? [] : left.filter((name) => !lacking.includes(name));
    },

    async removeElsewhere(names, storedBefore) {
      const question = { names: [...names], storedBefore };
      await Promise.allSettled(
        others().map((node) => peers.ask(node, "blob.remove", question, { timeoutMs: askMsMax })),
      );
    },
  };
}

async function statAt(peers: Peers, node: string, sha256: string): Promise<number | null | "unreachable"> {
  try {
    return StatAnswer.parse(await peers.ask(node, "blob.stat", { sha256 }, { timeoutMs: askMsMax })).bytes;
  } catch (error) {
    if (error instanceof Unavailable) return "unreachable";
    throw error;
  }
}

/** Resolves as soon as `count` of `promises` have succeeded, or no longer can. Returns how many have succeeded. */
function enough(promises: readonly Promise<unknown>[], count: number): Promise<number> {
  return new Promise((resolve) => {
    let held = 0;
    let left = promises.length;
    const look = (): void => {
      if (held >= count || held + left < count) resolve(held);
    };
    const settled = (holds: boolean) => () => {
      left--;
      if (holds) held++;
      look();
    };
    for (const promise of promises) promise.then(settled(true), settled(false));
    look();
  });
}

function notNow(): Unavailable {
  return new Unavailable("This file is on another node, which isn't responding. Try again in a moment.");
}
