/** The streams that peers opened to this node. Each peer has one, from one process only. */
import type { Http2Session, ServerHttp2Stream } from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";
import type { Clock } from "#base/clock.ts";
import { hangUp } from "#base/net/hang-up.ts";
import type { NodeId } from "#raft/configuration.ts";
import { decodeFrame, encodeHello, type StreamMessage } from "./codec.ts";
import { createFrameStream, type FrameStream } from "./framing.ts";
import type { Hello } from "./generated/raft.ts";
import { acceptStream, refuseStream } from "./grpc-call.ts";
import { type CallerIdentity, refusal } from "./trust/handshake.ts";

export interface Inbound {
  readonly instanceId: string;
  send(frame: Uint8Array, isExpendable: boolean): void;
}

export interface InboundOptions {
  readonly selfId: NodeId;
  readonly clock: Clock;
  readonly helloTimeoutMs: number;
  readonly complain: (sentence: string, from: string) => void;
  /** Returns who is calling, or throws what they are told. */
  check(hello: Hello, connection: CallerIdentity): { readonly nodeId: NodeId; readonly instanceId: string };
  hello(): Hello;
  onUp(id: NodeId, hello: Hello): void;
  onDown(id: NodeId): void;
  onDropped(id: NodeId): void;
  onMessage(message: StreamMessage): void;
}

export interface InboundStreams {
  get(id: NodeId): Inbound | null;
  /** Accepts a peer's stream. Its first frame says who it is. */
  take(stream: ServerHttp2Stream, connection: CallerIdentity): void;
  /** Closes the streams of a node that is no longer a member. */
  drop(id: NodeId): void;
}

interface Open extends Inbound {
  readonly session: Http2Session;
}

export function createInboundStreams(options: InboundOptions): InboundStreams {
  const { selfId, clock } = options;
  const open = new Map<NodeId, Open>();

  function take(stream: ServerHttp2Stream, connection: CallerIdentity): void {
    let peerId: NodeId | null = null;
    let isIntroduced = false;
    const refuse = (error: unknown) => {
      const said =
        error instanceof ConnectError ? error : refusal(Code.InvalidArgument, `it sent ${String(error)}`);
      options.complain(`rejected a caller: ${said.rawMessage}`, connection.from);
      refuseStream(stream, said);
    };
    const cancelWait = clock.after(options.helloTimeoutMs, () =>
      refuse(refusal(Code.DeadlineExceeded, "the stream didn't say who opened it")),
    );
    stream.on("close", cancelWait);
    const frames = createFrameStream(stream, {
      message(bytes) {
        const frame = decodeFrame(bytes, peerId, selfId);
        if (frame === null) return;
        if ("message" in frame) {
          options.onMessage(frame.message);
          return;
        }
        if (isIntroduced) return;
        isIntroduced = true;
        cancelWait();
        introduce(frame.hello).catch(refuse);
      },
      dropped: () => peerId !== null && options.onDropped(peerId),
      invalid(what) {
        if (peerId === null) refuse(what);
        else if (stream.session !== undefined) hangUp(stream.session);
      },
    });

    async function introduce(hello: Hello): Promise<void> {
      const { nodeId, instanceId } = options.check(hello, connection);
      const { session } = stream;
      await makeWay(nodeId, instanceId);
      if (session === undefined || stream.destroyed) return;
      peerId = nodeId;
      acceptStream(stream);
      frames.send(encodeHello(options.hello()), false);
      register(nodeId, { instanceId, session, send: frames.send }, stream, frames);
      options.onUp(nodeId, hello);
    }
  }

  /** Two processes with one id would vote twice. The current one stays as long as it answers. */
  async function makeWay(nodeId: NodeId, instanceId: string): Promise<void> {
    for (;;) {
      const present = open.get(nodeId);
      if (present === undefined || present.instanceId === instanceId) return;
      if (await isAlive(present.session))
        throw refusal(
          Code.AlreadyExists,
          `two processes claim to be node ${nodeId}: a data folder was copied; stop one of them`,
        );
      if (open.get(nodeId) === present) open.delete(nodeId);
    }
  }

  function register(nodeId: NodeId, added: Open, stream: ServerHttp2Stream, frames: FrameStream): void {
    const former = open.get(nodeId);
    open.set(nodeId, added);
    if (former !== undefined && former.session !== added.session) hangUp(former.session);
    stream.on("close", () => {
      frames.destroy();
      if (open.get(nodeId) !== added) return;
      open.delete(nodeId);
      options.onDown(nodeId);
    });
  }

  return {
    take,
    get: (id) => open.get(id) ?? null,
    drop(id) {
      const present = open.get(id);
      if (present !== undefined) hangUp(present.session);
    },
  };
}

/** Whether the process at the other end still answers. If the session closes first, it does not. */
function isAlive(session: Http2Session): Promise<boolean> {
  return new Promise((resolve) => {
    if (session.destroyed || session.closed) return resolve(false);
    session.once("close", () => resolve(false));
    session.ping((error) => resolve(error === null));
  });
}
