/**
 * Sets up the OpenTelemetry SDK. Spans wait in a queue of limited size and leave in batches, so a collector that is down
 * or slow costs spans, but never delays a request.
 */
import { hostname } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { SpanKind } from "@opentelemetry/api";
import { ExportResultCode, getNumberFromEnv, hrTimeToMilliseconds } from "@opentelemetry/core";
import {
  defaultResource,
  detectResources,
  envDetector,
  resourceFromAttributes,
} from "@opentelemetry/resources";
import {
  BatchSpanProcessor,
  ParentBasedSampler,
  type SpanExporter,
  type SpanProcessor,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from "@opentelemetry/sdk-trace";
import { counter } from "#engines/telemetry/measurements.ts";
import { traceWith } from "#engines/telemetry/spans.ts";
import { tracerOn } from "#engines/telemetry/tracer.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Config } from "../settings/config.ts";
import { buildVersion } from "../version.ts";
import type { Tracing, TracingSettings } from "./open-tracing.ts";

/** How long a node that stops waits for the collector. */
const flushMsMax = 2_000;
const exitAfterMs = 250;

const countEnded = counter("spans_ended_total", "Spans that were recorded.");
const countSent = counter("spans_sent_total", "Spans that the collector has accepted. The others are lost.");

export async function startSdk(
  settings: TracingSettings,
  { nodeName, roles }: Pick<Config, "nodeName" | "roles">,
  log: Log,
): Promise<Tracing> {
  const { OTLPTraceExporter } = await (settings.protocol === "http/json"
    ? import("@opentelemetry/exporter-trace-otlp-http")
    : import("@opentelemetry/exporter-trace-otlp-proto"));
  const exporter = reporting(new OTLPTraceExporter(), settings.collector, log);
  const byRatio = new TraceIdRatioBasedSampler(settings.ratio);
  const own = resourceFromAttributes({
    "service.name": "lyceum",
    "service.version": buildVersion(),
    "service.instance.id": nodeName ?? hostname(),
    "process.pid": process.pid,
    "lyceum.roles": roles.join(","),
  });
  const batching = {
    exporter,
    scheduledDelayMillis: getNumberFromEnv("OTEL_BSP_SCHEDULE_DELAY") ?? 5_000,
    maxQueueSize: getNumberFromEnv("OTEL_BSP_MAX_QUEUE_SIZE") ?? 2_048,
  };
  const provider = new TracerProvider({
    resource: defaultResource()
      .merge(own)
      .merge(detectResources({ detectors: [envDetector] })),
    sampler: settings.isParentBased ? new ParentBasedSampler({ root: byRatio }) : byRatio,
    spanProcessors: [new BatchSpanProcessor(batching), logging(log)],
  });
  traceWith(tracerOn(provider.getTracer("lyceum", buildVersion())));
  countSent({}, 0);
  log("info", "sending traces", { collector: settings.collector, ratio: settings.ratio });
  return {
    async close() {
      traceWith(null);
      // The exporter has already logged why it failed.
      const flushed = provider.shutdown().catch(() => {});
      const isLate = await Promise.race([flushed, delay(flushMsMax, true, { ref: false })]);
      // The exporter's retries can't be canceled, and would keep the process alive.
      if (isLate) setTimeout(() => process.exit(), exitAfterMs).unref();
    },
  };
}

/** Counts what arrives, and logs once when the collector fails and once when it's back. */
function reporting(exporter: SpanExporter, collector: string, log: Log): SpanExporter {
  let isFailing = false;
  return {
    shutdown: () => exporter.shutdown(),
    export: (spans, done) =>
      exporter.export(spans, (result) => {
        const hasFailed = result.code !== ExportResultCode.SUCCESS;
        countSent({}, hasFailed ? 0 : spans.length);
        if (hasFailed && !isFailing)
          log("warn", "traces are being dropped: check the collector and OTEL_EXPORTER_OTLP_ENDPOINT", {
            collector,
            problem: result.error?.message || result.error?.name,
          });
        if (isFailing && !hasFailed) log("info", "the collector accepts traces again", { collector });
        isFailing = hasFailed;
        done(result);
      }),
  };
}

/** Logs each request and job that is traced, so that a search in the logs can lead to its trace. */
function logging(log: Log): SpanProcessor {
  return {
    onStart() {},
    onEnd(span) {
      countEnded({});
      if (span.kind === SpanKind.INTERNAL) return;
      const { traceId, spanId } = span.spanContext();
      const { name, duration, attributes } = span;
      log("info", span.kind === SpanKind.SERVER ? "a request ended" : "a job ended", {
        trace_id: traceId,
        span_id: spanId,
        name,
        durationMs: Math.round(hrTimeToMilliseconds(duration)),
        requestId: attributes["lyceum.request.id"],
        jobId: attributes["lyceum.job.id"],
        status: attributes["http.response.status_code"],
        errorType: attributes["error.type"],
      });
    },
    async forceFlush() {},
    async shutdown() {},
  };
}
