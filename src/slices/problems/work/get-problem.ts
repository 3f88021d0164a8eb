import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField } from "#slices/courses/api.ts";
import { resultField } from "#slices/question-bank/api.ts";
import { worksInCourse } from "../policy.ts";
import { ProblemImage, ProblemState, problemIdField } from "../schema.ts";
import { pictureIdsIn, picturesOf } from "../sheets/files.ts";
import { type Part, type PartWork, PictureText } from "../stored-values.ts";
import { operation } from "../tables.ts";
import { dueAtOf, latestAttempt, shownWork, stateOf, stepCountOf, workOn } from "./attempts.ts";
import { requireOpenProblem } from "./open-problems.ts";

/** Names one problem. */
export const problemFields = { courseId: courseIdField, problemId: problemIdField };

const ShownPart = z
  .object({
    partId: z.int(),
    label: z.string(),
    statement: z.string().meta({ description: "Markdown, like the hint and the steps." }),
    hasKey: z.boolean().meta({ description: "Whether an answer is checked." }),
    isKeyInWords: z.boolean(),
    isKeyQuantity: z.boolean().meta({ description: "Whether the answer is a number with a unit." }),
    variables: z
      .array(z.string())
      .meta({ description: "The names that a mathematical answer is read with." }),
    offersHint: z.boolean(),
    hint: z.string().meta({ description: "Empty until you take it." }),
    answers: z.array(z.string()).meta({ description: "Yours, oldest first." }),
    hasTried: z.boolean(),
    isStuck: z.boolean(),
    steps: z.array(z.string()).meta({ description: "Those that you have revealed." }),
    stepsLeft: z.int().meta({ description: "The final answer counts as the last." }),
    finalAnswer: z.string().meta({ description: "Empty until it's revealed." }),
    credit: z
      .number()
      .nullable()
      .meta({ description: "From 0 to 1. Null until you have finished the part." }),
    isSelfRated: z.boolean(),
  })
  .meta({ id: "ProblemPart" });

/** A part as the student may see it now. This is the only place that reveals anything from a solution. */
function shownPart(part: Part, work: PartWork): z.output<typeof ShownPart> {
  const stepsLeft = Math.max(0, stepCountOf(part) - work.stepsShown);
  const field = resultField({ key: part.answer, text: part.text });
  // After a unit, an exclamation mark is only meant for the checker.
  const finalAnswer = field.isKeyQuantity ? part.answer.replace(/!$/, "") : part.answer;
  return {
    partId: part.partId,
    label: part.label,
    statement: part.statement,
    hasKey: part.answer !== "",
    ...field,
    offersHint: part.hint !== "",
    hint: work.hasHint ? part.hint : "",
    answers: work.answers,
    hasTried: work.hasTried,
    isStuck: work.isStuck,
    steps: part.steps.slice(0, work.stepsShown),
    stepsLeft,
    finalAnswer: stepsLeft === 0 ? finalAnswer : "",
    credit: work.credit,
    isSelfRated: work.isSelfRated,
  };
}

export const getProblem = operation({
  name: "problems.getProblem",
  summary: "Gets a problem, with your work on it and as much of its solution as you have revealed.",
  kind: "read",
  returns: "blobs",
  underView: "closed",
  input: z.strictObject(problemFields),
  output: z
    .object({
      sheetTitle: z.string(),
      label: z.string(),
      statement: z.string().meta({ description: "Markdown. Parts of a PDF are images." }),
      parts: z.array(ShownPart),
      state: ProblemState,
      dueAt: z
        .int()
        .nullable()
        .meta({ description: "When a missed problem comes back, in milliseconds UTC." }),
      nextProblemId: z.string().nullable().meta({ description: "On the same sheet." }),
      images: z.array(ProblemImage),
      texts: z.array(PictureText).meta({ description: "For those of the images that have one." }),
    })
    .meta({ id: "Problem" }),
  policy: worksInCourse,
  async handle({ input, db, actor, now, slices }) {
    const { row, sheet, onSheet } = await requireOpenProblem({ database: db, actor, now, slices }, input);
    const latest = await latestAttempt(db, {
      course_id: row.course_id,
      person_id: personOf(actor).personId,
      problem_id: row.id,
    });
    const work = shownWork(latest, now);
    const parts = row.parts.map((part) => shownPart(part, workOn(work, part.partId)));
    const next = onSheet[onSheet.findIndex(({ id }) => id === row.id) + 1];
    const imageIds = pictureIdsIn([row.statement, parts.map(({ statement, steps }) => [statement, steps])]);
    return {
      sheetTitle: sheet.title,
      label: row.label,
      statement: row.statement,
      parts,
      state: stateOf(latest, row.part_count, now),
      dueAt: latest === undefined ? null : dueAtOf(latest),
      nextProblemId: next?.id ?? null,
      images: await picturesOf(db, sheet, imageIds),
      texts: imageIds.flatMap((id) => row.picture_texts?.find(({ imageId }) => imageId === id) ?? []),
    };
  },
});
