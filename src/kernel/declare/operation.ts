/**
 * Operations are the building blocks of Lyceum. Everything that people and programs can do is declared once, as a plain
 * object. The transports derive their routes, methods, commands and documentation from it.
 */

import type { Kysely } from "kysely";
import type { z } from "zod";
import type { ReadClock } from "#base/time.ts";
import type { BlobStore } from "#engines/blobs/port.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import type { ModelFiles } from "#engines/model-files/port.ts";
import type { TextIndex } from "#engines/text-index/port.ts";
import type { Audience, AudienceOf } from "../access/posting.ts";
import type { UnderView } from "../access/view.ts";
import type { Upkeep } from "../cluster/upkeep.ts";
import type { GradeScopeOf } from "../contributions/grade-changes.ts";
import type { UploadedBlob } from "../files/held-blobs.ts";
import type { Actor } from "./actor.ts";
import type { ClusterStatus } from "./cluster-status.ts";
import type { RefusalKind } from "./errors.ts";
import type { Policy } from "./policy.ts";
import type { Services } from "./services.ts";
import type { Slice } from "./slice.ts";
import type { Step } from "./step.ts";
import { type ChunkSchema, type ChunkSchemas, chunkSchema, type StreamSpec } from "./stream.ts";

/** Where a call came from, for the audit trail, the limits on guessing, and exams in a room. */
export interface Origin {
  readonly transport: "http" | "grpc" | "cli" | "internal";
  /** The caller's address, as reported by trusted proxies. Null for internal calls. */
  readonly address: string | null;
  /** The client's own name, up to 200 characters. */
  readonly agent: string | null;
  /** What a client sent to show that it's Safe Exam Browser. Transports don't check it. */
  readonly examBrowser?: ExamBrowserClaim | undefined;
}

interface ExamBrowserClaim {
  readonly publicUrl: string;
  /** The request's path and query, exactly as sent. */
  readonly path: string;
  /** The values of `configKeyHeader` and `examCookieName`. */
  readonly header: string | null;
  readonly cookie: string | null;
}

export interface CommonContext<Input, Found> {
  readonly input: Input;
  readonly actor: Actor;
  /** What the policy looked up, such as the row. In `prepare` and in a stream, it may have changed since. */
  readonly found: Found;
  readonly origin: Origin;
  /** Milliseconds UTC. The same for the whole call. */
  readonly now: number;
}

export interface ReadContext<Tables, Input, Facts = undefined, Found = unknown>
  extends Omit<CommonContext<Input, Found>, "now"> {
  /**
   * The read's clock. It isn't a number: compare times with the functions of `#base/time.ts`. The read's answer is cached until
   * one of those comparisons would change.
   */
  readonly now: ReadClock;
  /** A snapshot of committed data, with the types of the slice's own tables. */
  readonly db: Kysely<Tables>;
  /** The state of the cluster. Null unless Lyceum replicates the store itself. */
  readonly cluster: ClusterStatus | null;
  /** All slices, for operations that affect all of them, such as deleting a course. */
  readonly slices: readonly Slice[];
  /** Whether the school sends email. False if emails are saved in the outbox folder, and in long reads. */
  readonly sendsMail: boolean;
  /** Whether the school has a server for audio and video. False in long reads. */
  readonly hasMediaServer: boolean;
  /** When the school was restored, while it's closed. Otherwise null, and always null in long reads. */
  readonly closedSince: number | null;
  /** What `prepare` found before this snapshot. Check again what may have changed. */
  readonly facts: Facts;
}

export interface ReadPrepareContext<Tables, Input, Found = unknown> extends CommonContext<Input, Found> {
  /** Reads on a new snapshot that includes everything the client has seen. */
  readonly read: <Result>(work: (db: Kysely<Tables>) => Promise<Result>) => Promise<Result>;
  /** All slices, for what they contribute. */
  readonly slices: readonly Slice[];
  /** This node's search index. */
  readonly textIndex: TextIndex;
  readonly embedder: Embedder;
  /** Stored files, for answers that contain them. */
  readonly files: Pick<BlobStore, "open">;
  /** Uploads that aren't finished. */
  readonly uploads: Pick<BlobStore, "unfinishedUploads">;
  /** The name of the chat model in this node's settings, or null. */
  readonly defaultModel: string | null;
  /** See `Services.publicUrl`. */
  readonly publicUrl: () => string;
  readonly upkeep: Upkeep;
  /** For looking at the machines that run models. */
  readonly modelFiles: () => Readonly<Record<"node" | "chat", Pick<ModelFiles, "machine">>>;
}

export interface PrepareContext<Tables, Input, Found = unknown> extends CommonContext<Input, Found> {
  /**
   * Reads on a new snapshot, with the types of the slice's tables. Do slow work outside of it, because an open snapshot
   * keeps the store from cleaning up.
   */
  readonly read: <Result>(work: (db: Kysely<Tables>) => Promise<Result>) => Promise<Result>;
  /** `count` random bytes. */
  readonly random: (count: number) => Uint8Array;
  readonly services: Services;
  /** All slices, for what they contribute. */
  readonly slices: readonly Slice[];
  /** The finished upload, if the operation accepts one. */
  readonly blob: UploadedBlob | null;
}

export interface CommandContext<Tables, Input, Facts, Found = unknown>
  extends CommonContext<Input, Found>,
    Step<Tables> {
  /** When the transaction runs, in milliseconds UTC. `now` is when the command arrived, which is earlier if it had to wait. */
  readonly runsAt: number;
  /** What `prepare` found before the transaction. Check again what may have changed. */
  readonly facts: Facts;
  /** The finished upload, if the operation accepts one. */
  readonly blob: UploadedBlob | null;
  /** All slices, for what they contribute. */
  readonly slices: readonly Slice[];
  /** Tells the audit trail who is asking, if only the command itself finds that out. */
  readonly identified: (who: Identified) => void;
  /**
   * Leaves this call out of the audit trail, unless it's refused. For what pages send automatically, such as autosaves,
   * and for what admins must not know has happened.
   */
  readonly skipAudit: () => void;
}

/** Someone without a session who has proved who they are. */
export interface Identified {
  readonly personId: string;
  /** False while a second step is required. Then the audit entry is about them, but not by them. */
  readonly isSignedIn: boolean;
}

/** The value of a secret field. Null if there is none this time. */
export type Secret = string | string[] | null;

/** The refusals that an operation declares: each code, with the kind that decides its status. */
export type DeclaredRefusals = Readonly<Record<string, RefusalKind>>;

/** Which calls go first when a node is overloaded. See `run/call-queue.ts`. */
export type Priority = "high" | "normal" | "low";

export interface CommonSpec<Input extends z.ZodObject, Output extends z.ZodType, Found> {
  /** `<slice>.<verbNoun>`. The names on all transports are derived from it. */
  readonly name: string;
  /** One sentence for the API reference: what it does, in the user's words. */
  readonly summary: string;
  /** Only for methods that Lyceum's original specification names differently. Other transports use `name`. */
  readonly grpcMethod?: string;
  readonly input: Input;
  readonly output: Output;
  readonly policy: Policy<z.output<Input>, Found>;
  /** The operation's own refusals with their kinds, in addition to the common ones. */
  readonly refusals?: DeclaredRefusals;
  /** What it does for people who view the school as someone else. See `view.ts`. */
  readonly underView?: UnderView;
  /** `open`: a locked session can use private tables here. For what any colleague could see, never the person's own rows. */
  readonly whileLocked?: "open";
  /** `open`: also works in a restored school that is still closed. See `restored-copy.ts`. */
  readonly whileClosed?: "open";
  /**
   * `high`: students lose work or time if it's refused. `low`: its page works without it. Reports, exports and streams
   * are `low` by default.
   */
  readonly priority?: Priority;
  /**
   * Makes it a tool of connected AI assistants, which can call nothing else. It must publish nothing, and return nothing
   * from or about students.
   */
  readonly forAssistants?: true;
  /** Examples for the API reference. */
  readonly examples?: readonly { readonly summary: string; readonly input: z.input<Input> }[];
}

/** What a read returns in addition to its output. */
export type Returns = "blob" | "blobs" | "archive" | "text";

export interface ReadSpec<
  Tables,
  Input extends z.ZodObject,
  Output extends z.ZodType,
  Facts = undefined,
  Found = unknown,
> extends CommonSpec<Input, Output, Found> {
  readonly kind: "read";
  /** `heavy`: can take long, so it runs in a separate process that can be stopped. */
  readonly cost?: "heavy";
  /** Offers it to other assistants over MCP. */
  readonly tool?: true;
  /** For which inputs the answer must include everything that any node has confirmed. See `CallRequest.strong`. */
  strong?(input: z.output<Input>): boolean;
  /** For an answer that follows `exactTime` or `prepare`: when to look again for open pages. Null if it can't change. */
  recheckMs?(output: z.output<Output>, now: number): number | null;
  /** For an answer that a job is about to replace: the call waits up to 10 seconds for one that isn't pending. */
  isPending?(output: z.output<Output>): boolean;
  /** Output fields that follow the clock, such as `now`. For open pages, they don't count as a change. */
  readonly clockFields?: readonly string[];
  /**
   * `blob`: the output is a `FileReference`, and the transports send the file.
   * `blobs`: the output contains `FileReference`s, and transports that can send the files after it.
   * `archive`: the output is an `Archive`, and the transports create the ZIP archive while they send it.
   * `text`: the output is a `TextFile`. Over HTTP, its text is the response.
   */
  readonly returns?: Returns;
  /**
   * Finds out what isn't in the store, such as search results. Runs after the policy and before the snapshot of
   * `handle`, which can only await its queries. Without it, `facts` is undefined. Not for long reads.
   */
  prepare?(context: ReadPrepareContext<Tables, z.output<Input>, Found>): Promise<Facts>;
  handle(context: ReadContext<Tables, z.output<Input>, Facts, Found>): Promise<z.input<Output>>;
}

export interface CommandSpec<
  Tables,
  Input extends z.ZodObject,
  Output extends z.ZodType,
  Facts,
  SecretName extends string,
  Found = unknown,
> extends CommonSpec<Input, Output, Found> {
  readonly kind: "command";
  /**
   * For commands that a whole class sends together, and that search and change the same index. On PostgreSQL, those with
   * the same name here take turns, instead of conflicting. A function can leave out the calls that add no row.
   */
  readonly queue?: string | ((input: z.output<Input>) => string | null);
  /**
   * For a submission or answer. It gets high priority, and if the process was frozen when it came in, it counts from the start of
   * that pause. Not for a command that must come after something, such as the start of a quiz after its opening.
   */
  readonly hasDeadline?: true;
  /** False if strangers could fill the audit trail with refused calls that say nothing about any account. */
  readonly auditsRefusals?: false;
  /**
   * For a frequent command that changes no setting of graded work. The guards for teaching assistants then skip most of their
   * course-wide checks, and compare only the grades of the command's own activity.
   */
  readonly leavesWorkAlone?: true;
  /**
   * Without this, a teaching assistant is refused if the command changes a score or students' records. The tasks "give grades"
   * and "give extensions" may change both. The task "sort papers" may only change scores that aren't released.
   */
  readonly assistantsMay?: AssistantTask;
  /**
   * For a change of dates, points, rules or tests: the released grades that it can alter. Students are notified, the output
   * reports them, and the caller can ask to see them first. See `contributions/grade-changes.ts`.
   */
  readonly changesGrades?: GradeScopeOf<NoInfer<z.output<Input>>, NoInfer<Found>, NoInfer<Facts>>;
  /** The same for submitting and grading: students are notified, but the caller isn't asked or told. */
  readonly announcesGrades?: GradeScopeOf<NoInfer<z.output<Input>>, NoInfer<Found>>;
  /** Who reads what a student sends with it in a course. Default: that of its slice, or else `class`. */
  readonly audience?: Audience | AudienceOf<z.output<Input>, NoInfer<Found>>;
  /** `blob`: the input has an `uploadId`, and the transports accept the file before the call. */
  readonly accepts?: "blob";
  /** For things that even admins may not see: the audit trail records the command, but not who did it, or to what. */
  readonly isPrivate?: true;
  /**
   * Input that must never be tied to the caller. It's left out of the hash in their idempotency record, because anyone
   * with the master key could try all likely values.
   */
  readonly anonymousFields?: readonly (keyof z.output<Input> & string)[];
  /**
   * Does slow work before the transaction, such as hashing a password. Runs after the policy, on a snapshot, and can
   * refuse. Without it, `facts` is undefined.
   */
  prepare?(context: PrepareContext<Tables, z.output<Input>, Found>): Promise<Facts>;
  /**
   * For a frequent command that rarely has slow work. `handle` first runs without `facts`. Only if it throws `NeedsFacts`,
   * its changes are undone, `prepare` runs, and it's called again.
   */
  readonly preparesOnDemand?: true;
  /** Makes the changes in the transaction and returns the output without its secret fields. Can run twice. */
  handle(
    context: CommandContext<Tables, z.output<Input>, Facts, Found>,
  ): Promise<Omit<z.input<Output>, SecretName>>;
  /**
   * Output fields that are never stored, such as tokens. They are created from the rest of the output when the command
   * is durable, and again when a retry is answered from the idempotency record.
   */
  readonly secrets?: Readonly<
    Record<
      SecretName,
      (mint: {
        readonly output: Omit<z.output<Output>, SecretName>;
        readonly now: number;
        readonly services: Services;
      }) => Promise<Secret>
    >
  >;
}

/** An operation without its types, for the kernel and the transports. Its schemas have already checked all values. */
export interface Operation {
  readonly name: string;
  readonly summary: string;
  readonly kind: "read" | "command" | "stream";
  /** Whether it can change something: a command, or a stream with commands. */
  readonly writes: boolean;
  /** The deadline of a stream and the names of its commands. Null for other kinds. */
  readonly stream: {
    readonly deadlineMs: number;
    readonly commands: readonly string[];
    readonly stopKey: ((input: never) => string | undefined) | undefined;
  } | null;
  readonly input: z.ZodObject;
  readonly output: z.ZodType;
  readonly policy: Policy<never>;
  readonly refusals: DeclaredRefusals;
  readonly examples: readonly { readonly summary: string; readonly input: unknown }[];
  readonly underView: UnderView | null;
  readonly whileLocked: "open" | null;
  readonly whileClosed: "open" | null;
  readonly heavy: boolean;
  readonly priority: Priority;
  readonly isPrivate: boolean;
  readonly anonymousFields: readonly string[];
  readonly grpcMethod: string | null;
  /** Makes the result for MCP from the output, or from all chunks. Null if it isn't offered there. */
  readonly toolResult: ((output: never) => object) | null;
  readonly forAssistants: boolean;
  readonly strong: (input: never) => boolean;
  readonly queue: (input: never) => string | null;
  readonly hasDeadline: boolean;
  readonly auditsRefusals: boolean;
  readonly leavesWorkAlone: boolean;
  readonly assistantsMay: AssistantTask | null;
  readonly changesGrades: GradeScopeOf<never, never, never> | null;
  readonly announcesGrades: GradeScopeOf<never, never> | null;
  readonly audience: Audience | AudienceOf<never, never> | null;
  readonly clockFields: readonly string[];
  readonly recheckMs: (output: never, now: number) => number | null;
  readonly isPending: ((output: never) => boolean) | null;
  readonly accepts: "blob" | null;
  readonly returns: Returns | null;
  /** What a command does before its transaction. */
  readonly prepare: ((context: PrepareContext<never, never>) => Promise<unknown>) | null;
  readonly preparesOnDemand: boolean;
  /** What a read does before its snapshot. */
  readonly prepareRead: ((context: ReadPrepareContext<never, never>) => Promise<unknown>) | null;
  readonly handle: (context: never) => Promise<unknown> | AsyncGenerator<unknown, void>;
  readonly secrets: Readonly<Record<string, (mint: never) => Promise<Secret>>>;
}

/** An operation with its types, for the typed clients. */
export interface TypedOperation<
  Name extends string,
  Kind extends Operation["kind"],
  Input extends z.ZodObject,
  Output extends z.ZodType,
  Returned extends Returns | null = Returns | null,
> extends Operation {
  readonly returns: Returned;
  readonly name: Name;
  readonly kind: Kind;
  readonly input: Input;
  readonly output: Output;
}

/**
 * Creates a slice's `operation()`, whose handlers can only use the slice's own tables:
 * `export const operation = operationFor<CoursesTables>();`
 */
export function operationFor<Tables>() {
  function operation<
    const Name extends string,
    Input extends z.ZodObject,
    Chunks extends ChunkSchemas,
    Found = unknown,
  >(
    spec: StreamSpec<Tables, Input, Chunks, Found> & { readonly name: Name },
  ): TypedOperation<Name, "stream", Input, ChunkSchema<Chunks>>;
  function operation<
    const Name extends string,
    Input extends z.ZodObject,
    Output extends z.ZodType,
    Facts = undefined,
    Found = unknown,
    Returned extends Returns | null = null,
  >(
    spec: ReadSpec<Tables, Input, Output, Facts, Found> & {
      readonly name: Name;
      readonly returns?: Returned;
    },
  ): TypedOperation<Name, "read", Input, Output, NoInfer<Returned>>;
  function operation<
    const Name extends string,
    Input extends z.ZodObject,
    Output extends z.ZodType,
    Facts = undefined,
    SecretName extends string = never,
    Found = unknown,
  >(
    spec: CommandSpec<Tables, Input, Output, Facts, SecretName, Found> & { readonly name: Name },
  ): TypedOperation<Name, "command", Input, Output>;
  function operation(
    spec: (
      | ReadSpec<Tables, z.ZodObject, z.ZodType, unknown>
      | CommandSpec<Tables, z.ZodObject, z.ZodType, unknown, string>
      | StreamSpec<Tables, z.ZodObject, ChunkSchemas>
    ) & {
      readonly name: string;
    },
  ): Operation {
    const { name, summary, kind, input, policy } = spec;
    const commands = spec.kind === "stream" ? (spec.commands ?? []).map((command) => command.name) : [];
    const queue = (spec.kind === "command" && spec.queue) || null;
    const hasDeadline = spec.kind === "command" && spec.hasDeadline === true;
    const canWait =
      spec.kind === "stream" ||
      (spec.kind === "read" &&
        (spec.cost === "heavy" || spec.returns === "archive" || spec.returns === "text"));
    return {
      name,
      summary,
      kind,
      input,
      output: spec.kind === "stream" ? chunkSchema(spec.chunks) : spec.output,
      writes: kind === "command" || commands.length > 0,
      stream:
        spec.kind === "stream" ? { deadlineMs: spec.deadlineMs, commands, stopKey: spec.stopKey } : null,
      policy,
      refusals: spec.refusals ?? {},
      examples: spec.examples ?? [],
      grpcMethod: spec.grpcMethod ?? null,
      underView: spec.underView ?? null,
      whileLocked: spec.whileLocked ?? null,
      whileClosed: spec.whileClosed ?? null,
      toolResult:
        (spec.kind === "stream" ? spec.tool?.bind(spec) : undefined) ??
        (spec.kind === "read" && spec.tool ? (output: object) => output : null),
      forAssistants: spec.kind !== "stream" && spec.forAssistants === true,
      heavy: spec.kind === "read" && spec.cost === "heavy",
      priority: spec.priority ?? (hasDeadline ? "high" : canWait ? "low" : "normal"),
      assistantsMay: (spec.kind === "command" && spec.assistantsMay) || null,
      leavesWorkAlone: spec.kind === "command" && spec.leavesWorkAlone === true,
      changesGrades: spec.kind === "command" ? (spec.changesGrades ?? null) : null,
      announcesGrades: spec.kind === "command" ? (spec.announcesGrades ?? null) : null,
      queue: typeof queue === "function" ? queue : () => queue,
      hasDeadline,
      auditsRefusals: spec.kind === "command" && spec.auditsRefusals !== false,
      audience: spec.kind === "command" ? (spec.audience ?? null) : null,
      isPrivate: spec.kind === "command" && spec.isPrivate === true,
      anonymousFields: spec.kind === "command" ? (spec.anonymousFields ?? []) : [],
      strong: (spec.kind === "read" ? spec.strong?.bind(spec) : undefined) ?? (() => false),
      clockFields: spec.kind === "read" ? (spec.clockFields ?? []) : [],
      recheckMs: (spec.kind === "read" ? spec.recheckMs?.bind(spec) : undefined) ?? (() => null),
      isPending: spec.kind === "read" ? (spec.isPending?.bind(spec) ?? null) : null,
      accepts: spec.kind === "command" ? (spec.accepts ?? null) : null,
      returns: spec.kind === "read" ? (spec.returns ?? null) : null,
      prepare: spec.kind === "command" ? (spec.prepare?.bind(spec) ?? null) : null,
      preparesOnDemand: spec.kind === "command" && spec.preparesOnDemand === true,
      prepareRead: spec.kind === "read" ? (spec.prepare?.bind(spec) ?? null) : null,
      handle: spec.handle.bind(spec),
      secrets: spec.kind === "command" ? (spec.secrets ?? {}) : {},
    } as Operation;
  }
  return operation;
}

type AssistantTask = "give grades" | "give extensions" | "sort papers";
