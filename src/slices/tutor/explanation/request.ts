/**
 * How every stage calls the model. The sources come first and the instruction last, so a server can reuse what it has
 * read for an earlier stage. Sections have plain labels, because small models imitate tags.
 */
import { sanitizeText, withoutHidden } from "#base/folding.ts";
import {
  type ChatImage,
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
  sources: "Course text",
  tasks: "Graded tasks",
  pictures: "The pictures show",
  open: "Open next to the chat",
  named: "The message seems to name",
  today: "Today",
  course: "Course",
  passages: "Passages",
  conversation: "Conversation",
  earlier: "Earlier question",
  work: "Student's work",
  question: "Question",
  message: "Student's message",
  lookups: "Results of tools",
  answer: "Tutor's answer",
  draft: "Draft",
  begun: "Your reply so far, to go on from",
} as const;

/** One of our labels at the start of a line. In other people's text, it could fake a section. */
const labelAtStart = new RegExp(`^([ *#]{0,9}(?:${Object.values(labels).join("|")})\\*{0,2}):`, "gim");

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

export function requestFor(model: Model, call: Call): ChatRequest {
  return requestOf(model, completionFor(call));
}

export function requestOf({ signal, onQueued }: Model, completion: Completion): ChatRequest {
  return { ...completion, signal, ...(onQueued && { onQueued }) };
}

/** What the model reads for a call. */
export function completionFor({ prompt, values, sections, images = [], ...limits }: Call): Completion {
  const [rules, task] = [promptNamed("rules"), promptNamed(prompt)];
  const text = [labeled(sections), task.render(values)].join("\n\n").trim();
  return {
    prompt: `${task.id}+${rules.id}`,
    system: rules.render(),
    messages: [{ role: "user", text, images }],
    ...limits,
  };
}

/** Someone's text, which can't fake a section or a speaker. */
export const asData = (text: string) => defused(text).replaceAll(labelAtStart, "$1 –");

/** The sections, each under its label. */
export function labeled(sections: Sections): string {
  const filled = Object.entries(labels).flatMap(([name, label]) => {
    const given = sections[name as keyof Sections] ?? "";
    const text =
      typeof given === "string"
        ? given
        : given.map((each, at) => `${at + 1}. ${each.replaceAll("\n", "\n    ")}`).join("\n");
    return text.trim() === "" ? [] : `${label}:\n${asData(text)}`;
  });
  return filled.join("\n\n");
}

/** A model's words without invisible characters, which could carry data, and control characters, which could move a terminal's cursor. */
export function visible(text: string): string {
  return sanitizeText(withoutHidden(text.toWellFormed()).replaceAll(/(?![\n\t])\p{Cc}/gu, ""));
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
