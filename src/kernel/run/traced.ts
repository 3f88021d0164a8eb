/** Spans for the kernel's work. They say how it ended with the kind of failure, never with its message. */
import type { Store } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";
import { isTracing, noSpan, type Span, startSpan } from "#engines/telemetry/spans.ts";
import { type Failure, toFailure } from "../declare/errors.ts";

export type Outcome = "ok" | "canceled" | Failure["kind"];

/** Runs `work` inside `span`, and ends the span with it. */
export function inSpan<Result>(span: Span, work: () => Promise<Result>): Promise<Result> {
  return span === noSpan ? work() : recorded(span, work);
}

async function recorded<Result>(span: Span, work: () => Promise<Result>): Promise<Result> {
  try {
    const result = await span.run(work);
    span.end();
    return result;
  } catch (error) {
    endWith(span, toFailure(error).kind);
    throw error;
  }
}

/** Ends a span. A refusal, such as a wrong password, is a correct answer, so it doesn't mark the span as failed. */
export function endWith(span: Span, outcome: Outcome): void {
  span.set({ "lyceum.outcome": outcome });
  span.end(outcome === "bug" || outcome === "unavailable" ? outcome : undefined);
}

/** The same store, with a span for each read and write. Each includes the wait for a connection or for the writer. */
export function tracedStore(store: Store): Store {
  if (!isTracing()) return store;
  const attributes = { "db.system.name": store.engine === "postgres" ? "postgresql" : "sqlite" };
  return withAccess(store, {
    read(work, options) {
      const span = startSpan("store.read", attributes);
      return inSpan(span, () => store.read(span.bind(work), options));
    },
    write(work, options) {
      const span = startSpan("store.write", attributes);
      return inSpan(span, () => store.write(span.bind(work), options));
    },
  });
}
