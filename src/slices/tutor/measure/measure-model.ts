import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { both, type Policy, personOf } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { type InCourse, idField, isCourseStaff } from "#slices/courses/api.ts";
import { managesModels, modelCommands, modelsFor } from "#slices/language-models/api.ts";
import { answer } from "../answer.ts";
import { optionsFor } from "../conversations/answer-options.ts";
import { bindTools } from "../conversations/bind-tools.ts";
import { AskInput } from "../conversations/schema.ts";
import { rulesRefusals } from "../rules/tutor-rules.ts";
import { operation } from "../tables.ts";
import { timedAnswer } from "./timed-answer.ts";

const questionsMax = 10;

const managesModelsAndTeaches: Policy<{ readonly courseId: string }, InCourse> = {
  claim: `${isCourseStaff.claim}, and ${managesModels.claim}`,
  async decide(question) {
    const decision = await isCourseStaff.decide(question);
    return decision.allowed ? both(decision, await managesModels.decide(question)) : decision;
  },
};

/** The short form of `npm run eval -- --measure`. The answers count toward the budgets, and aren't stored. */
export const measureModel = operation({
  name: "tutor.measureModel",
  summary:
    "Asks the tutor a few questions about a course, and shows what the chat model wrote, how soon, and at what cost.",
  kind: "stream",
  deadlineMs: 30 * minuteMs,
  input: z.strictObject({
    courseId: idField("the course"),
    questions: z
      .array(AskInput.shape.question)
      .min(1)
      .max(questionsMax, `Enter up to ${questionsMax} questions.`)
      .meta({ description: "What students might ask." }),
  }),
  chunks: {
    result: z
      .object({
        question: z.string(),
        explanation: z.string().meta({ description: "In Markdown. Empty if a student would get none." }),
        failure: serverText.nullable().meta({ description: "Why there is none, if the model tried." }),
        firstWordMs: z.int().nullable().meta({ description: "Until the first word of the explanation." }),
        cost: z.number().meta({ description: "Of all calls, in the school's currency." }),
      })
      .meta({ description: "One for each question, in order." }),
  },
  commands: modelCommands,
  policy: managesModelsAndTeaches,
  refusals: { ...rulesRefusals, no_chat_model: "failed_precondition" },
  async *handle(context) {
    const { courseId, questions } = context.input;
    const { personId } = personOf(context.actor);
    for (const question of questions) {
      const asking = { ...context, input: AskInput.parse({ courseId, question }) };
      const { options } = await optionsFor(asking);
      // As a batch, it waits behind students, and the admin needn't be asked about their own test questions.
      const use = { courseId, personId, purpose: "tutor", ability: "explain" };
      const models = await modelsFor({ ...context, isBatch: true }, use);
      if (models.chat === null)
        throw new Refusal(
          "no_chat_model",
          "The chat model can't explain now. Check its test, the limits and your own privacy settings.",
        );
      const { tools } = bindTools(asking, models);
      const { explanation, failure, firstWordMs } = await timedAnswer(
        answer(question, tools, options),
        context.clock,
      );
      yield { result: { question, explanation, failure, firstWordMs, cost: models.spent() } };
    }
  },
});
