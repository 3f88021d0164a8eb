/** Asks a model where a student's work first goes wrong, and checks its reply. It knows no database, so the trial runs it too. */

import { z } from "zod";
import { type CheckedWork, isHelp } from "#contributions/coaching.ts";
import type { ChatImage, ChatModel } from "#engines/language-models/port.ts";
import { loadPrompt } from "#engines/language-models/prompts.ts";
import { tagged } from "#engines/language-models/untrusted.ts";
import { hasOtherAddress } from "#engines/text-analysis/support.ts";
import { hasPhrase, sharedCount, shinglesOf, wordsOf } from "#engines/text-analysis/wording.ts";
import { visibleText } from "#slices/question-bank/api.ts";
import type { Part } from "../stored-values.ts";

const prompt = () => loadPrompt(new URL("./coach.md", import.meta.url));

export const Verdict = z.enum(["wrong", "incomplete", "right", "no_attempt"]).meta({ id: "CoachVerdict" });

const Reply = z.object({ verdict: Verdict, step: z.string().max(500), reply: z.string().max(900) });

export interface CoachRequest {
  readonly part: Pick<Part, "text" | "solutionText" | "answer">;
  readonly work: string;
  readonly earlier: readonly Readonly<Record<"work" | "reply", string>>[];
  /** The pictures of the problem and its solution, and then the student's photo. */
  readonly images: readonly ChatImage[];
  readonly signal: AbortSignal;
}

/** A run of this many words is a line of the solution. */
const copiedWords = 9;

/** Whether a reply repeats the final answer or a line of the solution word for word, and `known` doesn't have that. */
function givesAway(reply: string, part: CoachRequest["part"], known: string): boolean {
  const copied = shinglesOf(part.solutionText, copiedWords).difference(shinglesOf(known, copiedWords));
  const hasAnswer = (text: string) =>
    part.answer !== "" && wordsOf(part.answer).length > 0 && hasPhrase(text, part.answer);
  return (hasAnswer(reply) && !hasAnswer(known)) || sharedCount(shinglesOf(reply, copiedWords), copied) > 0;
}

/** The reply is empty if the work is right or missing, or if the model's own words can't be shown. Throws `ModelFailure`. */
export async function coach(chat: ChatModel, request: CoachRequest): Promise<CheckedWork> {
  const { part, work, earlier, images, signal } = request;
  const text = [
    tagged("task", part.text),
    tagged("reference", [part.solutionText, part.answer].join("\n").trim()),
    tagged("conversation", earlier.map((turn) => `Student: ${turn.work}\nCoach: ${turn.reply}`).join("\n\n")),
    tagged("work", work),
  ].join("\n\n");
  const { verdict, step, reply } = await chat.object({
    prompt: prompt().id,
    system: prompt().render(),
    messages: [{ role: "user", text, images }],
    schema: Reply,
    tokensMax: 600,
    signal,
  });
  if (!isHelp({ verdict, step, reply })) return { verdict, step: "", reply: "" };
  const safe = (said: string, known: string) =>
    givesAway(said, part, known) || hasOtherAddress(said, "") ? "" : visibleText(said);
  // Only the quoted `step` may repeat a result from the student's own work. Otherwise `reply` could pick the right one from a
  // list of guesses.
  const written = [part.text, work, ...earlier.map((turn) => turn.work)].join("\n");
  return { verdict, step: verdict === "wrong" ? safe(step, written) : "", reply: safe(reply, part.text) };
}
