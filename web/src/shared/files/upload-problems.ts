/** What went wrong with an upload, and whether to try again. */
import { DetailedError, type HttpRequest, type HttpResponse } from "tus-js-client";
import { CallError } from "../../client/client.ts";
import { findNode, originInUse } from "../../client/nodes.ts";
import "../messages.ts";

/** How often to retry if the server responds with an error. Then the connection isn't the problem. */
const failuresMax = 4;

/**
 * Refuses an answer that isn't from the school's servers, or from one that doesn't know yet where to continue. The
 * library would think that the upload is gone, and start again.
 */
export async function demandAnswer(request: HttpRequest, response: HttpResponse): Promise<void> {
  if (request.getMethod() === "HEAD" && response.getStatus() >= 500) throw problemIn(response);
}

/** Whether the same node may still accept the file, because it's busy or briefly down. */
export function mayRetry(
  error: DetailedError | Error,
  { attempt, node }: { readonly attempt: number; readonly node: string },
): boolean {
  const problem = problemOf(error);
  if (problem.status === 0) {
    void findNode();
    return originInUse() === node;
  }
  const isOften = attempt >= failuresMax;
  return problem.isPassing || (!isOften && (problem.status >= 500 || [409, 423].includes(problem.status)));
}

/** The error, in the same form as for other calls. */
export function problemOf(error: Error | DetailedError): CallError {
  if (!(error instanceof DetailedError)) return problemIn(null);
  return error.causingError instanceof CallError ? error.causingError : problemIn(error.originalResponse);
}

function problemIn(response: HttpResponse | null): CallError {
  const status = response?.getStatus() ?? 0;
  let said: { code?: unknown; detail?: unknown; requestId?: unknown } = {};
  try {
    said = JSON.parse(response?.getBody() ?? "{}") as typeof said;
  } catch {
    // A proxy may have answered in its own words, but the status is enough.
  }
  return new CallError({
    status,
    code: typeof said.code === "string" ? said.code : status === 0 ? "offline" : "unknown",
    message: typeof said.detail === "string" ? said.detail : "",
    requestId: typeof said.requestId === "string" ? said.requestId : null,
  });
}
