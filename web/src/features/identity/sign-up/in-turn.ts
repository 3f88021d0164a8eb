import { CallError } from "../../../client/client.ts";
import { pause, spread } from "../../../client/patience.ts";

const triesMax = 8;
/**
 * The longest wait that is retried silently. A longer one is the server's defense against guessing, not against a crowd, so
 * people see the error.
 */
const waitMsMax = 15_000;

/** A lecture hall shares one IP address, and so one rate limit. This waits and retries instead of failing. */
export async function inTurn<Output>(call: () => Promise<Output>, tries = triesMax): Promise<Output> {
  try {
    return await call();
  } catch (error) {
    const waitMs = error instanceof CallError && error.status === 429 ? error.retryAfterMs : null;
    if (waitMs == null || waitMs > waitMsMax || tries === 1) throw error;
    await pause(waitMs + spread(2_000));
    return inTurn(call, tries - 1);
  }
}
