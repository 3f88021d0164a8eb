/** Shows errors next to the field that people filled in, also if the server names a part of what was sent. */
import { CallError } from "../../client/client.ts";

/** For example, an error of `cells.0.points` belongs to the field `points`. `refusals` has fields for whole refusals, by code. */
export function besideFields(
  error: unknown,
  names: readonly string[],
  refusals: Readonly<Record<string, string>> = {},
): unknown {
  if (!(error instanceof CallError)) return error;
  const refused = refusals[error.code];
  const found = refused === undefined ? error.problems : [{ field: refused, message: error.message }];
  if (found.length === 0) return error;
  const problems = found.map(({ field, message }) => ({
    field: names.includes(field)
      ? field
      : (field.split(".").findLast((part) => names.includes(part)) ?? field),
    message,
  }));
  const { status, code, message, requestId, retryAfterMs } = error;
  return new CallError({ status, code, message, requestId, retryAfterMs, problems });
}
