/**
 * How every stage calls the model. The sources come first and the instruction last, so a server can reuse what it has
 * read for an earlier stage. Sections have plain labels, because small models imitate tags.
 */
import {
  type ChatImage,
  type ChatMessage,
  type ChatModel,
  type ChatRequest,
  type Completion,
  ModelFailure,
  type Thinking,
} from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { defused } from "#engines/language-models/untrusted.ts";
import type { Chunks } from "../pipeline/chunks.ts";

export interface Model {
  readonly chat: ChatModel;
  readonly signal: AbortSignal;
  readonly onQueued?: (place: number) => void;
}

/** In the order in which they appear in a prompt. */
const labels = {
  outline: "Outline of the course",
  wholeText: "Course text, all materials",
  sources: "Course text",
  pictures: "The pictures show",
  open: "Open next to the chat",
  course: "Course",
  passages: "Passages",
  task: "Task",
  conversation: "Conversation",
  earlier: "Earlier question",
  work: "Student's work",
  question: "Question",
  message: "Student's message",
  lookups: "Your lookups so far",
  claims: "Claims",
  hint: "Hint",
  refusal: "Why your first reply was refused",
} as const;

/** One of our labels at the start of a line. In other people's text, it could fake a section. */
export const labelAtStart = new RegExp(`^([ *#]{0,9}(?:${Object.values(labels).join("|")})\\*{0,2}):`, "gim");

/** Other people's text. A list is numbered from 1, and an empty section is left out. */
export type Sections = { readonly [Name in keyof typeof labels]?: string | readonly string[] | undefined };

export interface Call {
  /** The name of a file in `prompts/`. */
  readonly prompt: string;
  readonly values?: Readonly<Record<string, string>>;
  readonly sections: Sections;
  readonly tokensMax: number;
  readonly thinking: Thinking;
  readonly images?: readonly ChatImage[] | undefined;
}

/** The text and id of a file in `prompts/`. */
export const promptNamed = (name: string) => loadPrompt(new URL(`../prompts/${name}.md`, import.meta.url));

export function requestFor({ signal, onQueued }: Model, call: Call): ChatRequest {
  return { ...completionFor(call), signal, ...(onQueued && { onQueued }) };
}

/** What the model reads for a call. */
export function completionFor(call: Call): Completion {
  const [rules, task] = [promptNamed("rules"), promptNamed(call.prompt)];
  const { outline, wholeText, ...others } = call.sections;
  const { images = [], tokensMax, thinking } = call;
  const text = [...labeled(others), task.render(call.values)].join("\n\n");
  // Providers cache all messages but the last, and some models need the speakers to take turns.
  const shared = labeled({ outline, wholeText }).join("\n\n");
  const cached: ChatMessage[] =
    shared === ""
      ? []
      : [
          { role: "user", text: shared },
          { role: "assistant", text: "OK" },
        ];
  return {
    prompt: `${task.id}+${rules.id}`,
    system: rules.render(),
    messages: [...cached, { role: "user", text, images }],
    tokensMax,
    thinking,
  };
}

function labeled(sections: Sections): string[] {
  return Object.entries(labels).flatMap(([name, label]) => {
    const given = sections[name as keyof Sections] ?? "";
    const text =
      typeof given === "string"
        ? given
        : given.map((each, at) => `${at + 1}. ${each.replaceAll("\n", "\n    ")}`).join("\n");
    return text.trim() === "" ? [] : `${label}:\n${defused(text).replaceAll(labelAtStart, "$1 –")}`;
  });
}

/** Our own part of a prompt, which a reply must not repeat. */
export function instructionsOf({ system, messages }: ChatRequest): string {
  return `${system}\n${messages.at(-1)?.text.split("\n\n").at(-1)}`;
}

/** The reply to a call, or its start if it goes on too long. It isn't checked, so never show it. */
export function rawReply(model: Model, call: Call): Promise<string> {
  return model.chat.text({ ...requestFor(model, call), mayBeCut: true });
}

/** The model replied, but the reply can't be used. The message says why, and is safe to show. */
export class UnusableReply extends ModelFailure {
  constructor(reason: string) {
    super("malformed");
    this.message = reason;
  }
}

/** Goes on without a stage whose reply is nonsense. Other failures are thrown, because the next call would fail too. */
export async function* orElse<Result, Fallback>(
  fallback: Fallback,
  stage: Chunks<Result>,
): Chunks<Result | Fallback> {
  try {
    return yield* stage;
  } catch (error) {
    if (error instanceof ModelFailure && ["malformed", "cut_off"].includes(error.kind)) return fallback;
    throw error;
  }
}
