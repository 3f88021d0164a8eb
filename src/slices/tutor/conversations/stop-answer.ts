import { z } from "zod";
import { courseIdField } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { asksTutor } from "./policy.ts";
import { stopKeyField } from "./schema.ts";

/** What was written so far is kept. It's a stream like the answer, so it also works while the cluster has no leader. */
export const stopAnswer = operation({
  name: "tutor.stopAnswer",
  summary: "Stops an answer that the tutor is writing for you.",
  kind: "stream",
  deadlineMs: 10_000,
  input: z.strictObject({
    courseId: courseIdField,
    stopKey: stopKeyField.meta({ description: "The key that you sent with the question." }),
  }),
  chunks: {
    accepted: z.boolean().meta({ description: "Always true, also if the answer had already ended." }),
  },
  policy: asksTutor,
  async *handle({ input, stopStream }) {
    stopStream(input.stopKey);
    yield { accepted: true };
  },
});
