/** Shows errors next to the field that people filled in, also if the server names a part of what was sent. */
import { CallError } from "../../client.ts";

/** For example, an error of `cells.0.points` belongs to the field `points`. */
export function besideFields(error: unknown, names: readonly string[]): unknown {
  if (!(error instanceof CallError) || error.problems.length === 0) return error;
  const problems = error.problems.map(({ field, message }) => ({
    field: names.includes(field)
      ? field
      : (field.split(".").findLast((part) => names.includes(part)) ?? field),
    message,
  }));
  const { status, code, message, requestId, retryAfterMs } = error;
  return new CallError({ status, code, message, requestId, retryAfterMs, problems });
}
