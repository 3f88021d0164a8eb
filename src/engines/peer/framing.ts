/**
 * gRPC's framing (a byte, a length, a message) on a plain HTTP/2 stream, for the one stream that must be fast. Sending
 * never waits. What can't be sent yet goes into a bounded queue, which drops the oldest appends first.
 */
import type { Http2Stream } from "node:http2";
import { FrameInvalid } from "./codec.ts";

const prefixBytes = 5;
/** The largest message: twice an entry of 32 MiB and its surroundings. */
export const messageBytesMax = 64 * 1024 * 1024;
/** Copying a small message is cheaper than two writes. */
const copyBytesMax = 16 * 1024;
/** The maximum size of one stream's queue. */
const queueBytesMax = 96 * 1024 * 1024;
const queueFramesMax = 8_192;

export interface FrameStream {
  /**
   * Sends or queues a message. Returns false if it was dropped. `isExpendable`: it may also be dropped from the queue
   * later.
   */
  send(message: Uint8Array, isExpendable: boolean): boolean;
  destroy(): void;
}

export interface FrameEvents {
  /** May throw `FrameInvalid`. */
  message(bytes: Uint8Array): void;
  /** Something was dropped. Called once until the queue is empty again. */
  dropped(): void;
  /** Invalid data arrived. Nothing more is read. */
  invalid(reason: string): void;
}

export function createFrameStream(stream: Http2Stream, events: FrameEvents): FrameStream {
  const queue: { readonly frame: Uint8Array; readonly isExpendable: boolean }[] = [];
  let queuedBytes = 0;
  let hasDropped = false;
  const read = createFrameReader(events);
  stream.on("data", read);
  stream.on("drain", () => {
    while (queue.length > 0 && !stream.writableNeedDrain) {
      const next = queue.shift();
      if (next === undefined) break;
      queuedBytes -= next.frame.length;
      write(next.frame);
    }
    if (queue.length === 0) hasDropped = false;
  });

  function write(message: Uint8Array): void {
    if (message.length <= copyBytesMax) {
      const frame = Buffer.allocUnsafe(prefixBytes + message.length);
      frame[0] = 0;
      frame.writeUInt32BE(message.length, 1);
      frame.set(message, prefixBytes);
      stream.write(frame);
      return;
    }
    const prefix = Buffer.alloc(prefixBytes);
    prefix.writeUInt32BE(message.length, 1);
    stream.cork();
    stream.write(prefix);
    stream.write(message);
    stream.uncork();
  }

  function makeRoom(bytes: number): boolean {
    while (queuedBytes + bytes > queueBytesMax || queue.length >= queueFramesMax) {
      const oldest = queue.findIndex(({ isExpendable }) => isExpendable);
      if (oldest < 0) return false;
      queuedBytes -= queue[oldest]?.frame.length ?? 0;
      queue.splice(oldest, 1);
      noteDropped();
    }
    return true;
  }

  function noteDropped(): void {
    if (hasDropped) return;
    hasDropped = true;
    events.dropped();
  }

  return {
    send(message, isExpendable) {
      if (stream.destroyed || stream.writableEnded) return false;
      if (queue.length === 0 && !stream.writableNeedDrain) write(message);
      else if (makeRoom(message.length)) {
        queue.push({ frame: message, isExpendable });
        queuedBytes += message.length;
      } else {
        noteDropped();
        return false;
      }
      return true;
    },
    destroy() {
      queue.length = 0;
      stream.destroy();
    },
  };
}

/** Assembles messages from chunks of any size. Messages that arrive complete are not copied. */
function createFrameReader(events: FrameEvents): (chunk: Buffer) => void {
  let chunks: Buffer[] = [];
  let held = 0;
  let wanted = prefixBytes;
  let isBroken = false;
  const giveUp = (reason: string) => {
    isBroken = true;
    chunks = [];
    events.invalid(reason);
  };
  const take = (bytes: Uint8Array) => {
    try {
      events.message(bytes);
    } catch (error) {
      if (!(error instanceof FrameInvalid)) throw error;
      giveUp(error.message);
    }
  };
  return (chunk) => {
    if (isBroken) return;
    chunks.push(chunk);
    held += chunk.length;
    if (held < wanted) return;
    let bytes = chunks.length === 1 ? chunk : Buffer.concat(chunks, held);
    for (;;) {
      if (bytes.length < prefixBytes) {
        wanted = prefixBytes;
        break;
      }
      const length = bytes.readUInt32BE(1);
      if (bytes[0] !== 0) return giveUp("a compressed frame");
      if (length > messageBytesMax)
        return giveUp(`a message of ${length} bytes, but the limit is ${messageBytesMax}`);
      wanted = prefixBytes + length;
      if (bytes.length < wanted) break;
      take(bytes.subarray(prefixBytes, wanted));
      if (isBroken) return;
      bytes = bytes.subarray(wanted);
    }
    chunks = bytes.length === 0 ? [] : [bytes];
    held = bytes.length;
  };
}
