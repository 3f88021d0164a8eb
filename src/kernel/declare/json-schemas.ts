/** Schemas for the kernel's own JSON. */
import { z } from "zod";
import type { JsonValue } from "#base/json.ts";
import { GradeChanges } from "../contributions/grade-changes.ts";
import { type Failure, failureTable } from "./errors.ts";

/** For a value whose form another schema decides, such as a job's input. */
export const anyJson = z.custom<JsonValue>();
export const anyJsonObject = z.record(z.string(), anyJson);

const Problem = z.object({ field: z.string(), message: z.string() });

/**
 * A `Failure` that is stored or sent to another node. The schema is here because the web app imports `errors.ts`, and
 * shouldn't have to load zod for it.
 */
export const FailureShape = z.object({
  kind: z.enum(Object.keys(failureTable) as [Failure["kind"], ...Failure["kind"][]]),
  code: z.string(),
  message: z.string(),
  problems: z.array(Problem).readonly(),
  retryAfterMs: z.number().nullable(),
  gradeChanges: GradeChanges.exactOptional(),
});
