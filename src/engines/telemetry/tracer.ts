/** Our spans on top of OpenTelemetry's. Only loaded if tracing is on. */
import * as otel from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { W3CTraceContextPropagator } from "@opentelemetry/core";
import { noSpan, type Span, type Tracer } from "./spans.ts";

const kinds = {
  server: otel.SpanKind.SERVER,
  consumer: otel.SpanKind.CONSUMER,
  internal: otel.SpanKind.INTERNAL,
};

/**
 * Nothing is registered globally. Otherwise libraries would add spans of their own, with attributes that we haven't
 * checked for personal data.
 */
export function tracerOn(tracer: otel.Tracer): Tracer {
  const contexts = new AsyncLocalStorageContextManager();
  const propagator = new W3CTraceContextPropagator();

  /** Timers and connections inherit the span that created them. Once it has ended, it no longer counts. */
  function recording(): otel.Span | null {
    const span = otel.trace.getSpan(contexts.active());
    return span?.isRecording() ? span : null;
  }

  function adapted(span: otel.Span): Span {
    const context = otel.trace.setSpan(otel.ROOT_CONTEXT, span);
    return {
      run: (work) => contexts.with(context, work),
      bind: (target) => contexts.bind(context, target),
      set: (attributes) => void span.setAttributes(attributes),
      end(errorType) {
        if (errorType !== undefined)
          span.setAttribute("error.type", errorType).setStatus({ code: otel.SpanStatusCode.ERROR });
        span.end();
      },
    };
  }

  return {
    startTrace(name, { kind, traceparent, attributes = {} }) {
      // `tracestate` and `baggage` are left out, because a client could put anything in them.
      const parent = propagator.extract(otel.ROOT_CONTEXT, { traceparent }, otel.defaultTextMapGetter);
      return adapted(tracer.startSpan(name, { kind: kinds[kind], attributes }, parent));
    },
    startSpan: (name, attributes = {}) =>
      recording() === null ? noSpan : adapted(tracer.startSpan(name, { attributes }, contexts.active())),
    currentSpan() {
      const span = recording();
      return span === null ? noSpan : adapted(span);
    },
    currentIds: () => recording()?.spanContext() ?? null,
    untraced: (work) => contexts.with(otel.ROOT_CONTEXT, work),
  };
}
