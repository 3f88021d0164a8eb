/**
 * Sends snapshots from the leader to a member that needs one, in checked chunks. It continues where an earlier attempt
 * ended.
 */
import type { ClientHttp2Session } from "node:http2";
import { crc32 } from "node:zlib";
import type { MessageInitShape } from "@bufbuild/protobuf";
import { Code } from "@connectrpc/connect";
import type { Clock } from "#base/clock.ts";
import { hangUp } from "#base/net/hang-up.ts";
import { Unavailable } from "#engines/errors.ts";
import type { SnapshotFile, TransportHandler } from "#engines/store/replica/transport.ts";
import type { NodeId } from "#raft/configuration.ts";
import type { SnapshotOffer } from "#raft/message.ts";
import { inChunks } from "./blob-transfer.ts";
import { clientOn, sentenceOf, wasNotTaken } from "./client.ts";
import { snapshotIdOf, whole, wireSnapshotId } from "./codec.ts";
import type {
  Caller,
  InstallSnapshotRequest,
  InstallSnapshotRequestSchema,
  SnapshotHeader,
  SnapshotHeaderSchema,
} from "./generated/raft.ts";
import { paced } from "./pace.ts";
import { refusal } from "./trust/handshake.ts";

/** How many attempts in a row may fail without any progress. */
const vainTriesMax = 3;
/** A quarter of what one core of a small machine could send. A gigabyte takes a quarter of a minute. */
const bytesPerSecondMax = 64 * 1024 * 1024;

/** Rejects with `Unavailable`. */
export async function sendSnapshot(
  withSession: (use: (session: ClientHttp2Session) => Promise<number>) => Promise<number>,
  {
    caller,
    offer,
    file,
    clock,
  }: {
    readonly caller: Caller;
    readonly offer: SnapshotOffer;
    readonly file: SnapshotFile;
    readonly clock: Clock;
  },
): Promise<void> {
  const snapshot: MessageInitShape<typeof SnapshotHeaderSchema> = {
    term: BigInt(offer.term),
    id: wireSnapshotId(file.id),
    bytes: BigInt(file.bytes),
    sha256: file.sha256,
  };
  let reached = -1;
  for (let vainTries = 0; ;) {
    let offset = reached;
    try {
      await withSession(async (session) => {
        const client = clientOn(session);
        offset = whole((await client.snapshotOffset({ caller, snapshot })).offset);
        const source = file.read(offset);
        try {
          const chunks = paced(inChunks(source), bytesPerSecondMax, clock);
          await client.installSnapshot(requests({ caller, snapshot, offset: BigInt(offset) }, chunks));
        } catch (error) {
          // A call that was refused halfway stays half open unless we close it.
          hangUp(session);
          // Until the session is destroyed, the next try would use it again.
          if (!session.destroyed) await new Promise((resolve) => session.once("close", resolve));
          throw error;
        } finally {
          source.destroy();
        }
        return offset;
      });
      return;
    } catch (cause) {
      vainTries = offset > reached ? 1 : vainTries + 1;
      reached = offset;
      if (wasNotTaken(cause) || vainTries >= vainTriesMax)
        throw new Unavailable(`the snapshot didn't reach node ${offer.to}: ${sentenceOf(cause)}`, { cause });
    }
  }
}

async function* requests(
  start: {
    readonly caller: Caller;
    readonly snapshot: MessageInitShape<typeof SnapshotHeaderSchema>;
    readonly offset: bigint;
  },
  chunks: AsyncIterable<Uint8Array<ArrayBuffer>>,
): AsyncGenerator<MessageInitShape<typeof InstallSnapshotRequestSchema>> {
  yield { frame: { case: "start", value: start } };
  let offset = start.offset;
  for await (const data of chunks) {
    yield { frame: { case: "chunk", value: { offset, data, crc32: crc32(data) } } };
    offset += BigInt(data.length);
  }
}

/** How much of the snapshot the receiver has. */
export async function snapshotOffset(
  handler: TransportHandler,
  snapshot: SnapshotHeader | undefined,
): Promise<{ readonly offset: bigint }> {
  const { id, bytes, sha256 } = headerOf(snapshot);
  return { offset: BigInt(await handler.snapshotOffset({ id, bytes, sha256 })) };
}

/** Receives a snapshot. `check` checks who is sending it and returns the sender's id. */
export async function installSnapshot(
  handler: TransportHandler,
  selfId: NodeId,
  incoming: AsyncIterable<InstallSnapshotRequest>,
  check: (caller: Caller | undefined) => NodeId,
): Promise<void> {
  const requests = incoming[Symbol.asyncIterator]();
  const first = await requests.next();
  if (first.done === true || first.value.frame.case !== "start")
    throw refusal(Code.InvalidArgument, "a snapshot transfer must start with its header");
  const { caller, snapshot, offset } = first.value.frame.value;
  const from = check(caller);
  const { term, id, bytes, sha256 } = headerOf(snapshot);
  await handler.receiveSnapshot(
    { type: "snapshot-offer", from, to: selfId, term, snapshot: id },
    { bytes, sha256 },
    whole(offset),
    checkedChunks(requests, offset),
  );
}

async function* checkedChunks(
  requests: AsyncIterator<InstallSnapshotRequest>,
  start: bigint,
): AsyncGenerator<Uint8Array> {
  let offset = start;
  for (;;) {
    const next = await requests.next();
    if (next.done === true) return;
    const { frame } = next.value;
    if (frame.case !== "chunk") throw refusal(Code.InvalidArgument, "the snapshot started twice");
    const { data } = frame.value;
    if (frame.value.offset !== offset)
      throw refusal(Code.DataLoss, `the chunk at ${frame.value.offset} came where ${offset} must follow`);
    if (frame.value.crc32 !== crc32(data))
      throw refusal(Code.DataLoss, `the part at ${offset} was damaged in transit and will be sent again`);
    offset += BigInt(data.length);
    yield data;
  }
}

function headerOf(header: SnapshotHeader | undefined) {
  if (header === undefined) throw refusal(Code.InvalidArgument, "a snapshot without a name");
  return {
    term: whole(header.term),
    id: snapshotIdOf(header.id),
    bytes: whole(header.bytes),
    sha256: header.sha256,
  };
}
