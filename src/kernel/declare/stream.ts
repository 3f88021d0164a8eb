/** What a stream declares and what its handler gets. A stream is an operation whose answer arrives in chunks. */
import type { Kysely } from "kysely";
import { z } from "zod";
import type { Clock } from "#base/clock.ts";
import type { Actor } from "./actor.ts";
import type { CommonContext, CommonSpec, Operation, TypedOperation } from "./operation.ts";
import type { Services } from "./services.ts";

/** The kinds of chunks, by name. */
export type ChunkSchemas = Readonly<Record<string, z.ZodType>>;

/** An object with exactly one of the fields: `{ text: "Hello" }`. */
type OneOf<Fields> = {
  [Name in keyof Fields]: Pick<Fields, Name> & { [Other in Exclude<keyof Fields, Name>]?: undefined };
}[keyof Fields];

/** The schema of one chunk. It's the `output` of a stream. */
export type ChunkSchema<Chunks extends ChunkSchemas> = z.ZodType<
  OneOf<{ [Name in keyof Chunks]: z.output<Chunks[Name]> }>,
  OneOf<{ [Name in keyof Chunks]: z.input<Chunks[Name]> }>
>;

export interface StreamSpec<Tables, Input extends z.ZodObject, Chunks extends ChunkSchemas, Found = unknown>
  extends Omit<CommonSpec<Input, z.ZodType, Found>, "output"> {
  readonly kind: "stream";
  /**
   * The kinds of chunks. The command line joins chunks named `text`, and shows only the latest one named `progress`.
   * After `{ byModel: true }`, `text` isn't translated.
   */
  readonly chunks: Chunks;
  /** After this time, the stream ends with `deadline_exceeded`. */
  readonly deadlineMs: number;
  /**
   * The commands that store its results. They must be `systemOnly`, so that no one can forge a result. A stream with
   * commands is refused where commands are: in archived courses, in views, and for tokens that only read.
   */
  readonly commands?: readonly Operation[];
  /** If this returns a key, the stream goes on after its client has left. The same caller can end it with `stopStream`. */
  stopKey?(input: z.output<Input>): string | undefined;
  /** Offers it to other assistants over MCP, where an answer is one object: makes that from all chunks. */
  tool?(chunks: readonly NoInfer<z.output<ChunkSchema<Chunks>>>[]): object;
  /** Yields the chunks. Each `yield` waits for the client. If the stream ends early, `finally` blocks still run. */
  handle(
    context: StreamContext<Tables, z.output<Input>, Found>,
  ): AsyncGenerator<NoInfer<z.input<ChunkSchema<Chunks>>>, void, undefined>;
}

/** Answers a read as if the caller had sent it: with its policy, the guards and the limits of their token. Throws its refusal. */
export type CallRead = <Input extends z.ZodObject, Output extends z.ZodType>(
  read: TypedOperation<string, "read", Input, Output>,
  input: z.input<Input>,
) => Promise<z.output<Output>>;

export interface StreamContext<Tables, Input, Found = unknown> extends CommonContext<Input, Found> {
  /** Aborted when the client leaves or stops it, at the deadline, and when the node stops. Pass it to everything slow. */
  readonly signal: AbortSignal;
  /** `now` is when the stream began. */
  readonly clock: Clock;
  readonly newId: () => string;
  /** Checks the policy again and reads, on one new snapshot. Do slow work outside of it. */
  readonly read: <Result>(work: (db: Kysely<Tables>, actor: Actor) => Promise<Result>) => Promise<Result>;
  readonly callRead: CallRead;
  /**
   * Checks the policy again, then runs one of `commands` on the leader, as Lyceum itself. It also works after `signal`,
   * to store half an answer. If the client retries the stream with the same key, the command isn't done twice,
   * unless it `repeatsOnRetry`.
   */
  readonly command: <CommandInput extends z.ZodObject, Output extends z.ZodType>(
    command: TypedOperation<string, "command", CommandInput, Output>,
    input: z.input<CommandInput>,
    options?: { readonly repeatsOnRetry: boolean },
  ) => Promise<z.output<Output>>;
  /** Ends the caller's streams with this `stopKey`, on every node. */
  readonly stopStream: (stopKey: string) => void;
  readonly services: Pick<
    Services,
    | "blobs"
    | "textIndex"
    | "embedder"
    | "reranker"
    | "documents"
    | "limiter"
    | "languageModels"
    | "runner"
    | "tokens"
    | "slices"
  >;
}

/** The schema of an object with exactly one of `chunks`. */
export function chunkSchema(chunks: ChunkSchemas): z.ZodObject {
  return z
    .object(chunks)
    .partial()
    .refine((chunk) => Object.keys(chunk).length === 1, "A chunk has exactly one field.")
    .meta({ description: "One chunk of the answer.", minProperties: 1, maxProperties: 1 });
}
