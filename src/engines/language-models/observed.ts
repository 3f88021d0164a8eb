/** The span and the metrics of a call to a model. Neither has the prompt or the answer. */
import type { Clock } from "#base/clock.ts";
import { bucketsFor, counter, histogram } from "../telemetry/measurements.ts";
import { startSpan, stepsIn } from "../telemetry/spans.ts";
import { type Complete, ModelFailure, type Usage } from "./port.ts";

const recordCall = histogram<"outcome">(
  "model_call_duration_seconds",
  "Calls to the chat model, including the wait in its queue. The outcome is ok, canceled, or the kind of failure.",
  bucketsFor.longWork,
);
const recordFirstToken = histogram(
  "model_first_token_seconds",
  "From a call to the chat model to its first token, including the wait in its queue.",
  bucketsFor.longWork,
);
const countTokens = counter<"type">("model_tokens_total", "Tokens that the chat model has read and written.");

export const countProviderCall = counter<"service" | "outcome">(
  "provider_calls_total",
  "Calls to the servers for embeddings, transcription and web search. The outcome is ok or failed.",
);

/** Counts how `call` ends, unless it was canceled. */
export async function counted<Answer>(
  service: "transcription" | "web_search",
  signal: AbortSignal,
  call: Promise<Answer>,
): Promise<Answer> {
  try {
    const answer = await call;
    countProviderCall({ service, outcome: "ok" });
    return answer;
  } catch (error) {
    if (!signal.aborted) countProviderCall({ service, outcome: "failed" });
    throw error;
  }
}

/** Attributes have the names of OpenTelemetry's conventions for generative AI. */
export function observed(complete: Complete, clock: Clock, modelName: string): Complete {
  return async function* (completion, signal) {
    const span = startSpan(`chat ${modelName}`, {
      "gen_ai.operation.name": "chat",
      "gen_ai.request.model": modelName,
      "gen_ai.request.max_tokens": completion.tokensMax,
    });
    const began = clock.monotonic();
    let hasAnswered = false;
    // Stays like this if the reader stops early.
    let outcome = "canceled";
    const noteUsage = ({ inputTokens, outputTokens }: Usage) => {
      countTokens({ type: "input" }, inputTokens);
      countTokens({ type: "output" }, outputTokens);
      span.set({ "gen_ai.usage.input_tokens": inputTokens, "gen_ai.usage.output_tokens": outputTokens });
    };
    try {
      for await (const chunk of stepsIn(span, complete(completion, signal))) {
        if (chunk.type !== "queued" && !hasAnswered) {
          hasAnswered = true;
          recordFirstToken({}, clock.monotonic() - began);
        }
        if (chunk.type === "end") {
          outcome = "ok";
          if (chunk.usage !== null) noteUsage(chunk.usage);
        }
        yield chunk;
      }
    } catch (error) {
      if (!signal.aborted) outcome = error instanceof ModelFailure ? error.kind : "bug";
      throw error;
    } finally {
      recordCall({ outcome }, clock.monotonic() - began);
      span.end(outcome === "ok" || outcome === "canceled" ? undefined : outcome);
    }
  };
}
