/** A collector for tests. It accepts OTLP in JSON, and keeps the spans. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";

type OtlpAttributes = readonly { readonly key: string; readonly value: Record<string, unknown> }[];

interface OtlpSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
  readonly attributes: OtlpAttributes;
}

interface OtlpRequest {
  readonly resourceSpans: readonly {
    readonly resource: { readonly attributes: OtlpAttributes };
    readonly scopeSpans: readonly { readonly spans: readonly OtlpSpan[] }[];
  }[];
}

export interface ReceivedSpan extends Omit<OtlpSpan, "attributes"> {
  readonly attributes: Readonly<Record<string, unknown>>;
  readonly resource: Readonly<Record<string, unknown>>;
}

export interface TraceCollector {
  /** Makes a node send its spans here, without delay. */
  readonly environment: Readonly<Record<string, string>>;
  /** With every field that was sent, also those that the type doesn't list. */
  readonly spans: readonly ReceivedSpan[];
  /** Assign to this to cause a fault. */
  behavior: "accepts" | "refuses" | "hangs";
  close(): void;
}

export async function startTraceCollector(): Promise<TraceCollector> {
  const spans: ReceivedSpan[] = [];
  const server = createServer(async (request, response) => {
    const body = (await json(request).catch(() => null)) as OtlpRequest | null;
    if (collector.behavior === "hangs") return;
    if (body === null || collector.behavior === "refuses") return void response.writeHead(401).end();
    for (const { resource, scopeSpans } of body.resourceSpans)
      for (const span of scopeSpans.flatMap((scope) => scope.spans))
        spans.push({ ...span, attributes: byKey(span.attributes), resource: byKey(resource.attributes) });
    response.end("{}");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const collector: TraceCollector = {
    environment: {
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      OTEL_EXPORTER_OTLP_PROTOCOL: "http/json",
      OTEL_BSP_SCHEDULE_DELAY: "50",
    },
    spans,
    behavior: "accepts",
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
  return collector;
}

/** The names of the spans from the root down to `span`. Null while one of them hasn't arrived. */
export function pathTo(spans: readonly ReceivedSpan[], span: ReceivedSpan): string[] | null {
  if (!span.parentSpanId) return [span.name];
  const parent = spans.find(({ spanId }) => spanId === span.parentSpanId);
  const above = parent === undefined ? null : pathTo(spans, parent);
  return above && [...above, span.name];
}

function byKey(attributes: OtlpAttributes): Record<string, unknown> {
  return Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]]));
}
