/** Regrade requests in the API, for every kind of work. */
import { z } from "zod";
import { idField, PersonName, versionField } from "#slices/courses/api.ts";

/** How long students can ask after they get a grade, unless the instructor changes it. */
export const regradeRequestDaysUsual = 14;
export const regradeRequestDaysMax = 365;
const reasonLengthMax = 2_000;

export const RegradeRequestOutcome = z.enum(["changed", "unchanged"]).meta({ id: "RegradeRequestOutcome" });

/** A regrade request with its answer, whatever kind of work it's about. */
export const RegradeThread = z
  .object({
    regradeRequestId: z.string(),
    state: z.enum(["open", "answered"]).meta({ id: "RegradeRequestState" }),
    points: z.number().meta({ description: "The points when the regrade was requested." }),
    reason: z.string(),
    openedAt: z.int().meta({ description: "Milliseconds UTC." }),
    outcome: RegradeRequestOutcome.nullable(),
    answer: z.string(),
    answeredBy: PersonName.nullable(),
    answeredAt: z.int().nullable(),
    isReopened: z.boolean().meta({ description: "Whether the student can request a regrade again." }),
    version: z.int(),
  })
  .meta({ id: "RegradeThread" });
export type RegradeThread = z.output<typeof RegradeThread>;

export const reasonField = z
  .string()
  .trim()
  .max(reasonLengthMax)
  .meta({ description: "The reason, for the history." });

/** For the operations that give a grade. */
export const acceptsField = z
  .strictObject({
    regradeRequestId: idField("the regrade request"),
    answer: reasonField.default("").meta({ description: "For the student." }),
  })
  .meta({ id: "AcceptedRegradeRequest", description: "An open regrade request that the new grade accepts." })
  .optional();

/** For the operations that answer or reopen a request. */
export const seenRequestFields = {
  regradeRequestId: idField("the regrade request"),
  version: versionField("the regrade request"),
} as const;
