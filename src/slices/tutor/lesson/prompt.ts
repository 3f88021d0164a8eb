/**
 * The request of a strong model. What changes least comes first, because providers cache the beginning: the instructions, the
 * course, the student's open tasks, earlier turns. After lookups, only the last message grows, so no provider needs its thoughts back.
 */
import type { ChatImage, ChatMessage, ChatRequest, ChatTool } from "#engines/language-models/port.ts";
import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { labeled, type Model, promptNamed, requestOf, type Sections } from "../explanation/request.ts";
import { defaultSwitches, type StageSwitches } from "../pipeline/stage-names.ts";
import type { GradedWork } from "../pipeline/tools.ts";
import { taskLabel } from "./labels.ts";

export interface Prompt {
  /** Each is a message of its own, so that what comes before it stays cached. */
  readonly background: readonly string[];
  readonly history?: readonly ChatMessage[];
  /** The student's message, and what comes with it. */
  readonly sections: Sections;
  readonly images?: readonly ChatImage[];
  readonly tools?: readonly ChatTool[];
}

/** With formulas and in other languages, a token has about this many bytes. */
export const bytesPerToken = 3.5;
/** The most that a part can have, in tokens and as a share of the model's window. */
const limits = {
  course: { tokens: 60_000, share: 0.35 },
  added: { tokens: 15_000, share: 0.15 },
  history: { tokens: 10_000, share: 0.1 },
  tasks: { tokens: 6_000, share: 0.05 },
  work: { tokens: 3_400, share: 0.1 },
  reply: { tokens: 3_000, share: 0.15 },
};

export function tokensFor(part: keyof typeof limits, { chat }: Model): number {
  return Math.floor(Math.min(limits[part].tokens, limits[part].share * chat.contextTokens));
}

/** In bytes or characters. */
export const roomFor = (part: keyof typeof limits, model: Model) =>
  Math.floor(bytesPerToken * tokensFor(part, model));

export function lessonRequest(
  model: Model,
  { background, history = [], sections, images = [], tools = [] }: Prompt,
  switches: StageSwitches = defaultSwitches,
): ChatRequest {
  const [teach, graded] = [promptNamed("teach"), promptNamed("graded-rules")];
  // Some models need the speakers to take turns.
  const read = background
    .filter((text) => text !== "")
    .flatMap((text): ChatMessage[] => [
      { role: "user", text },
      { role: "assistant", text: "OK" },
    ]);
  return requestOf(model, {
    prompt: `${teach.id}+${graded.id}`,
    system: teach.render({
      gaps: promptNamed(switches.beyond_course ? "gaps-explained" : "gaps-named").render(),
      clarify: switches.clarify ? promptNamed("clarify").render() : "",
      graded: graded.render(),
    }),
    messages: [...read, ...history, { role: "user", text: labeled(sections), images }],
    tools,
    tokensMax: tokensFor("reply", model),
    thinking: "low",
  });
}

/** The open tasks as a model reads them. Short ones leave their room to the long ones. */
export function tasksText(works: readonly GradedWork[], model: Model): string {
  let room = roomFor("tasks", model);
  const texts = new Map<GradedWork, string>();
  for (const work of works.toSorted((one, other) => one.text.length - other.text.length)) {
    const text = work.isSecret
      ? "(You don't get its questions.)"
      : work.text.slice(0, Math.max(0, room) / (works.length - texts.size)).toWellFormed();
    room -= text.length;
    texts.set(work, text);
  }
  const all = works.map(
    (work, at) => `[${taskLabel(at)}] ${work.title} (mode: ${work.mode})\n${texts.get(work)}`,
  );
  return withoutInjections(all.join("\n\n"));
}
