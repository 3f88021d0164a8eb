/**
 * With a practice problem open, the tutor is its coach. The model that writes to the student never reads the solution:
 * a separate call compares their steps with it.
 */
import { z } from "zod";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { UnusableReply } from "../explanation/request.ts";
import { questionText, workText } from "../explanation/sources.ts";
import { rememberedTurns } from "../explanation/understand.ts";
import type { Lesson } from "./course.ts";
import { lookup } from "./lookup.ts";

const listNumbers = /^ {0,9}\d{1,2}[.)] (?=\S)/gm;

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
    const { verdict, step, reply } = await check(part, {
      chat: model.chat,
      signal: model.signal,
      work: `${questionText(question)}\n${workText(options)}`,
      photo: options.photo,
      earlier: rememberedTurns(options).map((turn) => ({ work: turn.question, reply: turn.answer })),
    });
    // The reply to work that seems right can name the result.
    const advice = verdict === "right" ? {} : { firstWrongStep: step, suggestedHint: reply };
    return { result: JSON.stringify({ verdict, ...advice }), detail: part.label };
  },
});

/** Throws `UnusableReply` if the model has worked out a part of the open problem that the student hasn't reached. */
export function requireNoGiveaway(text: string, { tools, options, question }: Lesson): void {
  const work = [...(options.history ?? []).map((turn) => turn.question), question, workText(options)].join(
    "\n",
  );
  if (tools.coach?.parts.some((part) => part.givesAway(text.replaceAll(listNumbers, ""), work)))
    throw new UnusableReply("The model's hint gave too much away.");
}
