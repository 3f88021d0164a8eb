/** How every stage calls the model. The system message only ever has our own text. */
import { type ChatImage, type ChatModel, type ChatRequest, ModelFailure } from "#engines/chat/port.ts";
import { loadPrompt } from "#engines/chat/prompts.ts";
import type { Pieces } from "../pipeline/pieces.ts";
import type { StageSwitches } from "../pipeline/stage-names.ts";
import type { AnswerOptions, Tools } from "../pipeline/tools.ts";

export interface Model {
  readonly chat: ChatModel;
  readonly signal: AbortSignal;
}

/** What the stages of one answer share. */
export interface Answering {
  readonly model: Model;
  readonly tools: Tools;
  readonly options: AnswerOptions;
  readonly switches: StageSwitches;
}

interface Call {
  /** The name of a file in `prompts/`. */
  readonly prompt: string;
  /** Made with `tagged` or `numbered`. */
  readonly parts: readonly string[];
  readonly tokensMax: number;
  readonly image?: ChatImage | undefined;
}

const promptNamed = (name: string) => loadPrompt(new URL(`../prompts/${name}.md`, import.meta.url));

/** All requests begin with the same rules, so a server can reuse what it has read. */
export function requestFor({ signal }: Model, { prompt, parts, tokensMax, image }: Call): ChatRequest {
  const [rules, task] = [promptNamed("rules"), promptNamed(prompt)];
  const text = parts.filter((part) => part !== "").join("\n");
  return {
    prompt: `${task.id}+${rules.id}`,
    system: `${rules.render()}\n${task.render()}`,
    messages: [{ role: "user", text, images: image === undefined ? [] : [image] }],
    tokensMax,
    signal,
  };
}

/** The model replied, but the reply can't be shown. The message says why, and is safe to show. */
export class UnusableReply extends ModelFailure {
  constructor(reason: string) {
    super("malformed");
    this.message = reason;
  }
}

/** Goes on without a stage however it fails. For stages that no further call depends on. */
export async function* unlessFailed<Result>(stage: Pieces<Result>): Pieces<Result | null> {
  try {
    return yield* stage;
  } catch (error) {
    if (error instanceof ModelFailure) return null;
    throw error;
  }
}

/** Goes on without a stage whose reply is nonsense. Other failures are thrown, because the next call would fail too. */
export async function* orElse<Result, Fallback>(
  fallback: Fallback,
  stage: Pieces<Result>,
): Pieces<Result | Fallback> {
  try {
    return yield* stage;
  } catch (error) {
    if (error instanceof ModelFailure && error.kind === "malformed") return fallback;
    throw error;
  }
}
