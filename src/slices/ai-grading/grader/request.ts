/** How the grader calls a chat model. The system message only has our own text. */
import { type ChatRequest, ModelFailure } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { tagged } from "#engines/language-models/untrusted.ts";
import type { GradingTask } from "./task.ts";

/** The task comes first and the work last, so a server can reuse what it has read. `parts` are made with `tagged`. */
export function requestFor(
  name: "grade" | "deduct" | "mistakes",
  task: GradingTask,
  parts: readonly string[],
): Pick<ChatRequest, "prompt" | "system" | "messages"> {
  const prompt = loadPrompt(new URL(`prompts/${name}.md`, import.meta.url));
  const all = [
    tagged("task", task.question),
    tagged("reference", task.reference),
    tagged("notes", task.notes),
    ...parts,
  ];
  return {
    prompt: prompt.id,
    system: prompt.render(),
    messages: [{ role: "user", text: all.filter((part) => part !== "").join("\n") }],
  };
}

/** Why a call failed, if the reason is this one answer. Other failures are thrown, because the next call would fail too. */
export function concernOf(error: unknown): "too_long" | "unusable_reply" {
  if (!(error instanceof ModelFailure)) throw error;
  if (error.kind === "malformed" || error.kind === "endless") return "unusable_reply";
  if (error.kind === "too_long") return "too_long";
  if (error.kind !== "rejected") throw error;
  if (/context|too (?:long|large|many tokens)|number of tokens/i.test(error.detail)) return "too_long";
  // An essay about a war can set off a provider's filter. That must not stop the rest of the class.
  if (/filter|moderation|flagged|content.(?:management|policy)|safety/i.test(error.detail))
    return "unusable_reply";
  throw error;
}

/** A model's own words as one short line. A student could have talked it into adding a link. */
export function plainLine(text: string, charactersMax: number): string {
  const line = text
    .replaceAll(/(?:https?:\/\/|www\.)\S+/gi, "")
    .replaceAll("](", "] (")
    .replaceAll(/[\s\0]+/g, " ")
    .trim();
  return (line.length > charactersMax ? `${line.slice(0, charactersMax - 1)}…` : line).toWellFormed();
}

/** A model's reason for a level or a deduction. */
export const plainReason = (text: string) => plainLine(text, 500);
