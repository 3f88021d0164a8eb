/** What clients and nodes send each other on `/api/v1/live`, as JSON. See `docs/reference/live.md`. */
import { hash } from "node:crypto";
import { z } from "zod";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { Operation } from "../declare/operation.ts";
import type { InputLimits } from "../run/input-limits.ts";
import { positionPattern } from "../run/position.ts";

/** How many reads and topics one connection can follow. */
export const subscriptionsMax = 200;

/** The input of a watch stays in memory. Proxies allow about as much in the address of the same read. */
export const watchInputLengthMax = 8 * 1_024;

/** A longer answer isn't sent along with its change. A request compresses it, and holds up no other message. */
export const sentAnswerLengthMax = 16 * 1_024;

/** Transports check these before they parse a request. */
export const requestLimits: InputLimits = { bytesMax: 64 * 1_024, depthMax: 12, valuesMax: 3_000 };

const Id = z.string().min(1).max(200);
const Position = z.string().regex(new RegExp(positionPattern));
const listOf = <Item extends z.ZodType>(item: Item) => z.array(item).max(1_000).optional();

/** The fields are handled in this order. */
export const LiveRequest = z.strictObject({
  /** The latest position that the client has seen. The node catches up with it first. */
  position: Position.optional(),
  /** Watches and topics that are no longer needed. */
  drop: listOf(Id),
  /** Reads, each with the digest of the answer that the client has. */
  watch: listOf(z.strictObject({ id: Id, read: Id, input: z.record(z.string(), z.unknown()), digest: Id })),
  /** Topics, each with the last `seq` that the client got. */
  listen: listOf(z.strictObject({ topic: Id, after: Position.optional() })),
  /** Repeats all watched reads now, then answers `synced` with this number. */
  sync: z.int().optional(),
});
export type LiveRequest = z.output<typeof LiveRequest>;

export type LiveMessage =
  /** The first message, and then a regular sign of life. */
  | { readonly type: "beat" }
  /** The read now has another answer. `digest` is null if it's refused. */
  | {
      readonly type: "changed";
      readonly id: string;
      readonly digest: string | null;
      readonly position: string;
      /** The new answer, for clients that have asked for it. It's only known to be newer than the one with the digest `replaces`. */
      readonly answer?: { readonly output: JsonValue; readonly replaces: string };
    }
  | { readonly type: "synced"; readonly sync: number }
  /** The client has everything up to `seq`. With `gap`, we can't continue from its `after`, so it must read the state again. */
  | { readonly type: "listening"; readonly topic: string; readonly seq: string; readonly gap: boolean }
  | {
      readonly type: "message";
      readonly topic: string;
      readonly seq: string;
      readonly event: string;
      readonly data: JsonObject;
    }
  /** This watch or topic has ended. */
  | { readonly type: "refused"; readonly id: string; readonly code: string; readonly message: string }
  /** The last message of a connection. */
  | {
      readonly type: "end";
      readonly code: string;
      readonly message: string;
      readonly retryAfterMs: number | null;
    };

/** A short name for the output of a read. It's the same on every node. */
export function digestOf({ clockFields }: Pick<Operation, "clockFields">, output: JsonValue): string {
  const fields = Object.entries(output ?? {}).filter(([name]) => !clockFields.includes(name));
  return hashOf(JSON.stringify(clockFields.length === 0 ? output : fields));
}

/** A short name for a text. */
export function hashOf(text: string): string {
  return hash("sha1", text, "base64url");
}

/** Long reads and archives cost too much to repeat. */
export function canBeWatched({ heavy, returns }: Operation): boolean {
  return !heavy && returns !== "archive";
}
