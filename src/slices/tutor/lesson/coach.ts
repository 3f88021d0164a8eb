/**
 * The model that writes to the student never reads a solution: a separate call compares their steps with it. The written reply
 * isn't compared with the solution, because a refusal would confirm a guess.
 */
import { z } from "zod";
import { wordsOf } from "#engines/text-analysis/wording.ts";
import { withPhotoRead, workText } from "../explanation/sources.ts";
import { restrictedWork } from "../hints/tasks.ts";
import { hasQuote, oneLine } from "../pipeline/citations.ts";
import type { Lesson } from "./lesson.ts";
import { lookup } from "./lookup.ts";
import { roomFor } from "./prompt.ts";

const earlierMax = 4;

/** The model only chooses the task. Otherwise it could try out answers of its own. */
export const checkWork = lookup({
  name: "check_work",
  description:
    "Compares the student's steps with the instructor's solution, and finds the first wrong one. Only for the open practice problem, or a graded task with the mode check_steps.",
  input: z.object({
    task: z.coerce.number().optional().meta({ description: "The number of the graded task." }),
    part: z
      .string()
      .max(50)
      .optional()
      .meta({ description: "Its label, if the practice problem has parts." }),
  }),
  isAllowed: ({ done }) => !done.has("check_work"),
  async *run({ task, part: label }, lesson) {
    const { model, tools, options, question, history, done } = lesson;
    const graded = task === undefined ? undefined : restrictedWork(options)[task - 1];
    const part = task === undefined ? partNamed(label, lesson) : undefined;
    const check =
      graded?.mode === "check_steps"
        ? tools.checkSteps?.bind(null, graded)
        : part && tools.coach?.check?.bind(null, part);
    lesson.graded ??= graded;
    if (check === undefined) return { result: "There is no solution to compare with." };
    done.add("check_work");
    const work = `${question}\n${workText(yield* withPhotoRead(lesson), roomFor("work", model))}`;
    const earlier = history.slice(-earlierMax).map((turn) => ({ work: turn.question, reply: turn.answer }));
    const checked = await check({
      chat: model.chat,
      signal: model.signal,
      work,
      photo: options.photo,
      earlier,
    });
    if (checked === null) return { result: "There is no solution to compare with." };
    // The checking call has read the solution, so the step that it names is only passed on if the student wrote exactly that.
    const isOwn = [work, ...earlier.map((turn) => turn.work)].some((text) =>
      hasQuote({ text }, checked.step),
    );
    // For graded work, the student doesn't learn whether they are finished.
    const verdict =
      graded && ["right", "incomplete"].includes(checked.verdict) ? "no wrong step so far" : checked.verdict;
    return {
      result: JSON.stringify({ verdict, ...(isOwn && { firstWrongStep: oneLine(checked.step) }) }),
      detail: part?.label ?? "",
    };
  },
});

function partNamed(label: string | undefined, { tools }: Lesson) {
  const parts = tools.coach?.parts ?? [];
  return label && parts.some((each) => each.label !== "")
    ? parts.find((each) => wordsOf(each.label).join() === wordsOf(label).join())
    : (parts.find(({ isFinished }) => !isFinished) ?? parts.at(-1));
}
