/**
 * With a practice problem open, the tutor is its coach. The model that writes to the student never reads the solution:
 * a separate call compares their steps with it. The written reply isn't compared with the solution,
 * because a refusal would confirm a guess.
 */
import { z } from "zod";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { questionText, workText } from "../explanation/sources.ts";
import { rememberedTurns } from "../explanation/understand.ts";
import { hasQuote, oneLine } from "../pipeline/citations.ts";
import { lookup } from "./lookup.ts";

/** The model only chooses the part. Otherwise it could try out answers of its own. */
export const checkWork = lookup({
  name: "check_work",
  description:
    "Compares the steps or the result in the student's message with the instructor's solution of the open problem, and finds the first wrong step.",
  input: z.object({
    part: z.string().max(50).optional().meta({ description: "Its label, if the problem has parts." }),
  }),
  isOffered: ({ tools, done }) => tools.coach?.check !== undefined && !done.has("check_work"),
  async run({ part: label }, { tools: { coach }, model, options, question, done }) {
    const { parts = [], check } = coach ?? {};
    const part =
      label && parts.some((each) => each.label !== "")
        ? parts.find((each) => wordsOf(each.label).join() === wordsOf(label).join())
        : (parts.find(({ isFinished }) => !isFinished) ?? parts.at(-1));
    if (part === undefined || check === undefined)
      return { result: "This part has no solution to compare with." };
    done.add("check_work");
    const work = `${questionText(question)}\n${workText(options)}`;
    const earlier = rememberedTurns(options).map((turn) => ({ work: turn.question, reply: turn.answer }));
    const { verdict, step } = await check(part, {
      chat: model.chat,
      signal: model.signal,
      work,
      photo: options.photo,
      earlier,
    });
    // The checking call has read the solution, so the step that it names is only passed on if the student wrote exactly that.
    const isOwn = [work, ...earlier.map((turn) => turn.work)].some((text) => hasQuote({ text }, step));
    return {
      result: JSON.stringify({ verdict, ...(isOwn && { firstWrongStep: oneLine(step) }) }),
      detail: part.label,
    };
  },
});
