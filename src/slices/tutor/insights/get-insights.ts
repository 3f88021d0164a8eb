import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { isCourseStaff } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { type Result, scopeFields, sharedTurns, turnsMax } from "./shared-turns.ts";

/** The course's own figures. They count the same questions as the lists, so comparing them reveals no others. */
export const getInsights = operation({
  name: "tutor.getInsights",
  summary: "Counts what students asked the tutor, how much it could answer, and how they rated it.",
  kind: "read",
  input: z.strictObject(scopeFields),
  output: z.object({
    questions: z.int(),
    answered: z.int(),
    hinted: z.int(),
    unanswered: z.int(),
    offTopic: z.int(),
    helpful: z.int(),
    unhelpful: z.int(),
    medianMs: z.int().nullable().meta({ description: "How long a typical answer took." }),
    isPartial: z.boolean().meta({ description: `Whether only the latest ${turnsMax} questions count.` }),
    showsNames: z.boolean(),
  }),
  whileLocked: "open",
  policy: isCourseStaff,
  async handle({ input, found, db, now }) {
    const { turns, isPartial, showsNames } = await sharedTurns(db, input, exactTime(now), found);
    const count = (wanted: Result) => turns.filter(({ result }) => result === wanted).length;
    const durations = turns.map(({ duration_ms }) => duration_ms).sort((one, other) => one - other);
    return {
      questions: turns.length,
      answered: count("answered"),
      hinted: count("hinted"),
      unanswered: count("unanswered"),
      offTopic: count("off_topic"),
      helpful: turns.filter(({ rating }) => rating === "helpful").length,
      unhelpful: turns.filter(({ rating }) => rating === "unhelpful").length,
      medianMs: durations[Math.floor(durations.length / 2)] ?? null,
      isPartial,
      showsNames,
    };
  },
});
