import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { costOf } from "#engines/language-models/cost.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { schoolDay } from "#slices/identity/api.ts";
import { obstacleTo, smallCall } from "../calls/usage.ts";
import { noModelReasonField } from "../schema.ts";
import { chatModelInUse } from "../servers/servers.ts";
import { operation } from "../tables.ts";
import { modelKey, trialResults, whyUnable } from "../trials/results.ts";

/** Instructors learn what will happen before they start a job. Only the job finds out whether the server is up. */
export const getCourseModel = operation({
  name: "language-models.getCourseModel",
  summary: "Shows which chat model would write or grade for you in a course, or why there is none.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    ability: z.string().max(100).optional().meta({
      description: "What the model must have passed in its test. `language-models.getTest` lists the names.",
    }),
  }),
  output: z.object({
    name: z.string().nullable().meta({ description: "Null if the school has no chat model." }),
    host: z.string().nullable().meta({ description: "Where text is sent. Null if it stays in the school." }),
    reason: noModelReasonField.nullable().meta({ description: "Null if you can use the model." }),
  }),
  whileLocked: "open",
  policy: isCourseStaff,
  prepare: async ({ defaultModel }) => defaultModel,
  async handle({ db, input, actor, now, facts: defaultModel }) {
    const chat = await chatModelInUse(db, defaultModel);
    if (chat === null) return { name: null, host: null, reason: "not_set_up" as const };
    const charge = {
      person: changedBy(actor),
      course: input.courseId,
      day: await schoolDay(db, exactTime(now)),
      answers: 1,
      cost: costOf(chat, smallCall),
      isBatch: true,
    };
    const obstacle = await obstacleTo(db, charge, chat.isHosted);
    const reason =
      (obstacle === "own_budget" ? ("limit_reached" as const) : obstacle) ??
      whyUnable(await trialResults(db, modelKey(chat)), input.ability);
    return { name: chat.name, host: chat.isHosted ? new URL(chat.url).hostname : null, reason };
  },
});
