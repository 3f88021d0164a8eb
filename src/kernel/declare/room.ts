/**
 * A room is a state machine that many people share in real time, such as a game or a chat. One node keeps its state in
 * memory. What must last is saved in the slice's own tables, and loaded from there. See `../rooms/README.md`.
 */
import type { Kysely } from "kysely";
import type { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import { revokeLease } from "../rooms/leases.ts";
import type { Policy } from "./policy.ts";
import type { Step } from "./step.ts";

/** A person or a guest in a room. All of their tabs and devices are one member. */
export interface Member<Profile = unknown> {
  /** A person's id, or a guest's. Both are UUIDs. */
  readonly id: string;
  /** What the policy found for a person, as JSON. Null for a guest. */
  readonly profile: Profile | null;
  /** Whether they only have the room's `closedBookPart`. */
  readonly isClosedBook?: true;
  /** Set for a student whom staff have muted. */
  readonly isMuted?: true;
  /** Set if this connection's session can't open private data. The member's other connections may differ. */
  readonly isLocked?: true;
  /** The network that a guest connects from. Their seat counts toward that network's limit. */
  readonly network?: string;
}

export interface MessageSpec {
  readonly data: z.ZodType;
  /** Only durable messages can `save`. They are acknowledged after the commit, and take effect once if sent twice. */
  readonly durable: boolean;
  /** `open`: muted members can send it too, because no one reads their words in it. */
  readonly whileMuted?: "open";
  /** For a text that moderation reads. It has the lower rate of posts. */
  readonly isPost?: boolean;
}

type MessageSpecs = Readonly<Record<string, MessageSpec>>;

/** A member's message, checked against its schema. */
export type MessageInput<Messages extends MessageSpecs, Profile> = {
  [Type in keyof Messages & string]: {
    readonly type: Type;
    readonly member: Member<Profile>;
    readonly data: z.output<Messages[Type]["data"]>;
    /** When it reached the school, in milliseconds UTC. Earlier than `now`, by seconds after a takeover. */
    readonly receivedAt: number;
    /** The round trip to this device as the server measured it, in milliseconds: 0 to 1,000. */
    readonly roundTripMs: number;
  };
}[keyof Messages & string];

export type RoomInput<Messages extends MessageSpecs, Profile> =
  | MessageInput<Messages, Profile>
  /** A member's first connection, also after each `load`. A refusal keeps them out. */
  | { readonly type: "connected"; readonly member: Member<Profile> }
  /** Their last connection is gone. */
  | { readonly type: "disconnected"; readonly member: Member<Profile> }
  /** The time that `wakeAt` named has come. */
  | { readonly type: "timer" };

/** What a step can do besides changing the state. No one sees any of it before the commit. */
export interface RoomContext<Change, Event = never> {
  /** Milliseconds UTC. */
  readonly now: number;
  readonly newId: () => string;
  /** Passes a change to the room's `save`, with the next batch. */
  readonly save: (change: Change) => void;
  /** Sends an event to everyone, for what isn't in a view. */
  readonly broadcast: (event: Event) => void;
  /** Ends a member's connections with this code and message. To keep them out, refuse `connected`. */
  readonly kick: (memberId: string, code: string, message: string) => void;
  /** Doesn't wait for the batch to fill, which takes up to 250 ms in large rooms. Timers never wait. */
  readonly flush: () => void;
}

export interface RoomSpec<Tables, Messages extends MessageSpecs, Profile, State, Change, View, Me, Event> {
  /** `<slice>.<noun>`. */
  readonly name: string;
  /** By type. `connected`, `disconnected` and `timer` are taken. */
  readonly messages: Messages;
  /** Which people can connect. What it finds is their `profile`, so keep that small. */
  readonly policy: Policy<{ readonly id: string }, Profile>;
  /**
   * The room that has this code now, or null. With `allowsGuests`, anyone whom the policy doesn't allow becomes a guest.
   * Guests are only let in while the policy lets Lyceum itself write there. Wrong codes are limited for each address.
   */
  findByCode?(
    db: Kysely<Tables>,
    code: string,
    now: number,
  ): Promise<{ readonly id: string; readonly allowsGuests: boolean } | null>;
  /** Whether this guest has already joined. They can then always come back, even to a new owner of the room. */
  hasJoined?(state: State, memberId: string): boolean;
  /** Builds the state from the slice's tables, on one snapshot. Null if there is no such room, or it's closed. */
  load(db: Kysely<Tables>, id: string, now: number): Promise<State | null>;
  /** Changes `state` in place, without any input or output. To refuse, throw a `Refusal` before changing anything. */
  step(state: State, input: RoomInput<Messages, Profile>, room: RoomContext<Change, Event>): void;
  /** When the step needs a `timer`, in milliseconds UTC, or null. */
  wakeAt?(state: State): number | null;
  /** Writes up to 500 changes, in order and exactly once. Use one statement for many rows. */
  save(step: Step<Tables>, id: string, changes: readonly Change[]): Promise<void>;
  /** What everyone sees, as JSON. It's encoded once, and sent whenever it differs. */
  view(state: State): View;
  /** What stays open during closed-book work, without any events. By default, such students can't be in the room. */
  readonly closedBookPart?: {
    /** What stays open and why, for instructors, like `reason` in `StaysOpen`. */
    readonly reason: string;
    readonly messages: readonly NoInfer<keyof Messages>[];
    /** Replaces these fields of the view. */
    readonly view: Partial<NoInfer<View>>;
  };
  /**
   * Replaces these fields of the personal view in a locked session. Null if none is private. By default, such a session
   * can't be in a room whose slice has private tables.
   */
  readonly whileLocked?: Partial<NoInfer<Me>> | null;
  /** What only this member sees. It's called for all members after each batch, so it must be small and fast. */
  personalView(state: State, member: Member<Profile>): Me;
}

/** A room without its types, for the kernel. */
export interface Room
  extends RoomSpec<never, MessageSpecs, unknown, unknown, unknown, unknown, unknown, unknown> {
  /**
   * Call this in every transaction that changes the room's rows outside of its `save`, also when it closes the room or
   * erases a member. The owner then loads the state again, and can no longer save anything from the old one.
   */
  reload(tx: Database, id: string): Promise<void>;
}

/** A room with the types that its clients need. */
export interface TypedRoom<Name extends string, Messages extends MessageSpecs, View, Me, Event> extends Room {
  readonly name: Name;
  /** Only for the compiler. */
  readonly types?: {
    readonly messages: { readonly [Type in keyof Messages]: z.input<Messages[Type]["data"]> };
    readonly view: View;
    readonly me: Me;
    readonly event: Event;
  };
}

/** Creates a slice's `room()`: `export const room = roomFor<GamesTables>();` List each room under `rooms` in `slice.ts`. */
export function roomFor<Tables>() {
  return <
    const Name extends string,
    Messages extends MessageSpecs,
    Profile,
    State,
    Change,
    View,
    Me,
    Event = never,
  >(
    spec: RoomSpec<Tables, Messages, Profile, State, Change, View, Me, Event> & { readonly name: Name },
  ): TypedRoom<Name, Messages, View, Me, Event> => ({
    ...(spec as unknown as Room),
    name: spec.name,
    reload: (tx, id) => revokeLease(tx, `${spec.name}/${id}`),
  });
}
