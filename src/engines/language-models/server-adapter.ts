/** The adapter for providers and model servers. It tries again as they ask, and learns from their refusals what they take. */
import { setTimeout as sleep } from "node:timers/promises";
import { looksHosted } from "./addresses.ts";
import { type Dialect, nextDialect } from "./dialect.ts";
import { boundedFetch } from "./http.ts";
import { type ChatChunk, type Complete, ModelFailure } from "./port.ts";
import { type ChatServer, providerAt } from "./providers.ts";
import { sdkCall } from "./sdk-call.ts";
import { refusalOf } from "./sdk-errors.ts";
import { separateThoughts } from "./thoughts.ts";
import { wasPromptCut } from "./window.ts";

/** The wait before each retry, if the server names none. */
const backoffMs = [250, 1_000];
/** The longest total wait between all retries of a call. After that, a student is better off with quoted passages than with waiting. */
const waitingMsMax = 15_000;

/** Reuse the returned function, because it learns which request options the server accepts. */
export function serverAdapter(server: ChatServer, fetch = boundedFetch): Complete {
  const isHosted = looksHosted(server.url, server.model);
  const answering = { key: server.key, isHosted, isProvider: providerAt(server.url) !== null };
  // Most hosted models reason first, so they get extra output tokens for that. A model on the school's own machine would only use
  // the extra tokens to ramble.
  let known: Dialect = { jsonForm: 0, without: [], thinks: isHosted };
  const habit = { omitsOpening: false };
  return async function* (completion, signal) {
    const start = known;
    let dialect = known;
    const waited = { times: 0, ms: 0 };
    for (;;) {
      const hadRoom = dialect.thinks;
      let answerLength = 0;
      let hasAnswered = false;
      try {
        for await (const chunk of separateThoughts(
          sdkCall({ server, dialect, completion, fetch, signal }),
          habit,
        )) {
          if (chunk.type === "end") {
            if (!isHosted && (await wasPromptCut(server, completion, chunk.usage, signal)))
              throw new ModelFailure(
                "too_long",
                "The server left out a part of the request. Raise its context length.",
              );
            if (!dialect.thinks && wasSpentOnThoughts(chunk, answerLength, completion.tokensMax)) {
              dialect = { ...dialect, thinks: true };
              if (!hasAnswered) break;
            }
          }
          // Request options are only remembered once the server has answered with them, so one bad request can't spoil later ones.
          if (dialect !== start) known = dialect;
          hasAnswered ||= chunk.type === "toolCall" || (chunk.type === "text" && chunk.text !== "");
          if (chunk.type === "text") answerLength += Buffer.byteLength(chunk.text);
          yield chunk;
          if (chunk.type === "end") return;
        }
        if (dialect.thinks === hadRoom) return;
      } catch (error) {
        signal.throwIfAborted();
        const { failure, isPassing, waitMs } = refusalOf(error, answering);
        if (hasAnswered) throw failure;
        const next = failure.kind === "rejected" ? nextDialect(dialect, failure, completion) : null;
        if (next !== null) {
          dialect = next;
          continue;
        }
        const backoff = backoffMs[waited.times++];
        if (!isPassing || backoff === undefined) throw failure;
        // Random jitter keeps calls that failed at the same time from all retrying at the same time.
        const ms = (waitMs ?? backoff) + (Math.random() * backoff) / 2;
        waited.ms += ms;
        if (waited.ms > waitingMsMax) throw failure;
        await sleep(ms, undefined, { signal });
      }
    }
  };
}

/**
 * Whether the model spent its token limit on reasoning. Text has about four bytes per token, so a truncated answer with less than
 * one byte per token must have lost the rest to thoughts.
 */
function wasSpentOnThoughts(
  end: ChatChunk & { type: "end" },
  answerBytes: number,
  tokensMax: number,
): boolean {
  return end.isTruncated && answerBytes < tokensMax;
}
