/** Shows an error next to the field that caused it. */
import { CallError } from "../client/client.ts";

export function refusedField(
  { status, code, requestId }: CallError,
  field: string,
  message: string,
): CallError {
  return new CallError({ status, code, message, requestId, problems: [{ field, message }] });
}
