import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { ModelFailure } from "#engines/language-models/port.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { managesModels, modelToTry } from "#slices/language-models/api.ts";
import { writtenAnswer } from "./explanation/explain.ts";
import { labeled, visible } from "./explanation/request.ts";
import { withoutLabels } from "./lesson/labels.ts";
import { lessonRequest } from "./lesson/prompt.ts";
import { operation } from "./tables.ts";

/** A new school has no course to ask about, so its set-up page brings a question and a passage in the admin's language. */
export const answerSample = operation({
  name: "tutor.answerSample",
  summary: "Shows how the school's chat model would explain a sample passage to a student.",
  kind: "stream",
  deadlineMs: 10 * minuteMs,
  input: z.strictObject({
    question: z.string().trim().min(1).max(200).meta({ description: "What a student might ask." }),
    passage: z.string().trim().min(1).max(1_500).meta({ description: "A text that answers it." }),
  }),
  chunks: {
    explanation: z.string().meta({ description: "The whole explanation so far, in Markdown." }),
    failure: serverText.meta({ description: "Why a student would only get the passage." }),
  },
  policy: managesModels,
  async *handle({ input: { question, passage }, read, services, signal }) {
    const { chat, can } = await read((database) => modelToTry(database, services));
    if (chat === null || !can("explain")) {
      yield { failure: "No chat model has passed the test for explanations yet." };
      return;
    }
    try {
      const model = { chat, signal };
      const prompt = { background: [labeled({ sources: passage })], sections: { message: question } };
      const replies = can("tools")
        ? [visible(await chat.text(lessonRequest(model, prompt)))]
        : writtenAnswer(model, { prompt: "explain", sources: passage, question });
      for await (const reply of replies) yield { explanation: withoutLabels(reply) };
    } catch (error) {
      if (!(error instanceof ModelFailure)) throw error;
      yield { failure: error.message };
    }
  },
});
