/** A chat model, wherever it runs. Features use `ChatModel`. Adapters only implement `Complete`. */
import type { z } from "zod";
import type { JsonObject } from "#base/json.ts";

export interface ChatModel {
  readonly name: string;
  /** Whether it gets people's photos. If false, they are left out of requests. A hosted model never does. */
  readonly seesImages: boolean;
  /** Whether it gets images that are marked `isSlide`. A hosted model can. */
  readonly seesSlides: boolean;
  /** How many tokens a request and its answer can have together. A longer request can fail with `too_long`. */
  readonly contextTokens: number;
  /** The answer in chunks. The last one is `end`, which says whether the answer is whole. Throws `ModelFailure`, or the reason of `signal`. */
  stream(request: ChatRequest): AsyncGenerator<ChatChunk, void>;
  /** The whole text of the answer. Throws like `stream`, and `cut_off` if it reached `tokensMax` (see `mayBeCut`). */
  text(request: ChatRequest): Promise<string>;
  /** An answer that fits `schema`. If it doesn't, the model gets one chance to repair it. Throws like `stream`. */
  object<Value>(
    request: ChatRequest & {
      readonly schema: z.ZodType<Value>;
      readonly onRepair?: (error: z.ZodError) => void;
    },
  ): Promise<Value>;
}

export interface ChatRequest extends Omit<Completion, "jsonSchema" | "caller"> {
  readonly signal: AbortSignal;
  /** Gets the `place` of each `queued` chunk. */
  readonly onQueued?: (place: number) => void;
  /** For `text`, if the start of an answer is enough, such as a "yes" that goes on. Never for what people read. */
  readonly mayBeCut?: boolean;
}

/** One call to a model, as plain JSON, so that it can go to another process or machine. */
export interface Completion {
  /** The `id` of the prompt, for the record of what was sent. */
  readonly prompt?: string;
  /** Providers cache this, and all messages but the last. Put what changes with each call in the last one. */
  readonly system: string;
  readonly messages: readonly ChatMessage[];
  /** The longest answer. Thoughts get their own room. */
  readonly tokensMax: number;
  /** How much a reasoning model should think first. Default: `low`. */
  readonly thinking?: Thinking;
  /** Default: 0. */
  readonly temperature?: number;
  readonly tools?: readonly ChatTool[];
  readonly jsonSchema?: JsonObject;
  /** Who is calling, for the model's queue. Without it, the call gets no `queued` chunks. */
  readonly caller?: Caller;
}

/** `none` is for choices and rewording, `low` for explaining, and `high` for work that no one waits for. */
export type Thinking = (typeof thinkingLevels)[number];
export const thinkingLevels = ["none", "low", "high"] as const;

/** What the model's queue needs to know about a call. */
export interface Caller {
  /** A person, or the course of a job. Callers take turns. */
  readonly id: string;
  /** Jobs wait until no person is waiting. */
  readonly isBatch: boolean;
  /** How many calls the model's server can work on at the same time. */
  readonly parallelMax: number;
}

export type ChatMessage =
  | { readonly role: "user"; readonly text: string; readonly images?: readonly ChatImage[] }
  | { readonly role: "assistant"; readonly text: string; readonly toolCalls?: readonly ToolCall[] }
  | { readonly role: "tool"; readonly text: string; readonly callId: string };

export interface ChatImage {
  readonly mediaType: string;
  readonly base64: string;
  /** A picture from the course's materials, and not someone's photo. */
  readonly isSlide?: boolean;
}

export interface ChatTool {
  readonly name: string;
  readonly description: string;
  /** A JSON Schema: see `jsonSchemaOf`. */
  readonly input: JsonObject;
}

export interface ToolCall {
  readonly id: string;
  readonly name: string;
  /** JSON, as the model wrote it. Check it before you use it. */
  readonly input: string;
}

export interface Usage {
  /** All input tokens, including those that were read from the provider's cache or written to it. */
  readonly inputTokens: number;
  /** All output tokens, including those for the model's thoughts. */
  readonly outputTokens: number;
  readonly cacheReadTokens?: number;
  readonly cacheWriteTokens?: number;
}

export type ChatChunk =
  /** The call's place in the model's queue has changed: 1 is next, and 0 ends the wait. Not sent if there is no wait. */
  | { readonly type: "queued"; readonly place: number }
  | { readonly type: "text"; readonly text: string }
  /** A reasoning model's notes. Never show them: they can contain the prompt or a solution. */
  | { readonly type: "thought"; readonly text: string }
  | { readonly type: "toolCall"; readonly call: ToolCall }
  /** `isTruncated`: the answer reached `tokensMax`. `usage` is null if the server doesn't count. */
  | { readonly type: "end"; readonly isTruncated: boolean; readonly usage: Usage | null };

/** What an adapter does: one call, streamed. It stops when `signal` is aborted. */
export type Complete = (completion: Completion, signal: AbortSignal) => AsyncGenerator<ChatChunk, void>;

/** The window that a model has at least, if Lyceum runs it itself. */
export const contextTokensDefault = 4_096;

const thoughtTokens = {
  // Some models can't stop thinking.
  none: { usual: 0, max: 2_000 },
  low: { usual: 500, max: 8_000 },
  high: { usual: 4_000, max: 24_000 },
};

/** What a reasoning model uses for its thoughts, in addition to `tokensMax`. */
export function thoughtTokensOf({ thinking = "low" }: Completion): { usual: number; max: number } {
  return thoughtTokens[thinking];
}

const failureMessages = {
  down: "The server can't be reached.",
  slow: "The server took too long.",
  rate_limited: "The server has too many requests.",
  unauthorized: "The server didn't accept the key.",
  no_credit: "The account with the provider has no credit left.",
  no_model: "The server doesn't have this model. It may have been retired.",
  rejected: "The server couldn't handle the request.",
  cut_off: "The answer was cut off.",
  too_long: "The request is too long for the model.",
  endless: "The model didn't stop writing.",
  malformed: "The answer couldn't be read.",
  not_allowed: "The school's limits or settings don't allow this request.",
  busy: "Too many people are waiting for the model.",
  own_budget: "You've used up your AI budget for this month. It renews on the first of next month.",
} as const;

export type FailureKind = keyof typeof failureMessages;
export const failureKinds = Object.keys(failureMessages) as [FailureKind, ...FailureKind[]];

/** A model or a web search gave no usable answer. The message is safe to show to anyone. */
export class ModelFailure extends Error {
  override readonly name = "ModelFailure";
  readonly kind: FailureKind;
  /** What the server said. Only for admins, and only about their own tests: it can repeat the request. */
  readonly detail: string;

  constructor(kind: FailureKind, detail = "") {
    super(failureMessages[kind]);
    this.kind = kind;
    this.detail = detail.slice(0, 300);
  }
}
