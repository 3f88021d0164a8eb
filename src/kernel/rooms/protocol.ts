/** What clients and nodes send each other on `/api/v1/rooms`, as JSON. See `docs/reference/live.md`. */
import { z } from "zod";
import type { InputLimits } from "../run/input-limits.ts";

/** Transports check these before they parse a request. */
export const roomRequestLimits: InputLimits = { bytesMax: 16 * 1_024, depthMax: 8, valuesMax: 1_000 };

const Name = z.string().min(1).max(100);

export const RoomRequest = z.discriminatedUnion("type", [
  /** The first request. It names the room by a guest's `token`, by its `id`, or by its `code`. */
  z.strictObject({
    type: z.literal("hello"),
    room: Name,
    token: z.string().max(2_048).optional(),
    id: Name.optional(),
    code: Name.optional(),
    /** The last `seq` that the client got, to get the events since then. */
    after: Name.optional(),
  }),
  /** The client chooses an `id` that this member has never used, and keeps it when it sends the message again. */
  z.strictObject({ type: z.literal("send"), id: z.string().min(1).max(40), name: Name, data: z.unknown() }),
  /** Asks for a heartbeat now. */
  z.strictObject({ type: z.literal("ping") }),
]);
export type RoomRequest = z.input<typeof RoomRequest>;

/** The answer to a `send`. With `code` and `message`, it was refused and changed nothing. */
export interface Ack {
  readonly id: string;
  readonly code?: string;
  readonly message?: string;
}

/** `now` is the server's time in milliseconds UTC. */
export type RoomMessage<View = unknown, Me = unknown, Event = unknown> =
  /** The first message. Guests get a `token` to come back with. `nodes` are the school's other origins. */
  | {
      readonly type: "welcome";
      readonly id: string;
      readonly memberId: string;
      readonly token: string | null;
      readonly nodes: readonly string[];
    }
  /** Has only what has changed, except for the first one. With `gap`, earlier events are missing. */
  | {
      readonly type: "update";
      readonly seq: string;
      readonly now: number;
      readonly view?: View;
      readonly events?: readonly Event[];
      readonly gap?: true;
      readonly me?: Me;
      readonly acks?: readonly Ack[];
    }
  | { readonly type: "heartbeat"; readonly now: number }
  /** The last message. Connect again after `retryAfterMs`, unless that is null. */
  | {
      readonly type: "end";
      readonly code: string;
      readonly message: string;
      readonly retryAfterMs: number | null;
    };
