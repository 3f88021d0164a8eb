/** Some errors are about one field, but the server doesn't say which. This shows them next to that field. */
import { CallError } from "../../client/client.ts";

/** Returns the result of `call`. If an error's code is in `fieldOf`, it becomes an error of that field. */
export async function besideField<Output>(
  fieldOf: Readonly<Record<string, string>>,
  call: Promise<Output>,
): Promise<Output> {
  try {
    return await call;
  } catch (error) {
    const field = error instanceof CallError ? fieldOf[error.code] : undefined;
    if (!(error instanceof CallError) || field === undefined) throw error;
    const { status, code, message, requestId, retryAfterMs } = error;
    throw new CallError({ status, code, message, requestId, retryAfterMs, problems: [{ field, message }] });
  }
}
