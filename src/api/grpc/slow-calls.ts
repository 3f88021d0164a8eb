/**
 * Limits the calls that wait for their client, because its message is incomplete or it doesn't read the response. Each
 * one holds memory, and an incomplete one hasn't even shown its token yet.
 */
import { constants, type ServerHttp2Stream } from "node:http2";
import type { Clock } from "#base/clock.ts";
import { hangUp } from "#base/net/hang-up.ts";

/** How often a call is looked at. Nearly all are over before the first look. */
export const lookEveryMs = 1_000;
/** How long a client can take for its message, and for each part of the response. */
export const waitMsMax = 120_000;
/** How many calls can wait for the clients at one address. */
export const slowCallsMax = 64;
const resetMsMax = 10_000;

/** Watches a call until it ends. `sendsMany` is for uploads and the like, which can go on for as long as they need. */
export type SlowCalls = (stream: ServerHttp2Stream, call: { readonly sendsMany: boolean }) => void;

/** Calls over a limit are reset. Clients report that as `RESOURCE_EXHAUSTED`. */
export function createSlowCalls(clock: Clock): SlowCalls {
  const byAddress = new Map<string, Set<ServerHttp2Stream>>();

  return (stream, { sendsMany }) => {
    let address: string | null = null;
    let waitedMs = 0;
    let cancel = clock.after(lookEveryMs, look);
    stream.on("drain", () => {
      waitedMs = 0;
    });
    stream.once("close", () => {
      cancel();
      leave();
    });

    function leave(): void {
      if (address === null) return;
      const slow = byAddress.get(address);
      slow?.delete(stream);
      if (slow?.size === 0) byAddress.delete(address);
    }

    function look(): void {
      if (stream.destroyed) return;
      const isSending = stream.state.remoteClose !== 1;
      const isUnread = stream.writableLength > 0;
      waitedMs = isUnread || (isSending && !sendsMany) ? waitedMs + lookEveryMs : 0;
      address ??= stream.session?.socket.remoteAddress ?? "";
      const slow = byAddress.get(address) ?? new Set();
      if (isSending || isUnread) byAddress.set(address, slow.add(stream));
      else leave();
      if (waitedMs < waitMsMax && slow.size <= slowCallsMax) {
        cancel = clock.after(lookEveryMs, look);
        return;
      }
      leave();
      stream.on("error", () => {}).close(constants.NGHTTP2_ENHANCE_YOUR_CALM);
      // A client that reads nothing at all doesn't get the reset either.
      cancel = clock.after(resetMsMax, () => stream.session && hangUp(stream.session));
    }
  };
}
