/** One call reads a reply about graded work before it's shown. It gets no more than the writer did, because it can rewrite. */
import { ModelFailure } from "#engines/language-models/port.ts";
import { labeled, promptNamed, requestOf, UnusableReply, visible } from "../explanation/request.ts";
import { restrictedWork } from "../hints/tasks.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import { traced } from "../pipeline/trace.ts";
import type { Lesson } from "./lesson.ts";
import { tasksText, tokensFor } from "./prompt.ts";

/** A task can be spread over several messages, and so can its solution. */
const turnsMax = 4;

/** The reply to show: the draft, or a rewritten one. Throws `UnusableReply` if the review gave neither. */
export function reviewed(lesson: Lesson, draft: string, checks: readonly string[]): Chunks<string> {
  const { model, tools, options, history, asked, desk } = lesson;
  const [prompt, graded] = [promptNamed("review"), promptNamed("graded-rules")];
  const { work, message, open, named } = asked;
  const sections = {
    sources: desk.textOf(`${open} ${named}`.match(/(?<=\[)[MS]\d*:\d+/g) ?? []),
    tasks: tasksText(restrictedWork(options), model),
    conversation: history
      .slice(-turnsMax)
      .map((turn) => `Student: ${turn.question}\nTutor: ${turn.answer}`)
      .join("\n"),
    work,
    message,
    lookups: checks,
    draft,
  };
  async function review(): Promise<string> {
    await tools.requireConsent?.();
    const request = requestOf(model, {
      prompt: `${prompt.id}+${graded.id}`,
      system: prompt.render({ graded: graded.render() }),
      messages: [{ role: "user", text: labeled(sections), images: options.photo ? [options.photo] : [] }],
      tokensMax: tokensFor("reply", model),
      thinking: "low",
    });
    const said = await model.chat.text(request).catch((error: unknown) => {
      if (error instanceof ModelFailure) return "";
      throw error;
    });
    if (/^\W{0,9}PASS\W{0,9}$/.test(said)) return draft;
    const rewritten = visible(/^\W{0,9}REWRITE[*: ]{0,9}\n(.+)/s.exec(said)?.[1] ?? "").trim();
    if (rewritten === "") throw new UnusableReply("The answer couldn't be checked for graded work.");
    return rewritten;
  }
  return traced(tools, "review", review, (text) => (text === draft ? "unchanged" : "rewritten"));
}
