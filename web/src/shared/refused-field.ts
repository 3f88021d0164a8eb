/** Shows a refusal next to a field, in the page's own words. For the server's words, give the form `refusals`. */
import { CallError } from "../client/client.ts";
import type { FieldProps } from "../ui/forms/form-for.ts";

export function refusedField(
  { status, code, requestId }: CallError,
  { name: field }: FieldProps,
  message: string,
): CallError {
  return new CallError({ status, code, message, requestId, problems: [{ field, message }] });
}
