/**
 * The complete peer port: Raft's messages, snapshots, questions and files between the nodes of a cluster, over mutual
 * TLS under its own authority. New nodes ask here to join.
 *
 * Each node connects to every other member and keeps the connection open. It sends on its own connection. If it can't
 * connect, it answers on the stream that the peer opened. Large data has a separate connection.
 */
import type { ClientHttp2Session } from "node:http2";
import { Code } from "@connectrpc/connect";
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { Unavailable } from "#engines/errors.ts";
import type { PeerFacts, Transport, TransportHandler } from "#engines/store/replica/transport.ts";
import type { Member, NodeId } from "#raft/configuration.ts";
import type { Message } from "#raft/message.ts";
import { answerQuestions } from "./answering.ts";
import { type Asker, createAsker } from "./asking.ts";
import { openPeerBlob } from "./blob-transfer.ts";
import { type BulkConnection, createBulkConnection } from "./bulk.ts";
import { encodeMessage, type StreamMessage } from "./codec.ts";
import { createComplaints } from "./complaints.ts";
import { dial } from "./dial.ts";
import type { Hello } from "./generated/raft.ts";
import { appendEntriesPath, askPath } from "./grpc-call.ts";
import { createInboundStreams } from "./inbound.ts";
import { keepAliveTiming } from "./keep-alive.ts";
import { createLink, type Link, type LinkTiming } from "./link.ts";
import { createListener } from "./listener.ts";
import type { PeerAnswerer, Peers } from "./port.ts";
import { createService } from "./service.ts";
import { sendSnapshot } from "./snapshot-transfer.ts";
import { credentialsProblem, type NodeCredentials } from "./trust/certificates.ts";
import {
  type CallerIdentity,
  callerOf,
  checkCaller,
  helloOf,
  type PeerLog,
  refusal,
} from "./trust/handshake.ts";
import { type Admit, createJoinDesk } from "./trust/join-desk.ts";
import { PeerTrust } from "./trust/peer-trust.ts";
import { callForVote, callTimeoutNow, createVoteCalls } from "./votes.ts";

export interface PeerTransportOptions {
  readonly selfId: NodeId;
  readonly clusterId: string;
  readonly credentials: NodeCredentials;
  /** Port 0 picks a free one. */
  readonly listen: { readonly host: string; readonly port: number };
  readonly clock: Clock;
  readonly random: Random;
  readonly log: PeerLog;
  /** The current leader and all members, including this node, for peers that ask. */
  readonly leader: () => { readonly leaderId: NodeId | null; readonly members: readonly Member[] };
  readonly timing?: PeerTiming;
}

export interface PeerTiming extends LinkTiming {
  /** How long to keep the links to a node that left, so that it learns of it. */
  readonly departureMs: number;
}

export interface PeerTransport extends Transport {
  readonly peers: Peers;
  /** Opens the port, without accepting Raft's messages yet, and returns its address. `start` does this if you don't. */
  listen(): Promise<{ readonly host: string; readonly port: number }>;
  address(): { readonly host: string; readonly port: number } | null;
  /** Uses a renewed certificate from now on. Open links stay open. */
  useCredentials(credentials: NodeCredentials): void;
  /** Lets new nodes join from now on. */
  admitWith(admit: Admit): void;
}

export const peerTiming: PeerTiming = {
  attemptMs: 2_000,
  retryMsMin: 50,
  retryMsMax: 1_000,
  departureMs: 3_000,
  keepAlive: keepAliveTiming,
};

/** Throws if the credentials belong to another node or have expired. */
export function createPeerTransport(options: PeerTransportOptions): PeerTransport {
  const { selfId, clusterId, clock, random, log, timing = peerTiming } = options;
  const self = { clusterId, nodeId: selfId, instanceId: Buffer.from(random.bytes(8)).toString("hex") };
  const problem = credentialsProblem(options.credentials, self, clock.now());
  if (problem !== null) throw new Error(problem);
  let credentials = options.credentials;
  let handler: TransportHandler | null = null;
  let ownFacts: () => PeerFacts = () => ({ schemaKnown: 0, version: "" });
  let openBlob: Parameters<Peers["serveBlobs"]>[0] | null = null;
  let isClosed = false;
  const peerTrust = new PeerTrust({ selfId, clock, departureMs: timing.departureMs, onGone: partFrom });
  const links = new Map<NodeId, Link>();
  const bulks = new Map<NodeId, BulkConnection>();
  const facts = new Map<NodeId, PeerFacts>();
  const answerers = new Map<string, PeerAnswerer>();
  const askers = new WeakMap<ClientHttp2Session, Asker>();
  const votes = createVoteCalls((delayMs, action) => clock.after(delayMs, action));
  const complain = createComplaints(clock, log);
  const joinDesk = createJoinDesk(clock, log);

  function check(caller: Hello["caller"], connection: CallerIdentity) {
    const found = checkCaller({ caller, connection, self });
    const objection = peerTrust.objection(found.nodeId);
    if (objection !== null) throw refusal(Code.PermissionDenied, objection);
    return found;
  }

  /**
   * Any node with a certificate of this cluster may speak Raft, because this node may not know the newest leader yet.
   */
  function checkNode(caller: Hello["caller"], connection: CallerIdentity): NodeId {
    const { nodeId, instanceId } = check(caller, connection);
    const present = inbound.get(nodeId);
    if (present !== null && present.instanceId !== instanceId)
      throw refusal(Code.AlreadyExists, `two processes claim to be node ${nodeId}: stop one of them`);
    return nodeId;
  }

  /** Everything else is for members only. */
  function checkMember(caller: Hello["caller"], connection: CallerIdentity): NodeId {
    const id = checkNode(caller, connection);
    if (!peerTrust.members.has(id))
      throw refusal(
        Code.PermissionDenied,
        `according to node ${selfId}, node ${id} isn't a member of the cluster`,
      );
    return id;
  }

  const inbound = createInboundStreams({
    selfId,
    clock,
    helloTimeoutMs: timing.attemptMs,
    complain,
    check(hello, connection) {
      const found = check(hello.caller, connection);
      if (handler === null) throw refusal(Code.Unavailable, `node ${selfId} is starting`);
      return found;
    },
    hello: () => helloOf(self, ownFacts()),
    onUp(id, hello) {
      links.get(id)?.retryNow();
      met(id, hello);
    },
    onDown(id) {
      if (links.get(id)?.isUp !== true) handler?.unreachable(id);
    },
    onDropped: (id) => handler?.unreachable(id),
    onMessage: hear,
  });

  const listener = createListener({
    ...options.listen,
    credentials,
    clock,
    timing: timing.keepAlive,
    complain,
    streams: {
      [appendEntriesPath]: inbound.take,
      [askPath]: (stream, connection) =>
        answerQuestions(stream, { answerers, check: (caller) => checkMember(caller, connection) }),
    },
    onCall: createService({
      selfId,
      votes,
      joinDesk,
      handler: () => handler,
      checkNode,
      checkMember,
      leader: options.leader,
      openBlob: () => openBlob,
    }),
  });

  function hear(message: StreamMessage): void {
    if (peerTrust.objection(message.from) !== null) {
      inbound.drop(message.from);
      return;
    }
    peerTrust.heard(message);
    handler?.message(message);
  }

  function met(id: NodeId, { schemaKnown, version }: Hello): void {
    facts.set(id, { schemaKnown, version });
    handler?.peerFacts(id, { schemaKnown, version });
  }

  /** Connects to all current members. */
  function connectMembers(): void {
    for (const [id, { about }] of peerTrust.members) {
      const link = links.get(id);
      if (link === undefined) links.set(id, linkTo(id, about.peerAddress));
      else if (link.address !== about.peerAddress) {
        link.moveTo(about.peerAddress);
        bulks.get(id)?.close();
      }
    }
  }

  /** Closes everything that is open with a node that left. */
  function partFrom(id: NodeId): void {
    links.get(id)?.close();
    links.delete(id);
    bulks.get(id)?.close();
    bulks.delete(id);
    facts.delete(id);
    inbound.drop(id);
  }

  function linkTo(id: NodeId, address: string): Link {
    return createLink({
      clusterId,
      selfId,
      peerId: id,
      address,
      credentials: () => credentials,
      hello: () => helloOf(self, ownFacts()),
      clock,
      random,
      timing,
      log,
      onUp: (hello) => met(id, hello),
      onDown: () => handler?.unreachable(id),
      onDropped: () => handler?.unreachable(id),
      onMessage: hear,
    });
  }

  function bulkTo(id: NodeId): BulkConnection {
    const known = bulks.get(id);
    if (known !== undefined) return known;
    const made = createBulkConnection({
      clock,
      timing: timing.keepAlive,
      dial() {
        const link = links.get(id);
        if (link === undefined || isClosed) throw new Unavailable(`node ${id} isn't a member of the cluster`);
        return dial({
          address: link.address,
          authority: credentials.authority,
          own: credentials,
          expected: { clusterId, nodeId: id },
          clock,
          timeoutMs: timing.attemptMs,
        });
      },
    });
    bulks.set(id, made);
    return made;
  }

  function send(message: Message): void {
    if (handler === null || isClosed || message.type === "snapshot-offer") return;
    const session = links.get(message.to)?.session ?? null;
    if (message.type === "vote-request" && session !== null)
      void callForVote(session, callerOf(self), message).then(
        (reply) => reply !== null && handler?.message(reply),
      );
    else if (message.type === "timeout-now" && session !== null)
      void callTimeoutNow(session, callerOf(self), message);
    else if (message.type !== "vote-reply" || !votes.settle(message)) sendOnStream(message);
  }

  function sendOnStream(message: StreamMessage): void {
    const link = links.get(message.to);
    const way = link?.isUp === true ? link : inbound.get(message.to);
    way?.send(encodeMessage(message), message.type === "append-request");
  }

  function askerOn(session: ClientHttp2Session, to: NodeId): Asker {
    const known = askers.get(session);
    if (known !== undefined) return known;
    const made = createAsker({ session, to, clock, caller: () => callerOf(self) });
    askers.set(session, made);
    return made;
  }

  const peers: Peers = {
    async ask(to, kind, body, { timeoutMs, signal }) {
      const session = links.get(to)?.session ?? null;
      if (session === null) throw new Unavailable(`node ${to} can't be reached right now`);
      return askerOn(session, to)({ kind, body, timeoutMs, signal });
    },
    answer(kind, answerer) {
      answerers.set(kind, answerer);
    },
    openBlob: (from, sha256, offset) =>
      openPeerBlob(bulkTo(from), { caller: callerOf(self), sha256, offset }),
    serveBlobs(open) {
      openBlob = open;
    },
  };

  return {
    peers,
    send,
    address: listener.address,
    listen: listener.start,
    admitWith: joinDesk.open,
    async start(nextHandler, nextFacts) {
      handler = nextHandler;
      ownFacts = nextFacts;
      if (listener.address() === null) await listener.start();
      connectMembers();
    },
    setPeers(now) {
      peerTrust.setMembers(now);
      if (handler !== null && !isClosed) connectMembers();
    },
    sendSnapshot: (offer, file) =>
      sendSnapshot((use) => bulkTo(offer.to).with(use), { caller: callerOf(self), offer, file, clock }),
    links() {
      const found = [...links].map(([id, link]) => {
        const isUp = link.isUp || inbound.get(id) !== null;
        return [id, { isUp, facts: facts.get(id) ?? null, roundTripMs: link.roundTripMs }] as const;
      });
      return new Map(found);
    },
    useCredentials(next) {
      const wrong = credentialsProblem(next, self, clock.now());
      if (wrong !== null) throw new Error(wrong);
      credentials = next;
      listener.useCredentials(next);
    },
    async close() {
      isClosed = true;
      handler = null;
      for (const link of links.values()) link.close();
      for (const bulk of bulks.values()) bulk.close();
      await listener.close();
    },
  };
}
